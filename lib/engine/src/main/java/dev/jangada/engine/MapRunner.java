package dev.jangada.engine;

import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.TextSearch;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.engine.collect.PairCollector;
import dev.jangada.engine.collect.PairCollectors;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.NumberReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.sink.PartOutput;
import dev.jangada.engine.sink.PartStage;
import dev.jangada.engine.sink.StepResultWriter;
import dev.jangada.engine.source.RecordSource;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.RecordLocation;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.Pipeline;
import dev.jangada.engine.user.UnlocatedTaskContext;
import dev.jangada.formats.TextFormat;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.InputTracker;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StagedStep;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.transform.EmitStage;
import dev.jangada.planner.transform.StageClasses;
import dev.jangada.planner.transform.TaskOperators;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs a map task: reads a split, applies the transforms of its branch, and writes a run file or an output part. */
public final class MapRunner {

    private static final int CHECK_EVERY = 1 << 8;
    private static final String FAILED = "the map function failed at";

    private final PhysicalStep plan;
    private final MapBranch branch;
    private final MapTask task;
    private final TaskEnvironment environment;
    private final CounterTally tally = new CounterTally();
    private final InputTracker tracker = new InputTracker();
    private final FailureLatch latch;

    /** The batch of the current file, and the loop that takes its records. */
    private @Nullable RecordBatch looped;

    private @Nullable BatchConsumer loop;

    /** The reader of a unit of an earlier result. */
    private Optional<RecordReader> given = Optional.empty();

    /** The position of the first record, which differs between the units of a task. */
    private long firstRecord;

    private MapRunner(PhysicalStep plan, MapTask task, TaskEnvironment environment, FailureLatch latch) {
        this.latch = latch;
        this.plan = plan;
        this.branch = plan.branches().get(task.split().source());
        this.task = task;
        this.environment = environment.withMemory(bufferBytes(plan, environment.memoryBytes()));
    }

    /**
     * Returns the budget for buffers beside the hash tables of broadcast joins. A worker leaves as much heap for user
     * code as for buffers. The tables may take half of that, and take the rest of their memory from the buffers.
     */
    private static long bufferBytes(PhysicalStep plan, long budget) {
        long tables = 2 * plan.broadcastBytes(); // The slots of a table are smaller than its pairs.
        return Math.max(budget / 4, Math.min(budget, budget + budget / 2 - tables));
    }

    /**
     * Runs one attempt in the calling thread.
     *
     * @throws UserCodeException if a user function fails
     * @throws dev.jangada.engine.task.TaskCancelledException if the attempt is cancelled or the thread is interrupted
     * @throws TaskException if the attempt fails for another reason
     */
    public static MapResult run(PhysicalStep plan, MapTask task, TaskEnvironment environment) throws TaskException {
        return plan.hasUnits()
                ? UnitRunner.run(plan, task, environment, Optional.empty())
                : run(plan, task, environment, Optional.empty(), 0);
    }

    /** Runs a task, or one of its units. */
    static MapResult run(
            PhysicalStep plan,
            MapTask task,
            TaskEnvironment environment,
            Optional<RecordReader> reader,
            long firstRecord)
            throws TaskException {
        try (FailureLatch latch = new FailureLatch()) {
            MapRunner attempt = new MapRunner(plan, task, environment, latch);
            attempt.given = reader;
            attempt.firstRecord = firstRecord;
            environment.cancellation().check();
            MapResult result = attempt.tally.counting(plan.graph(), attempt::write);
            latch.end(); // As late as possible, because threads started by user code may still emit.
            return result;
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    private MapResult write() throws IOException, TaskException {
        if (plan.shuffle().isPresent()) {
            return writeRun(plan.shuffle().get());
        } else if (plan.sink() instanceof StepSink.Blocks) {
            RunFile run = new StageRunner(plan.staged().orElseThrow(), task, environment, tally).writeBlocks();
            return new MapResult(Optional.of(run), Optional.empty(), tally.snapshot(), ShuffleMeasure.NONE);
        }
        Optional<StepSink.Parts> parts = plan.parts(task.split().source());
        return parts.isPresent() ? writePart(parts.get()) : writeResult();
    }

    private MapResult writePart(StepSink.Parts parts) throws IOException, TaskException {
        try (RecordReader reader = open();
                PartOutput output = PartOutput.forMap(parts, environment.output(), task.index(), task.attempt())) {
            output.createNamedOutputs(plan.graph(), task.index());
            PartStage last = new PartStage(parts, output, latch, environment.cancellation());
            process(reader, last);
            tally.add(Counter.MAP_OUTPUT_RECORDS, plan.staged().isPresent() ? 0 : last.count());
            tally.add(Counter.MAP_OUTPUT_BYTES, last.bytes());
            environment.progress().progress(1);
            return new MapResult(Optional.empty(), output.commit(tally), tally.snapshot(), ShuffleMeasure.NONE);
        }
    }

    /** Writes an intermediate result for later steps. */
    private MapResult writeResult() throws IOException, TaskException {
        try (RecordReader reader = open();
                StepResultWriter output = StepResultWriter.start(plan, environment, tally)) {
            RecordLocation location = Pipeline.locationAfter(branch.transforms(), reader);
            process(reader, output.stage(location, new LocatedTaskContext(location, tally, latch), latch));
            tally.add(Counter.MAP_OUTPUT_RECORDS, plan.window().isPresent() ? output.pairs() : 0);
            RunFile run = output.finish();
            environment.progress().progress(1);
            return new MapResult(Optional.of(run), Optional.empty(), tally.snapshot(), output.measure(run));
        }
    }

    private MapResult writeRun(Shuffle shuffle) throws IOException, TaskException {
        try (RecordReader reader = open();
                PairCollector collector =
                        PairCollectors.of(shuffle, task.partitions(), task.ranges(), environment, tally)) {
            TaskContext context =
                    new LocatedTaskContext(Pipeline.locationAfter(branch.transforms(), reader), tally, latch);
            PairEmitter emitter = PairEmitter.of(
                    PairCollectors.encoding(shuffle), collector, context, environment.cancellation(), latch);
            PairFlatMapFunction<Object, Object, Object> function =
                    shuffle.spec().partitioning() instanceof Partitioning.RoundRobin turns
                            ? turns.keys(task.index())
                            : branch.function().orElseThrow();
            process(reader, StageClasses.create(EmitStage.class, function, emitter));
            tally.add(Counter.MAP_OUTPUT_RECORDS, emitter.records());
            tally.add(Counter.MAP_OUTPUT_BYTES, emitter.bytes());
            RunFile run = collector.finish(environment.workDirectory().resolve("map-output.run"));
            environment.progress().progress(1);
            return new MapResult(
                    Optional.of(run),
                    Optional.empty(),
                    tally.snapshot(),
                    ShuffleMeasure.of(shuffle, function, emitter, collector, run));
        }
    }

    private RecordReader open() throws IOException, TaskException {
        Optional<TextSearch> search = branch.search();
        if (given.isPresent()) {
            return given.get();
        } else if (plan.staged().isPresent()) {
            return new NumberReader(task.index()); // The stage reads its input itself.
        } else if (search.isPresent()
                && task.split().data().isEmpty()
                && !environment.skipMode().isOn()) {
            return FormatReader.ofTask(TextFormat.containing(search.get()), task.split(), environment, latch);
        }
        return RecordSource.of(branch.source()).open(task.split(), environment, latch);
    }

    /** Passes all input records through the task's operators into a sink. */
    private void process(RecordReader reader, Operator<Object, Object> sink) throws IOException, TaskException {
        try (Pipeline pipeline = new Pipeline(branch.transforms(), latch, new TaskOperators(plan.graph()::checked))) {
            if (plan.staged().isPresent()) {
                runStage(plan.staged().get(), pipeline, pipeline.open(sink, new UnlocatedTaskContext(tally, latch)));
            } else {
                readAll(reader, pipeline, pipeline.open(sink, new LocatedTaskContext(reader, tally, latch)));
            }
            pipeline.finish();
        }
    }

    private void runStage(StagedStep step, Pipeline pipeline, Operator<Object, Object> first)
            throws IOException, TaskException {
        String source = "a record of " + plan.label().name();
        new StageRunner(step, task, environment, tally).emitTo(record -> {
            try {
                first.accept(record);
            } catch (Throwable e) {
                latch.check();
                pipeline.checkOperators(source);
                throw UserCodeException.of(FAILED + " " + source, e);
            }
        });
    }

    private void readAll(RecordReader reader, Pipeline pipeline, Operator<Object, Object> first)
            throws IOException, TaskException {
        long records = firstRecord;
        long skipped = 0;
        SkipMode skipMode = pipeline.restrict(environment.skipMode());
        boolean maySkip = skipMode.isOn();
        if (!maySkip) { // To find a record that crashes the JVM, the listener must know the current one.
            pipeline.enableBatches(tracker);
        }
        boolean mayStop = plan.window().isPresent();
        while (!(mayStop && pipeline.isSatisfied()) && reader.next()) {
            if (maySkip && skipMode.skipsRecord(records, reader)) {
                skipped++;
                records++;
                continue;
            }
            tracker.moveTo(records);
            try {
                first.accept(reader.record());
            } catch (Throwable e) {
                throw failure(e, records, reader, pipeline);
            }
            if (latch.isSet()) {
                latch.check(); // User code caught the engine's exception.
            }
            environment.cancellation().check(); // After every record, because a user function may be slow.
            if ((++records & (CHECK_EVERY - 1)) == 0) {
                reportProgress(reader);
            }
            RecordBatch batch = maySkip || mayStop ? null : reader.nextBatch();
            records += batch == null ? 0 : readBatches(batch, records, reader, pipeline, first);
        }
        try {
            pipeline.drain();
        } catch (Throwable e) {
            throw failure(e, records, reader, pipeline);
        }
        tally.add(Counter.RECORDS_SKIPPED, skipped);
        boolean isGenerated = branch.source() instanceof SourceKind.Generated;
        tally.add(Counter.MAP_INPUT_RECORDS, isGenerated ? 0 : records - firstRecord + reader.filteredRecords());
        tally.add(Counter.MAP_INPUT_BYTES, reader.bytesRead());
        tally.add(Counter.DATA_FETCHED_BYTES, reader.fetchedBytes());
        tally.addAll(reader.counters());
    }

    /** Takes records from batches as long as the reader has any, and returns their number. */
    private long readBatches(
            RecordBatch start, long before, RecordReader reader, Pipeline pipeline, Operator<Object, Object> first)
            throws IOException, TaskException {
        if (start != looped) {
            looped = start;
            loop = StageClasses.create(
                    BatchLoop.class, start.constructor(), first, tracker, latch, environment.cancellation());
        }
        long records = before;
        for (RecordBatch batch = start; batch != null; batch = reader.nextBatch()) {
            records -= batch.taken();
            try {
                Objects.requireNonNull(loop).consume(batch, records + batch.taken());
            } catch (Throwable e) {
                throw failure(e, records + batch.taken() - 1, reader, pipeline);
            }
            records += batch.taken();
            latch.check();
            reportProgress(reader);
        }
        tally.add(Counter.MAP_BATCHED_RECORDS, records - before);
        return records - before;
    }

    private void reportProgress(RecordReader reader) {
        environment
                .progress()
                .progress(Math.min(
                        1,
                        (double) reader.bytesRead() / Math.max(1, task.split().bytes())));
    }

    /** Attributes an exception to the current record, or to the earlier one for which a batch has failed. */
    private UserCodeException failure(Throwable thrown, long current, RecordReader reader, Pipeline pipeline)
            throws IOException, TaskException {
        latch.check();
        Optional<InputTracker.Failure> earlier = tracker.failure();
        if (earlier.isPresent()) {
            long record = earlier.get().record();
            return UserCodeException.atRecord(
                    FAILED, record, describe(record), earlier.get().cause());
        }
        String location = LocatedTaskContext.describe(reader);
        pipeline.checkOperators(location);
        return UserCodeException.atRecord(FAILED, current, location, thrown);
    }

    /** Reads the split again to describe an earlier record. Remembering each location would slow down every task. */
    private String describe(long record) throws IOException, TaskException {
        try (RecordReader again = open()) {
            for (long read = firstRecord; read <= record && again.next(); read++) {
                environment.cancellation().check();
            }
            return LocatedTaskContext.describe(again);
        }
    }
}
