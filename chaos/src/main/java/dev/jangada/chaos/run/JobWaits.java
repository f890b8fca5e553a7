package dev.jangada.chaos.run;

import dev.jangada.chaos.check.ProgressCheck.JobProgress;
import dev.jangada.client.JobStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The periods in which a client saw its job finish no task. They include the client's search for a new leader.
 * Thread-safe.
 */
final class JobWaits {
    private static final int MAX_WAITS = 500_000;

    private final Supplier<Duration> clock;
    private final Deque<Wait> waits = new ArrayDeque<>();

    private record Wait(Duration from, Duration to) {}

    JobWaits(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Records a wait that ends now, and returns the current time. */
    synchronized Duration waitedSince(Duration from) {
        if (waits.size() == MAX_WAITS) {
            waits.removeFirst();
        }
        waits.add(new Wait(from, clock.get()));
        return waits.getLast().to();
    }

    Duration now() {
        return clock.get();
    }

    /** Returns a listener for the statuses of one job, which one thread starts to watch now. */
    Consumer<JobStatus> watcher() {
        return new Consumer<>() {
            private Duration since = now();
            private JobProgress last = new JobProgress("", 0);

            @Override
            public void accept(JobStatus job) {
                JobProgress progress = JobProgress.of(job);
                if (job.isTerminal() || progress.isBeyond(last)) {
                    since = waitedSince(since);
                }
                last = progress;
            }
        };
    }

    /** Returns the longest wait that overlaps a period, without its part before the period. */
    synchronized Duration longest(Duration from, Duration to) {
        return waits.stream()
                .filter(wait -> wait.to().compareTo(from) > 0 && wait.from().compareTo(to) < 0)
                .map(wait -> wait.to().minus(wait.from().compareTo(from) > 0 ? wait.from() : from))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
