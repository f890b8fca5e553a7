package dev.jangada.engine;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.engine.collect.PairCollector;
import dev.jangada.engine.collect.PairCollectors;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.sink.PartOutput;
import dev.jangada.engine.sink.PartStage;
import dev.jangada.engine.sink.StepResultWriter;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.RecordLocation;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.Pipeline;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StepSink;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.transform.EmitStage;
import dev.jangada.planner.transform.StageClasses;
import java.io.IOException;
import java.util.Optional;

/** Runs a map task: writes what its {@link MapInput} produces to a run file or an output part. */
public final class MapRunner {

    private final PhysicalStep plan;
    private final MapBranch branch;
    private final MapTask task;
    private final TaskEnvironment environment;
    private final CounterTally tally = new CounterTally();
    private final FailureLatch latch;
    private final MapInput input;

    private MapRunner(
            PhysicalStep plan,
            MapTask task,
            TaskEnvironment environment,
            FailureLatch latch,
            Optional<RecordReader> given,
            long firstRecord) {
        this.latch = latch;
        this.plan = plan;
        this.branch = plan.branches().get(task.split().source());
        this.task = task;
        this.environment = environment.withMemory(bufferBytes(plan, environment.memoryBytes()));
        this.input = new MapInput(plan, task, this.environment, tally, latch, given, firstRecord);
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
            MapRunner attempt = new MapRunner(plan, task, environment, latch, reader, firstRecord);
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
        try (RecordReader reader = input.open();
                PartOutput output = PartOutput.forMap(parts, environment.output(), task.index(), task.attempt())) {
            output.createNamedOutputs(plan.graph(), task.index());
            PartStage last = new PartStage(parts, output, latch, environment.cancellation());
            input.process(reader, last);
            tally.add(Counter.MAP_OUTPUT_RECORDS, plan.staged().isPresent() ? 0 : last.count());
            tally.add(Counter.MAP_OUTPUT_BYTES, last.bytes());
            environment.progress().progress(1);
            return new MapResult(Optional.empty(), output.commit(tally), tally.snapshot(), ShuffleMeasure.NONE);
        }
    }

    /** Writes an intermediate result for later steps. */
    private MapResult writeResult() throws IOException, TaskException {
        try (RecordReader reader = input.open();
                StepResultWriter output = StepResultWriter.start(plan, environment, tally)) {
            RecordLocation location = Pipeline.locationAfter(branch.transforms(), reader);
            input.process(reader, output.stage(location, new LocatedTaskContext(location, tally, latch), latch));
            tally.add(Counter.MAP_OUTPUT_RECORDS, plan.window().isPresent() ? output.pairs() : 0);
            RunFile run = output.finish();
            environment.progress().progress(1);
            return new MapResult(Optional.of(run), Optional.empty(), tally.snapshot(), output.measure(run));
        }
    }

    private MapResult writeRun(Shuffle shuffle) throws IOException, TaskException {
        try (RecordReader reader = input.open();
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
            input.process(reader, StageClasses.create(EmitStage.class, function, emitter));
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
}
