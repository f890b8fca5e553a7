package dev.jangada.engine;

import dev.jangada.api.MapFunction;
import dev.jangada.api.TaskContext;
import dev.jangada.api.plan.Branch;
import dev.jangada.api.plan.JobPlan;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.PairEmitter.PairTaker;
import dev.jangada.engine.user.PlaceContext;
import java.io.IOException;

/** Runs the map side of a step on a bounded sample of its input. */
final class MapSample {

    /** The most pairs taken from one probe. */
    static final int PAIRS_PER_PROBE = 2000;
    /** Enough for all of a cut; a packed file, which cannot be cut, is sampled at its start. */
    static final long BYTES_PER_PROBE = 1 << 20;

    private MapSample() {}

    /**
     * Gives the pairs of a small split to {@code pairs}.
     *
     * @return how many bytes of the input were read for them
     */
    static long run(JobPlan plan, Split probe, PairTaker pairs, TaskEnvironment environment)
            throws IOException, TaskException {
        environment.cancellation().check();
        CounterTally discarded = new CounterTally();
        return discarded.counting(plan.graph(), () -> run(plan, probe, pairs, environment, discarded));
    }

    private static long run(JobPlan plan, Split probe, PairTaker pairs, TaskEnvironment environment, CounterTally tally)
            throws IOException, TaskException {
        Branch branch = plan.branches().get(probe.source());
        try (FailureLatch latch = new FailureLatch();
                RecordReader reader = RecordSource.of(branch.source()).open(probe, environment, latch)) {
            TaskContext context = new PlaceContext(reader, tally, latch);
            First taker = new First(pairs);
            PairEmitter emitter = PairEmitter.of(
                    Collectors.form(plan.shuffle().orElseThrow()), taker, context, environment.cancellation(), latch);
            MapFunction<Object, Object, Object> function = branch.function().orElseThrow();
            Pipeline.Stage first = Pipeline.of(branch.steps(), record -> function.map(record, emitter), context, latch);
            while (taker.taken < PAIRS_PER_PROBE && reader.bytesRead() < BYTES_PER_PROBE && reader.next()) {
                accept(reader, first, latch);
            }
            latch.end();
            return reader.bytesRead();
        }
    }

    private static void accept(RecordReader reader, Pipeline.Stage first, FailureLatch latch)
            throws IOException, TaskException {
        try {
            first.accept(reader.record());
        } catch (Exception | StackOverflowError | LinkageError e) {
            // A sample does without it; the map task that meets it fails as it should, or skips it.
            latch.check();
        } catch (Throwable e) {
            latch.check();
            throw UserCodeException.of("the map function failed at " + PlaceContext.describe(reader), e);
        }
        latch.check();
    }

    /** Passes the first pairs of a probe on. */
    private static final class First implements PairTaker {
        private final PairTaker pairs;
        private int taken;

        First(PairTaker pairs) {
            this.pairs = pairs;
        }

        @Override
        public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
                throws IOException, TaskException {
            if (taken < PAIRS_PER_PROBE) {
                taken++;
                pairs.add(key, keyOffset, keyLength, value, valueOffset, valueLength);
            }
        }

        @Override
        public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
            if (taken < PAIRS_PER_PROBE) {
                taken++;
                pairs.addLong(key, keyOffset, keyLength, value);
            }
        }
    }
}
