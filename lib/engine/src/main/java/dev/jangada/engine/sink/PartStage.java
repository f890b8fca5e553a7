package dev.jangada.engine.sink;

import dev.jangada.api.function.Operator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.RecordRenderer;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.transform.NamedOutputRecord;
import dev.jangada.planner.transform.Pair;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The last operator of a task that writes the job's output. It passes records or pairs to a {@link PartOutput}, in
 * encoded form unless the format is user-defined. Owned by one thread.
 */
public final class PartStage implements Operator<Object, Object> {

    private static final int CHECK_MASK = (1 << 4) - 1;

    private final PartOutput output;
    private final FailureLatch latch;
    private final CancellationCheck cancellation;
    private final boolean isUserDefined;

    /** Null if the elements are records instead of pairs. */
    private final @Nullable Type<Object> keyType;

    /** Null if the job discards its output. */
    private final @Nullable Type<Object> valueType;

    /** Null if the job discards its output, or the format is user-defined. */
    private final @Nullable RecordRenderer renderer;

    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final PartOutput.Range range = new PartOutput.Range();
    private long count;
    private long bytes;

    public PartStage(StepSink.Parts parts, PartOutput output, FailureLatch latch, CancellationCheck cancellation) {
        this.output = output;
        this.latch = latch;
        this.cancellation = cancellation;
        this.isUserDefined = parts.output().isUserDefined();
        this.keyType = parts.types().flatMap(ElementTypes::keyType).orElse(null);
        this.valueType = parts.types().map(ElementTypes::valueType).orElse(null);
        if (valueType == null || isUserDefined) {
            this.renderer = null;
        } else {
            this.renderer =
                    keyType == null ? output.recordRenderer(valueType) : output.pairRenderer(keyType, valueType);
        }
    }

    /** Returns the number of records or pairs received. */
    public long count() {
        return count;
    }

    /** Returns their encoded size in bytes. Records for a user-defined format are not encoded and count as 0. */
    public long bytes() {
        return bytes;
    }

    @Override
    public void accept(Object record) {
        count++;
        try {
            if ((count & CHECK_MASK) == 0) {
                cancellation.check();
            }
            write(record);
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }

    private void write(Object last) throws IOException, TaskException {
        Object record = last;
        if (last instanceof NamedOutputRecord named) {
            output.select(named.output());
            record = named.element();
        }
        if (renderer == null || valueType == null) {
            if (isUserDefined) {
                output.writeObject(record);
            }
        } else if (keyType != null) {
            Pair pair = (Pair) record;
            key.clear();
            keyType.encode(pair.key(), key);
            value.clear();
            valueType.encode(pair.value(), value);
            bytes += key.length() + value.length();
            output.writePair(renderer, key.bytes(), 0, key.length(), range.point(value.bytes(), 0, value.length()));
        } else {
            value.clear();
            valueType.encode(record, value);
            bytes += value.length();
            output.writeRecord(renderer, value.bytes(), 0, value.length());
        }
    }
}
