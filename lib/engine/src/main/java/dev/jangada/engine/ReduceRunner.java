package dev.jangada.engine;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.group.Grouper;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunFile;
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
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.physical.StoredSide;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.EmitStage;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.StageClasses;
import dev.jangada.planner.transform.TaskOperators;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Runs a reduce task: fetches and groups the segments of a partition, reduces each group, and writes the results. */
public final class ReduceRunner {

    private static final int CHECK_MASK = (1 << 10) - 1;

    private final TaskEnvironment environment;
    private final PhysicalStep plan;
    private final ShuffleSpec spec;
    private final CounterTally tally = new CounterTally();
    private final PartOutput.Range range = new PartOutput.Range();
    private long inputBytes;
    /** Decodes the values for a reduce function. */
    private BiFunction<GroupCursor, FailureLatch, Type.Decoder<Object>> decoder;

    private Optional<ReduceResult.HotKey> hotKey = Optional.empty();

    /**
     * Two ways to the same destination of a reduction's results.
     *
     * @param emitter guards the destination against misuse by a user's function
     * @param pairs takes {@link Pair} objects directly, so that the JIT compiler can inline the operators
     */
    private record Results(Emitter<Object, Object> emitter, Operator<Object, Object> pairs) {}

    private ReduceRunner(PhysicalStep plan, TaskEnvironment environment) {
        this.plan = plan;
        this.spec = plan.shuffleSpec().orElseThrow();
        this.environment = environment;
        this.decoder = (groups, latch) -> TypedValues.copyingDecoder(spec.valueType());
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
        try (ShuffledSegments segments = new ShuffledSegments(task, environment, combiner, tally);
                Grouper grouper = new Grouper(environment, tally)) {
            segments.fetchAll(source);
            ShuffleGroups input = new ShuffleGroups(shuffle, task, segments, grouper, environment.cancellation());
            Optional<StoredSide> stored = plan.storedSide();
            RecordCursor grouped = stored.isPresent() ? join(stored.get(), input, grouper, task) : input.open();
            inputBytes = input.bytes();
            tally.add(Counter.REDUCE_INPUT_RECORDS, input.mergedAway());
            return write(stored.<Reduction>map(StoredSide::reduction).orElse(shuffle.reduction()), grouped, task);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException("the attempt was interrupted");
        }
    }

    /** Returns the shuffled pairs together with the same partition of an earlier result. */
    private RecordCursor join(StoredSide stored, ShuffleGroups input, Grouper grouper, ReduceTask task)
            throws IOException, TaskException {
        HashPartition partition = new HashPartition(task.partition(), task.partitions());
        JoinInput earlier = grouper.own(JoinInput.open(List.of(stored.result()), partition, environment));
        RecordCursor both = input.openWith(earlier.side(0), stored.side());
        Type<Object> type = stored.result().types().valueType();
        boolean isStoredFirst = stored.side() == JoinSide.RIGHT;
        decoder = (groups, latch) -> {
            Type.Decoder<Object> own = (Object) spec.valueType() instanceof Aggregation aggregation
                    ? new MergingDecoder(aggregation.newGroup(), groups, latch)
                    : TypedValues.copyingDecoder(spec.valueType());
            Type.Decoder<Object> other = TypedValues.copyingDecoder(type);
            return isStoredFirst ? JoinInput.decoder(both, other, own) : JoinInput.decoder(both, own, other);
        };
        return both;
    }

    private ReduceResult write(Reduction reduction, RecordCursor grouped, ReduceTask task)
            throws IOException, TaskException {
        return plan.sink() instanceof StepSink.Parts parts
                ? writePart(parts, reduction, grouped, task)
                : writeResult(reduction.asFunction(spec), grouped);
    }

    private ReduceResult writePart(StepSink.Parts parts, Reduction reduction, RecordCursor grouped, ReduceTask task)
            throws IOException, TaskException {
        try (PartOutput output = PartOutput.forReduce(parts, environment.output(), task)) {
            output.createNamedOutputs(plan.graph(), task.partition());
            reduce(reduction, grouped, output);
            environment.progress().progress(1);
            return new ReduceResult(
                    output.commit(tally), Optional.empty(), tally.snapshot(), hotKey, ShuffleMeasure.NONE);
        }
    }

    /** Writes an intermediate result for later steps. */
    private ReduceResult writeResult(Reduction.ByFunction reduction, RecordCursor grouped)
            throws IOException, TaskException {
        try (StepResultWriter output = StepResultWriter.start(plan, environment, tally);
                FailureLatch latch = new FailureLatch()) {
            TaskContext context = new UnlocatedTaskContext(tally, latch);
            reduceInto(output.stage(context, latch), reduction, grouped, latch);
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

    private void reduce(Reduction reduction, RecordCursor grouped, PartOutput output)
            throws IOException, TaskException {
        if (plan.reduceTransforms().isEmpty() && reduction instanceof Reduction.Identity) {
            copy(grouped, output);
        } else {
            callFunction(reduction.asFunction(spec), grouped, output);
        }
    }

    private void callFunction(Reduction.ByFunction reduction, RecordCursor grouped, PartOutput output)
            throws IOException, TaskException {
        try (FailureLatch latch = new FailureLatch()) {
            if (plan.reduceTransforms().isEmpty()) {
                Emitter<Object, Object> emitter = emitter(reduction, output, latch);
                Results results = new Results(emitter, StageClasses.create(EmitStage.class, Pair.EMIT, emitter));
                callFunction(reduction, grouped, results, new Pipeline(List.of(), latch), latch);
            } else {
                reduceInto(
                        new PartStage((StepSink.Parts) plan.sink(), output, latch, environment.cancellation()),
                        reduction,
                        grouped,
                        latch);
            }
            latch.end();
        }
    }

    /** Passes the output of the reduce function through the task's operators into a sink. */
    private void reduceInto(
            Operator<Object, Object> sink, Reduction.ByFunction reduction, RecordCursor grouped, FailureLatch latch)
            throws IOException, TaskException {
        TaskContext context = new UnlocatedTaskContext(tally, latch);
        try (Pipeline pipeline =
                new Pipeline(plan.reduceTransforms(), latch, new TaskOperators(plan.graph()::checked))) {
            Operator<Object, Object> first = pipeline.open(sink, context);
            Results results = new Results(reduction.emitter(pipeline.collector(first, context)), first);
            callFunction(reduction, grouped, results, pipeline, latch);
            pipeline.finish();
        }
    }

    private void callFunction(
            Reduction.ByFunction reduction,
            RecordCursor grouped,
            Results results,
            Pipeline pipeline,
            FailureLatch latch)
            throws IOException, TaskException {
        SkipMode skipMode = pipeline.restrict(environment.skipMode());
        GroupCursor groups = new GroupCursor(grouped, spec.secondarySort());
        GroupReducer reducer = reducer(reduction, groups, results, latch);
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
                reducer.reduce(groups);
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

    private GroupReducer reducer(Reduction.ByFunction reduction, GroupCursor groups, Results out, FailureLatch latch) {
        ValueJoin join = Join.valueJoin(reduction).orElse(null);
        Type.Decoder<Object> keys = KeyContract.decoder(spec.keyType());
        if (join != null) {
            boolean needsKeys = join.isSorted() || plan.reduceTransforms().isEmpty();
            return StageClasses.create(
                    JoinReducer.class,
                    join.kind(),
                    join.stage(out.pairs()),
                    needsKeys ? keys : (Type.Decoder<Object>) (bytes, offset, length) -> join,
                    TypedValues.copyingDecoder(Join.valueType(spec, JoinSide.LEFT)),
                    Join.valueType(spec, JoinSide.RIGHT),
                    latch,
                    environment);
        } else if (plan.storedSide().isEmpty() && (Object) spec.valueType() instanceof Aggregation aggregation) {
            return StageClasses.create(AggregateReducer.class, aggregation.newGroup(), keys, out.pairs(), latch);
        }
        TypedValues values = new TypedValues(groups, decoder.apply(groups, latch), latch, environment);
        return new FunctionReducer(reduction.function(), keys, values, out.emitter());
    }

    private TaskException failure(Throwable thrown, byte[] key, int length, Pipeline pipeline, FailureLatch latch)
            throws IOException, TaskException {
        latch.check();
        String group = spec.describeGroup(KeyText.of(spec.keyType(), key, 0, length));
        pipeline.checkOperators(group);
        return UserCodeException.atRecord(spec.reduceFailurePrefix(), SkipMode.hash(key, length), group, "", thrown);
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

    private void copy(RecordCursor grouped, PartOutput output) throws IOException, TaskException {
        RecordRenderer renderer = output.pairRenderer(spec.keyType(), spec.valueType());
        GroupCursor groups = new GroupCursor(grouped);
        HotKeyDetector hotKeys = new HotKeyDetector(spec, groups);
        long count = 0;
        while (groups.nextGroup()) {
            while (groups.nextValue()) {
                range.point(grouped.bytes(), grouped.valueOffset(), grouped.valueLength());
                output.writePair(renderer, grouped.bytes(), grouped.keyOffset(), grouped.keyLength(), range);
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
        double share = Math.min(1, (double) groups.bytesRead() / inputBytes);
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
