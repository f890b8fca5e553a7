package dev.jangada.engine.split;

import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.engine.collect.PairCollectors;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.Probe;
import dev.jangada.engine.source.RecordSource;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.PairEmitter.PairConsumer;
import dev.jangada.engine.user.Pipeline;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.MapBranch;
import java.io.IOException;

/**
 * Runs the map functions of a step on a bounded sample of its input, so that the planner can examine the pairs that the
 * step will shuffle. A <i>probe</i> is one of the small splits that make up the sample.
 */
public final class MapSampler {

    private MapSampler() {}

    /** Chooses the records of one probe, and receives their pairs. */
    interface Selection extends PairConsumer {
        /** Returns whether to read another record, after records with a total size of {@code bytesRead}. */
        boolean wantsMore(long bytesRead);

        /** Returns whether to pass the record that was just read to the map functions. */
        default boolean takesRecord() {
            return true;
        }
    }

    /**
     * Runs the map functions on one probe.
     *
     * @return the number of input bytes that were read
     */
    static long run(
            PhysicalStep plan, Probe probe, Probe.Opener opener, Selection selection, TaskEnvironment environment)
            throws IOException, TaskException {
        environment.cancellation().check();
        CounterTally discarded = new CounterTally();
        return discarded.counting(
                plan.graph(), () -> run(plan, probe.split(), opener, selection, environment, discarded));
    }

    private static long run(
            PhysicalStep plan,
            Split probe,
            Probe.Opener opener,
            Selection selection,
            TaskEnvironment environment,
            CounterTally tally)
            throws IOException, TaskException {
        MapBranch branch = plan.branches().get(probe.source());
        try (FailureLatch latch = new FailureLatch();
                RecordReader reader = opener.open(RecordSource.of(branch.source()), environment, latch);
                Pipeline pipeline = new Pipeline(branch.transforms(), latch)) {
            TaskContext context =
                    new LocatedTaskContext(Pipeline.locationAfter(branch.transforms(), reader), tally, latch);

            PairEmitter emitter = PairEmitter.of(
                    PairCollectors.encoding(plan.shuffle().orElseThrow()),
                    selection,
                    context,
                    environment.cancellation(),
                    latch);
            PairFlatMapFunction<Object, Object, Object> function =
                    branch.function().orElseThrow();
            Operator<Object, Object> first = pipeline.open(
                    record -> function.map(record, emitter), new LocatedTaskContext(reader, tally, latch));
            while (selection.wantsMore(reader.bytesRead()) && reader.next()) {
                if (selection.takesRecord()) {
                    accept(reader, pipeline, first, latch);
                }
                environment.cancellation().check();
            }
            pipeline.finish();
            latch.end();
            return reader.bytesRead();
        }
    }

    private static void accept(
            RecordReader reader, Pipeline pipeline, Operator<Object, Object> first, FailureLatch latch)
            throws IOException, TaskException {
        try {
            first.accept(reader.record());
        } catch (Exception | StackOverflowError | LinkageError e) {
            // Leave the record out of the sample. The map task that reads it will fail or skip it.
            latch.check();
            pipeline.checkOperators(LocatedTaskContext.describe(reader));
        } catch (Throwable e) {
            latch.check();
            throw UserCodeException.of("the map function failed at " + LocatedTaskContext.describe(reader), e);
        }
        latch.check();
    }
}
