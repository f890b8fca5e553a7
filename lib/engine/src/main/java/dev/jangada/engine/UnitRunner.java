package dev.jangada.engine;

import dev.jangada.engine.cache.TaskCache;
import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.engine.run.StoredLocation;
import dev.jangada.engine.source.Unit;
import dev.jangada.engine.source.UnitSource;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.SourceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Runs a map task whose result a cache can hold. Each unit of the split gets new operators, so its records do not
 * depend on the other units of its task. The run file is the same whether a unit was computed or found.
 */
public final class UnitRunner {
    /** The position of a record in a task is the index of its unit, followed by this many bits. */
    private static final int RECORD_BITS = 40;

    private final PhysicalStep plan;
    private final MapTask task;
    private final TaskEnvironment environment;
    private final UnitSource units;

    private UnitRunner(PhysicalStep plan, MapTask task, TaskEnvironment environment, UnitSource units) {
        this.plan = plan;
        this.task = task;
        this.environment = environment;
        this.units = units;
    }

    /** Runs one attempt in the calling thread, and throws like {@link MapRunner#run}. */
    public static MapResult run(PhysicalStep plan, MapTask task, TaskEnvironment environment, Optional<TaskCache> cache)
            throws TaskException {
        SourceKind source = plan.branches().get(task.split().source()).source();
        try (UnitSource units = new UnitSource(source, task.split(), environment);
                RunWriter out = new RunWriter(environment.workDirectory().resolve("units.run"), 1)) {
            UnitRunner runner = new UnitRunner(plan, task, environment, units);
            Counters counters = Counters.NONE;
            while (units.next()) {
                environment.cancellation().check();
                TaskCache.Result result = cache.isPresent() && !units.isEmpty()
                        ? cache.get().resultOf(units, runner::compute)
                        : runner.compute();
                append(result, out);
                counters = counters.plus(result.counters());
                runner.report(1);
            }
            out.endPartition();
            return new MapResult(Optional.of(out.finish()), Optional.empty(), counters, ShuffleMeasure.NONE);
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    private TaskCache.Result compute() throws TaskException {
        MapTask unit = new MapTask(task.index(), task.attempt(), units.split(), task.partitions(), task.ranges());
        ProgressSink progress = this::report;
        MapResult result = MapRunner.run(
                plan, unit, environment.with(progress), units.reader(), (long) units.index() << RECORD_BITS);
        return new TaskCache.Result(result.run().orElseThrow(), result.counters(), "", "");
    }

    /** The number of units in a part of an earlier result is not known, so each counts for less than the one before. */
    private void report(double ofUnit) {
        double done = units.index() + ofUnit;
        int ranges = task.split().ranges().size();
        environment.progress().progress(ranges > 0 ? done / ranges : done / (done + 1));
    }

    private static void append(TaskCache.Result result, RunWriter out) throws IOException, TaskException {
        StoredLocation.writeMark(Unit.mark(result.name(), result.content()), out);
        try (SegmentReader records = SegmentReader.ofPartition(result.run(), 0)) {
            while (records.advance()) {
                out.append(records);
            }
        }
        Files.delete(result.run().path());
    }
}
