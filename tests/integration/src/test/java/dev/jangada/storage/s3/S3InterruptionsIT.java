package dev.jangada.storage.s3;

import static dev.jangada.storage.s3.Before.succeeds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Pauses a process before each of its requests in turn, while another one finishes. Up to there, the pause is the same
 * as a crash. The first process then continues, and must change nothing. The short form tries one of the requests.
 */
class S3InterruptionsIT {

    /** Most of the time goes into the pauses of processes that find their uploads gone. */
    private static final int AT_ONCE = 4;

    /** What happens while a process is paused. */
    enum Follower {
        /** Another attempt of the job does the same work. */
        RETRY,
        /** The job is aborted. */
        ABORT,
        /** The job's cluster is gone, and a later job replaces the output. */
        NEXT_JOB,
        /** The job's cluster is gone, and the output is removed. */
        REMOVAL
    }

    @FunctionalInterface
    private interface Trial {
        /** Returns whether the process has come to its n-th request. */
        boolean run(TestOutput out, int n) throws IOException;
    }

    @ParameterizedTest
    @EnumSource
    void publisherIsStoppedBeforeEachRequest(Follower follower) throws IOException {
        forEachRequest(follower, 36, (out, n) -> {
            Manifest old = out.published();
            Manifest job = out.written();
            AtomicReference<Manifest> result = new AtomicReference<>(job);
            Before pause = Before.pause(n, () -> {
                out.assertUnmixed();
                switch (follower) {
                    case RETRY -> out.area(job).publish(job);
                    case ABORT -> result.set(out.area(job).abort() ? job : old);
                    case NEXT_JOB -> result.set(out.published());
                    case REMOVAL -> remove(out, result);
                }
                assertResult(out, result);
            });
            boolean hasSucceeded = succeeds(() -> out.area(job, pause).publish(job));
            assertThat(hasSucceeded || follower != Follower.RETRY).isTrue();
            assertNothingLeft(out, job, follower, result);
            return pause.hasHappened();
        });
    }

    @ParameterizedTest
    @EnumSource
    @LongForm
    void removalIsStoppedBeforeEachRequest(Follower follower) throws IOException {
        forEachRequest(follower, 24, (out, n) -> {
            out.published();
            Manifest old = out.published();
            Manifest job = TestOutput.nextJob();
            out.area(job).prepare(true);
            AtomicReference<Manifest> result = new AtomicReference<>();
            Before pause = Before.pause(n, () -> {
                out.assertUnmixed();
                switch (follower) {
                    case RETRY -> out.area(job).remove();
                    case ABORT -> {
                        out.area(job).abort();
                        result.set(out.visibleNames().isEmpty() ? null : old);
                    }
                    case NEXT_JOB -> result.set(out.published());
                    case REMOVAL -> remove(out, result);
                }
                assertResult(out, result);
            });
            boolean hasSucceeded = succeeds(() -> out.area(job, pause).remove());
            assertThat(hasSucceeded || follower != Follower.RETRY).isTrue();
            assertNothingLeft(out, job, follower, result);
            return pause.hasHappened();
        });
    }

    /** The process that dies is itself the repair of a killed job. */
    @Test
    @LongForm
    void repairIsStoppedBeforeEachRequest() throws IOException {
        forEachRequest(Follower.NEXT_JOB, 36, (out, n) -> {
            out.published();
            Manifest killed = out.killedAfter(S3PublishStep.OLD_PART_DELETED);
            AtomicReference<Manifest> result = new AtomicReference<>(killed);
            Before pause = Before.pause(n, () -> {
                out.assertUnmixed();
                result.set(out.published());
            });
            // It may repair the later job too, which changes nothing.
            succeeds(() -> out.area(TestOutput.nextJob(), pause).repair());
            assertResult(out, result);
            assertThat(out.names()).isEqualTo(out.visibleNames());
            return pause.hasHappened();
        });
    }

    private static void remove(TestOutput out, AtomicReference<Manifest> result) throws IOException {
        out.remove();
        result.set(null);
    }

    private static void assertResult(TestOutput out, AtomicReference<Manifest> result) throws IOException {
        Manifest job = result.get();
        if (job == null) {
            assertThat(out.visibleNames()).isEmpty();
        } else {
            out.assertIs(job);
        }
    }

    private static void assertNothingLeft(
            TestOutput out, Manifest job, Follower follower, AtomicReference<Manifest> result) throws IOException {
        assertResult(out, result);
        if (follower == Follower.NEXT_JOB || follower == Follower.REMOVAL) {
            out.area(job).abort();
            assertResult(out, result);
        }
        assertThat(out.names()).isEqualTo(out.visibleNames());
    }

    private static void forEachRequest(Follower follower, int least, Trial trial) throws IOException {
        if (!Tier.isLongForm()) {
            int request = least - 6 * List.of(Follower.values()).indexOf(follower);
            assertThat(run(trial, request)).isTrue();
            return;
        }
        int first = 1;
        List<Boolean> wereReached;
        do {
            List<Integer> requests =
                    IntStream.range(first, first + AT_ONCE).boxed().toList();
            wereReached = ParallelRequests.each(requests, AT_ONCE, n -> run(trial, n));
            first += AT_ONCE;
        } while (!wereReached.contains(false));
        assertThat(first).isGreaterThan(least);
    }

    private static boolean run(Trial trial, int n) {
        TestOutput out = new TestOutput();
        try {
            return trial.run(out, n);
        } catch (IOException | AssertionError e) {
            throw new AssertionError("before request " + n + ": " + e.getMessage(), e);
        } finally {
            out.clear();
        }
    }
}
