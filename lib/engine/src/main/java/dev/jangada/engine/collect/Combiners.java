package dev.jangada.engine.collect;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.KeyBytes;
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
import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.Reduction;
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
     * Returns the combiner for a built-in aggregate or a combine function, or a plain copy if the shuffle has neither.
     */
    public static Combiner of(Shuffle shuffle, CounterTally tally, CancellationCheck cancellation) {
        ShuffleSpec spec = shuffle.spec();
        if (shuffle.reduction() instanceof Reduction.Aggregate aggregate) {
            return new Aggregated(spec.keyType(), aggregate.aggregator(), tally, cancellation);
        }
        return spec.combiner()
                .<Combiner>map(function -> new ByFunction(spec, function, tally, cancellation))
                .orElseGet(() -> new Unchanged(cancellation));
    }

    private record Unchanged(CancellationCheck cancellation) implements Combiner {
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

    private record Aggregated(
            Type<Object> keyType, Aggregator aggregator, CounterTally tally, CancellationCheck cancellation)
            implements Combiner {
        @Override
        public void copy(RecordCursor sorted, RunWriter out) throws IOException, TaskException {
            GroupCursor groups = new GroupCursor(sorted);
            byte[] encoded = new byte[Long.BYTES];
            long in = 0;
            long keys = 0;
            while (groups.nextGroup()) {
                groups.nextValue();
                long value = LongValues.decode(groups.record());
                in++;
                while (groups.nextValue()) {
                    value = LongValues.merge(aggregator, value, groups, keyType);
                    if ((++in & CHECK_MASK) == 0) {
                        cancellation.check();
                    }
                }
                KeyBytes.putWord(encoded, 0, value ^ Long.MIN_VALUE);
                out.append(groups.key(), 0, groups.keyLength(), encoded, 0, Long.BYTES);
                if ((++keys & CHECK_MASK) == 0) {
                    cancellation.check();
                }
            }
            tally.add(Counter.COMBINE_INPUT_RECORDS, in);
            tally.add(Counter.COMBINE_OUTPUT_RECORDS, keys);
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
