package dev.jangada.engine.collect;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.engine.user.UnlocatedTaskContext;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;

/** Creates the {@link Combiner} of a shuffle. */
public final class Combiners {

    private static final int CHECK_MASK = (1 << 12) - 1;

    private Combiners() {}

    /** Returns a combiner that copies every record unchanged. */
    public static Combiner none(CancellationCheck cancellation) {
        return new Unchanged(cancellation);
    }

    /**
     * Returns the combiner of a shuffle, or a plain copy if it has none.
     */
    public static Combiner of(Shuffle shuffle, CounterTally tally, CancellationCheck cancellation) {
        ShuffleSpec spec = shuffle.spec();
        return spec.combiner()
                .<Combiner>map(function -> new ByFunction(spec, function, tally, cancellation))
                .orElseGet(() -> new Unchanged(cancellation));
    }

    private static final class Unchanged implements Combiner {
        private final CancellationCheck cancellation;

        Unchanged(CancellationCheck cancellation) {
            this.cancellation = cancellation;
        }

        @Override
        public void copy(RecordCursor sorted, RunWriter out) throws IOException, TaskException {
            long records = 0;
            while (sorted.advance()) {
                out.append(sorted);
                if ((++records & CHECK_MASK) == 0) {
                    cancellation.check();
                }
            }
        }
    }

    private static final class ByFunction implements Combiner {
        private final ShuffleSpec spec;
        private final CombineFunction<Object, Object> function;
        private final CounterTally tally;
        private final CancellationCheck cancellation;

        ByFunction(
                ShuffleSpec spec,
                CombineFunction<Object, Object> function,
                CounterTally tally,
                CancellationCheck cancellation) {
            this.spec = spec;
            this.function = function;
            this.tally = tally;
            this.cancellation = cancellation;
        }

        @Override
        public void copy(RecordCursor sorted, RunWriter out) throws IOException, TaskException {
            GroupCursor groups = new GroupCursor(sorted);
            try (FailureLatch latch = new FailureLatch()) {
                combine(groups, out, latch);
                latch.end();
            }
            tally.add(Counter.COMBINE_INPUT_RECORDS, groups.records());
        }

        private void combine(GroupCursor groups, RunWriter out, FailureLatch latch) throws IOException, TaskException {
            TypedValues values = new TypedValues(groups, spec.valueType(), latch, cancellation);
            CombineOutput output = new CombineOutput(groups, spec.valueType(), out, latch, tally);
            Type.Decoder<Object> keys = TypedValues.copyingDecoder(spec.keyType());
            while (groups.nextGroup()) {
                cancellation.check();
                if (function instanceof ShuffleSpec.ImpliedCombiner
                        && groups.record().isLastOfKey()) {
                    out.append(groups.record());
                    output.records++;
                    continue;
                }
                try {
                    function.combine(keys.decode(groups.key(), 0, groups.keyLength()), values.ofGroup(), output);
                } catch (Throwable e) {
                    latch.check();
                    String key = KeyText.of(spec.keyType(), groups.key(), 0, groups.keyLength());
                    throw UserCodeException.of(spec.combineFailurePrefix() + " " + spec.describeGroup(key), e);
                }
                latch.check();
            }
            tally.add(Counter.COMBINE_OUTPUT_RECORDS, output.records);
        }
    }

    /**
     * Appends each value under the key of the current group, so that a combine function cannot break the sort order.
     */
    private static final class CombineOutput implements Collector<Object> {
        private final GroupCursor groups;
        private final Type<Object> type;
        private final RunWriter out;
        private final FailureLatch latch;
        private final TaskContext context;
        private final ByteSink sink = new ByteSink(64);
        private long records;

        CombineOutput(GroupCursor groups, Type<Object> type, RunWriter out, FailureLatch latch, CounterTally tally) {
            this.groups = groups;
            this.type = type;
            this.out = out;
            this.latch = latch;
            this.context = new UnlocatedTaskContext(tally, latch);
        }

        @Override
        public void emit(Object value) {
            latch.checkThread();
            sink.clear();
            type.encode(value, sink);
            try {
                out.append(groups.key(), 0, groups.keyLength(), sink.bytes(), 0, sink.length());
            } catch (IOException e) {
                throw latch.record(e);
            }
            records++;
        }

        @Override
        public TaskContext context() {
            return context;
        }
    }
}
