package dev.jangada.client.internal.rpc;

import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.StepsInfo;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Follows one job until it ends, across leader changes, and never reports an older state after a newer one. If the
 * stream breaks or goes silent, it is reopened at the current leader. Use an instance once, from one thread.
 */
public final class JobWatch {
    /** The leader sends only changes, so a stream that is silent for this long is reopened to check the connection. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(2);

    private final MasterChannels channels;
    private final ClusterView view;
    private final String job;
    private final Predicate<JobInfo> isAwaited;
    private final Options options;
    private final RunningClock clock = new RunningClock(System::nanoTime);
    private final ClientTimeouts timeouts;
    private LeaderSearch search;
    private long lastIndex;
    private boolean hasHeard;
    private int restarts;
    private boolean isPaused;

    JobWatch(
            MasterChannels channels,
            ClusterView view,
            ClientTimeouts timeouts,
            String job,
            Options options,
            Predicate<JobInfo> isAwaited) {
        this.isAwaited = isAwaited;
        this.channels = channels;
        this.view = view;
        this.timeouts = timeouts;
        this.job = job;
        this.options = options;
        this.search = newSearch();
    }

    /**
     * The limit and callbacks of a watch.
     *
     * @param limit the maximum running time to wait for the job, if any
     * @param onChange receives the initial state and each change
     * @param onNotice receives notices for the user, such as a missing leader
     */
    public record Options(Optional<Duration> limit, Consumer<JobInfo> onChange, Consumer<String> onNotice) {}

    /**
     * Waits until the job ends or reaches the awaited state.
     *
     * @return the final state of the job
     * @throws WaitTimedOutException if the limit is reached
     */
    JobInfo follow() {
        try {
            while (true) {
                Optional<JobInfo> end = followStream();
                if (end.isPresent()) {
                    return end.get();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedCallException(job);
        }
    }

    /** Reads one stream. Returns the final state of the job, or empty if the stream must be reopened. */
    private Optional<JobInfo> followStream() throws InterruptedException {
        try (JobStream stream = search.run(this::open, LeaderSearch.MAX_SILENCE, () -> {
            checkLimit();
            return Optional.empty();
        })) {
            while (true) {
                Optional<JobStream.Event> event = stream.next(clock, within(MAX_SILENCE));
                Optional<JobInfo> end = event.flatMap(JobStream.Event::response)
                        .flatMap(response -> handleResponse(search.target(), response));
                if (end.isPresent()) {
                    return end;
                }
                checkLimit();
                if (event.flatMap(JobStream.Event::response).isEmpty()) {
                    search = newSearch(); // The timeouts start when the stream ends.
                    event.flatMap(JobStream.Event::failure).ifPresent(search::failed);
                    return Optional.empty();
                }
            }
        }
    }

    private LeaderSearch newSearch() {
        return new LeaderSearch(
                view, view.isKnown() ? timeouts.forKnownCluster() : timeouts, "WatchJob", options.onNotice(), clock);
    }

    private CompletableFuture<JobStream> open(HostPort master) {
        return JobStream.open(
                ClientGrpc.newStub(channels.to(master)),
                GetJobRequest.newBuilder().setHeader(view.header()).setJob(job).build());
    }

    private Optional<JobInfo> handleResponse(HostPort master, JobResponse response) {
        hasHeard = true;
        view.recordLeader(master);
        view.learn(master, response.getHeader());
        if (response.getHeader().getIndex() < lastIndex) {
            return Optional.empty();
        }
        lastIndex = response.getHeader().getIndex();
        reportRestart(response.getJob().getSteps());
        boolean wasPaused = isPaused;
        isPaused = response.getJob().getState() == JobPhase.PAUSED;
        if (isPaused && !wasPaused) {
            options.onNotice().accept("the job is paused until it is resumed");
        }
        options.onChange().accept(response.getJob());
        return isTerminal(response.getJob().getState()) || isAwaited.test(response.getJob())
                ? Optional.of(response.getJob())
                : Optional.empty();
    }

    /** Reports a restart, which would otherwise look like unexplained loss of progress. */
    private void reportRestart(StepsInfo steps) {
        if (steps.getRollbacks() > restarts) {
            restarts = steps.getRollbacks();
            String position = steps.getRollbackIteration() > 0
                    ? "in iteration " + steps.getRollbackIteration()
                    : "after step " + steps.getRollbackSteps();
            String where = steps.getRollbackSteps() > 0
                    ? "rolled back to its checkpoint " + position
                    : "restarted from its inputs";
            options.onNotice()
                    .accept("the job " + where + " because an intermediate result was lost"
                            + (steps.getRollbackCause().isEmpty() ? "" : ": " + steps.getRollbackCause()));
        }
    }

    private void checkLimit() {
        if (options.limit().isPresent() && left(options.limit().get()).isNegative()) {
            throw new WaitTimedOutException(job, options.limit().get(), hasHeard);
        }
    }

    /** Returns {@code time}, capped at the remaining limit plus a millisecond so that the limit has then expired. */
    private Duration within(Duration time) {
        if (options.limit().isEmpty()) {
            return time;
        }
        Duration left = left(options.limit().get()).plusMillis(1);
        return left.compareTo(time) < 0 ? left : time;
    }

    private Duration left(Duration total) {
        return total.minus(clock.now());
    }

    private static boolean isTerminal(JobPhase phase) {
        return phase == JobPhase.SUCCEEDED || phase == JobPhase.CANCELLED || phase == JobPhase.FAILED;
    }
}
