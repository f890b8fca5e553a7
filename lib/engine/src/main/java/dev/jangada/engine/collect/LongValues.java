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

/** Values of {@link dev.jangada.api.type.Type#LONG} in records. */
public final class LongValues {

    private LongValues() {}

    /** The value of the record that a cursor is at. */
    public static long decode(RecordCursor record) throws CorruptSegmentException {
        if (record.valueLength() != Long.BYTES) {
            throw new CorruptSegmentException(-1, "(merged)", "a number is 8 bytes long, not " + record.valueLength());
        }
        return KeyBytes.word(record.bytes(), record.valueOffset(), Long.BYTES) ^ Long.MIN_VALUE;
    }

    /** Merges the value that groups are at into that of the values before it. */
    public static long merge(Aggregator aggregator, long before, GroupCursor groups, Type<Object> keyType)
            throws TaskException {
        try {
            return aggregator.merge(before, decode(groups.record()));
        } catch (ArithmeticException e) {
            throw JobContractException.sumTooLarge("key " + KeyText.of(keyType, groups.key(), 0, groups.keyLength()));
        }
    }
}
