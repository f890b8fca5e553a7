package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.shuffle.Aggregator;

/** Reads and aggregates record values that are encoded as {@link dev.jangada.api.type.Type#LONG}. */
public final class LongValues {

    private LongValues() {}

    /** Decodes the value of the cursor's current record. */
    public static long decode(RecordCursor record) throws CorruptSegmentException {
        if (record.valueLength() != Long.BYTES) {
            throw new CorruptSegmentException(-1, "(merged)", "a number is 8 bytes long, not " + record.valueLength());
        }
        return KeyBytes.word(record.bytes(), record.valueOffset(), Long.BYTES) ^ Long.MIN_VALUE;
    }

    /**
     * Merges the group's current value into {@code before}. An overflow fails the task with a message that names the
     * key.
     */
    public static long merge(Aggregator aggregator, long before, GroupCursor groups, Type<Object> keyType)
            throws TaskException {
        try {
            return aggregator.merge(before, decode(groups.record()));
        } catch (ArithmeticException e) {
            throw JobContractException.sumTooLarge("key " + KeyText.of(keyType, groups.key(), 0, groups.keyLength()));
        }
    }
}
