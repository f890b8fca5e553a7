package dev.jangada.engine;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.MergeCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.TwoWayMergeCursor;
import dev.jangada.engine.shuffle.ShuffledSegments;
import dev.jangada.engine.sink.PartOutput;
import dev.jangada.engine.sink.PartStage;
import dev.jangada.engine.sink.StepResultWriter;
import dev.jangada.engine.source.JoinInput;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.OutputException;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.SegmentSource;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.KeyContract;
import dev.jangada.engine.user.KeyText;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.Pipeline;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.engine.user.UnlocatedTaskContext;
import dev.jangada.formats.RecordRenderer;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.physical.StoredSide;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.TaskOperators;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a reduce task: fetches and merges the segments of a partition, reduces each group, and writes the results. */
public final class ReduceRunner {

    private static final int CHECK_MASK = (1 << 10) - 1;

    private final TaskEnvironment environment;
    private final PhysicalStep plan;
    private final ShuffleSpec spec;
    private final CounterTally tally = new CounterTally();
    private final PartOutput.Range range = new PartOutput.Range();
    private long segmentBytes;
    /** Decodes the values for a reduce function. */
    private Supplier<Type.Decoder<Object>> decoder;

    /** The input of a hash join, which has no sorted records. */
    private List<ShuffledSegments.FetchedSegment> unsorted = List.of();

    private Optional<ReduceResult.HotKey> hotKey = Optional.empty();

    private ReduceRunner(PhysicalStep plan, TaskEnvironment environment) {
        this.plan = plan;
        this.spec = plan.shuffleSpec().orElseThrow();
        this.environment = environment;
        this.decoder = () -> TypedValues.copyingDecoder(spec.valueType());
    }

    /**
     * Runs one attempt in the calling thread.
     *
     * @throws UserCodeException if a user function fails
     * @throws dev.jangada.engine.task.SegmentUnavailableException if a map output cannot be fetched
     * @throws dev.jangada.engine.task.CorruptSegmentException if a map output is corrupt
     * @throws TaskCancelledException if the attempt is cancelled or the thread is interrupted
     * @throws TaskException if the attempt fails for another reason
     */
    public static ReduceResult run(
            PhysicalStep plan, ReduceTask task, SegmentSource segments, TaskEnvironment environment)
            throws TaskException {
        ReduceRunner attempt = new ReduceRunner(plan, environment);
        try {
            return attempt.tally.counting(plan.graph(), () -> attempt.run(task, segments));
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    private ReduceResult run(ReduceTask task, SegmentSource source) throws IOException, TaskException {
        Shuffle shuffle = plan.shuffle().orElseThrow();
        Combiner combiner = Combiners.of(shuffle, tally, environment.cancellation());
        try (ShuffledSegments segments = new ShuffledSegments(task, environment, combiner, tally)) {
            segments.fetchAll(source);
            segmentBytes = Math.max(1, segments.bytes());
            if (shuffle.hashing().isPresent()) {
                unsorted = segments.partitions();
                return write(shuffle.reduction(), MergeCursor.of(List.of()), task);
            }
            RecordCursor sorted = PartitionCheck.of(segments.merged(), spec, task);
            return plan.storedSide().isPresent()
                    ? join(plan.storedSide().get(), sorted, task)
                    : write(shuffle.reduction(), sorted, task);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException("the attempt was interrupted");
        }
    }

    /** Merges the shuffled pairs with the same partition of an earlier result. */
    private ReduceResult join(StoredSide stored, RecordCursor sorted, ReduceTask task)
            throws IOException, TaskException {
        HashPartition partition = new HashPartition(task.partition(), task.partitions());
        try (JoinInput input = JoinInput.open(List.of(stored.result()), partition, environment)) {
            Type<Object> type = stored.result().types().valueType();
            boolean isBuildSide = stored.side() == JoinSide.RIGHT;
            TwoWayMergeCursor merged = isBuildSide
                    ? new TwoWayMergeCursor(input.side(0), sorted)
                    : new TwoWayMergeCursor(sorted, input.side(0));
            decoder = () -> isBuildSide
                    ? JoinInput.decoder(merged, type, spec.valueType())
                    : JoinInput.decoder(merged, spec.valueType(), type);
            return write(stored.reduction(), merged, task);
        }
    }

    private ReduceResult write(Reduction reduction, RecordCursor sorted, ReduceTask task)
            throws IOException, TaskException {
        return plan.sink() instanceof StepSink.Parts parts
                ? writePart(parts, reduction, sorted, task)
                : writeResult(reduction.asFunction(spec), sorted);
    }

    private ReduceResult writePart(StepSink.Parts parts, Reduction reduction, RecordCursor sorted, ReduceTask task)
            throws IOException, TaskException {
        try (PartOutput output = PartOutput.forReduce(parts, environment.output(), task)) {
            output.createNamedOutputs(plan.graph(), task.partition());
            reduce(reduction, sorted, output);
            environment.progress().progress(1);
            return new ReduceResult(
                    output.commit(tally), Optional.empty(), tally.snapshot(), hotKey, ShuffleMeasure.NONE);
        }
    }

    /** Writes an intermediate result for later steps. */
    private ReduceResult writeResult(Reduction.ByFunction reduction, RecordCursor sorted)
            throws IOException, TaskException {
        try (StepResultWriter output = StepResultWriter.start(plan, environment, tally);
                FailureLatch latch = new FailureLatch()) {
            TaskContext context = new UnlocatedTaskContext(tally, latch);
            reduceInto(output.stage(context, latch), reduction, sorted, latch);
            latch.end();
            RunFile run = output.finish();
            environment.progress().progress(1);
            return new ReduceResult(Optional.empty(), Optional.of(run), tally.snapshot(), hotKey, output.measure(run));
        }
    }

    private void countInput(GroupCursor groups, long count) {
        tally.add(Counter.REDUCE_INPUT_RECORDS, groups.records());
        tally.add(Counter.REDUCE_INPUT_GROUPS, count);
    }

    private void reduce(Reduction reduction, RecordCursor sorted, PartOutput output) throws IOException, TaskException {
        if (plan.reduceTransforms().isEmpty() && reduction instanceof Reduction.Identity) {
            copy(sorted, output);
        } else {
            callFunction(reduction.asFunction(spec), sorted, output);
        }
    }

    private void callFunction(Reduction.ByFunction reduction, RecordCursor sorted, PartOutput output)
            throws IOException, TaskException {
        try (FailureLatch latch = new FailureLatch()) {
            if (plan.reduceTransforms().isEmpty()) {
                callFunction(
                        reduction, sorted, emitter(reduction, output, latch), new Pipeline(List.of(), latch), latch);
            } else {
                reduceInto(
                        new PartStage((StepSink.Parts) plan.sink(), output, latch, environment.cancellation()),
                        reduction,
                        sorted,
                        latch);
            }
            latch.end();
        }
    }

    /** Passes the output of the reduce function through the task's operators into a sink. */
    private void reduceInto(
            Operator<Object, Object> sink, Reduction.ByFunction reduction, RecordCursor sorted, FailureLatch latch)
            throws IOException, TaskException {
        TaskContext context = new UnlocatedTaskContext(tally, latch);
        try (Pipeline pipeline =
                new Pipeline(plan.reduceTransforms(), latch, new TaskOperators(plan.graph()::checked))) {
            Collector<Object> first = pipeline.collector(pipeline.open(sink, context), context);
            callFunction(reduction, sorted, reduction.emitter(first), pipeline, latch);
            pipeline.finish();
        }
    }

    private void callFunction(
            Reduction.ByFunction reduction,
            RecordCursor sorted,
            Emitter<Object, Object> emitter,
            Pipeline pipeline,
            FailureLatch latch)
            throws IOException, TaskException {
        SkipMode skipMode = pipeline.restrict(environment.skipMode());
        if (!unsorted.isEmpty()) {
            HashJoin.Failures failures = (thrown, key, length) -> failure(thrown, key, length, pipeline, latch);
            new HashJoin(
                            plan.shuffle().orElseThrow(),
                            emitter,
                            plan.reduceTransforms().isEmpty(),
                            environment,
                            skipMode,
                            tally,
                            failures)
                    .run(unsorted);
            latch.check();
            return;
        }
        GroupCursor groups = new GroupCursor(sorted, spec.secondarySort());
        TypedValues values = new TypedValues(groups, decoder.get(), latch, environment.cancellation());
        Type.Decoder<Object> keys = TypedValues.copyingDecoder(spec.keyType());
        Object before = groups; // A sentinel that equals no key.
        long count = 0;

        boolean maySkip = skipMode.isOn();
        HotKeyDetector hotKeys = new HotKeyDetector(spec, groups);
        while (groups.nextGroup()) {
            hotKeys.begin();
            if (maySkip && skipMode.skipsGroup(groups.key(), groups.keyLength())) {
                tally.add(Counter.RECORDS_SKIPPED, 1);
                hotKeys.end();
                count++;
                continue;
            }
            try {
                Object key = keys.decode(groups.key(), 0, groups.keyLength());
                KeyContract.checkDiffers(key, before);
                before = key;
                reduction.function().reduce(key, values.ofGroup(), emitter);
            } catch (Throwable e) {
                throw failure(e, groups.key(), groups.keyLength(), pipeline, latch);
            }
            latch.check();
            hotKeys.end();
            count++;
            environment.cancellation().check(); // After every group, because a user function may be slow.
            if ((count & CHECK_MASK) == 0) {
                check(groups);
            }
        }
        hotKey = hotKeys.hottest();
        countInput(groups, count);
    }

    private TaskException failure(Throwable thrown, byte[] key, int length, Pipeline pipeline, FailureLatch latch)
            throws IOException, TaskException {
        latch.check();
        String group = spec.describeGroup(KeyText.of(spec.keyType(), key, 0, length));
        pipeline.checkOperators(group);
        return UserCodeException.atRecord(spec.reduceFailurePrefix(), SkipMode.hash(key, length), group, thrown);
    }

    /** Returns an emitter that writes the output of the reduce function directly to a part. */
    private Emitter<Object, Object> emitter(Reduction.ByFunction reduction, PartOutput output, FailureLatch latch) {
        TaskContext context = new UnlocatedTaskContext(tally, latch);

        Type<Object> keyType = reduction.keyType().type();
        Type<Object> valueType = reduction.valueType().type();
        return PairEmitter.of(
                new PairEmitter.PairEncoding(keyType, valueType),
                new PartConsumer(output.pairRenderer(keyType, valueType), output),
                context,
                environment.cancellation(),
                latch);
    }

    private void copy(RecordCursor sorted, PartOutput output) throws IOException, TaskException {
        RecordRenderer renderer = output.pairRenderer(spec.keyType(), spec.valueType());
        GroupCursor groups = new GroupCursor(sorted);
        HotKeyDetector hotKeys = new HotKeyDetector(spec, groups);
        long count = 0;
        while (groups.nextGroup()) {
            while (groups.nextValue()) {
                range.point(sorted.bytes(), sorted.valueOffset(), sorted.valueLength());
                output.writePair(renderer, sorted.bytes(), sorted.keyOffset(), sorted.keyLength(), range);
                checkPeriodically(groups);
            }
            hotKeys.end();
            count++;
        }
        hotKey = hotKeys.hottest();
        countInput(groups, count);
    }

    private void checkPeriodically(GroupCursor groups) throws TaskException {
        if ((groups.records() & CHECK_MASK) == 0) {
            check(groups);
        }
    }

    private void check(GroupCursor groups) throws TaskException {
        environment.cancellation().check();
        double share = Math.min(1, (double) groups.bytesRead() / segmentBytes);
        environment.progress().progress(0.5 + 0.5 * share);
    }

    /** Writes the encoded pairs of the reduce function to the output part. */
    private final class PartConsumer implements PairEmitter.PairConsumer {
        private final RecordRenderer renderer;
        private final PartOutput output;
        private final byte[] number = new byte[Long.BYTES];

        PartConsumer(RecordRenderer renderer, PartOutput output) {
            this.renderer = renderer;
            this.output = output;
        }

        @Override
        public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
                throws IOException, OutputException {
            output.writePair(renderer, key, keyOffset, keyLength, range.point(value, valueOffset, valueLength));
        }

        @Override
        public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, OutputException {
            KeyBytes.putWord(number, 0, value ^ Long.MIN_VALUE);
            add(key, keyOffset, keyLength, number, 0, Long.BYTES);
        }
    }
}
