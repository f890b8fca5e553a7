package dev.jangada.client.internal.rpc;

import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.client.address.HostPort;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetJobRequest;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobResponse;
import dev.jangada.protocol.v1.StepsInfo;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Follows one job until it ends, across leader changes, and never reports an older state after a newer one. If the
 * stream breaks or goes silent, it is reopened at the current leader. Use an instance once, from one thread.
 */
public final class JobWatch {
    /** The leader sends only changes, so a stream that is silent for this long is reopened to check the connection. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(2);

    private static final Duration FIRST_NOTICE = Duration.ofSeconds(3);
    private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(10);

    private final MasterChannels channels;
    private final ClusterView view;
    private final String job;
    private final Predicate<JobInfo> isAwaited;
    private final Optional<Duration> limit;
    private final Duration leaderTimeout;
    private final Consumer<JobInfo> onChange;
    private final Consumer<String> onNotice;
    private final long startNanos = System.nanoTime();
    private final LeaderSearch search;
    private boolean connected;
    private boolean noticed;
    private long lastIndex;
    private boolean hasHeard;
    private int restarts;
    private boolean isPaused;
    private Duration nextNotice = FIRST_NOTICE;

    JobWatch(MasterChannels channels, ClusterView view, String job, Options options, Predicate<JobInfo> isAwaited) {
        this.isAwaited = isAwaited;
        this.channels = channels;
        this.view = view;
        this.job = job;
        this.limit = options.limit();
        this.leaderTimeout = options.leaderTimeout();
        this.onChange = options.onChange();
        this.onNotice = options.onNotice();
        this.search = new LeaderSearch(view, options.leaderTimeout());
    }

    /**
     * The timeouts and callbacks of a watch.
     *
     * @param limit the maximum time to wait for the job, if any
     * @param leaderTimeout how long to look for a leader each time the leader is lost
     * @param onChange receives the initial state and each change
     * @param onNotice receives notices for the user, such as a missing leader
     */
    public record Options(
            Optional<Duration> limit, Duration leaderTimeout, Consumer<JobInfo> onChange, Consumer<String> onNotice) {}

    /**
     * Waits until the job ends or reaches the awaited state.
     *
     * @return the final state of the job
     * @throws WaitTimedOutException if the limit is reached
     */
    JobInfo follow() {
        try {
            while (true) {
                Optional<JobInfo> end = followAt(search.target());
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
    private Optional<JobInfo> followAt(HostPort master) throws InterruptedException {
        GetJobRequest request =
                GetJobRequest.newBuilder().setHeader(view.header()).setJob(job).build();
        boolean hasResponded = false;
        try (JobStream stream = JobStream.open(ClientGrpc.newStub(channels.to(master)), request)) {
            while (true) {
                Optional<JobStream.Event> event =
                        stream.next(within(hasResponded ? MAX_SILENCE : MasterClient.RESPONSE_TIMEOUT));
                checkLimit();
                if (event.isEmpty()) {
                    if (!hasResponded) {
                        failed(CallFailure.silent());
                    }
                    return Optional.empty();
                }
                if (event.get().failure().isPresent()) {
                    failed(event.get().failure().get());
                    return Optional.empty();
                }
                hasResponded = true;
                Optional<JobInfo> end =
                        handleResponse(master, event.get().response().orElseThrow());
                if (end.isPresent()) {
                    return end;
                }
            }
        }
    }

    private Optional<JobInfo> handleResponse(HostPort master, JobResponse response) {
        if (noticed) {
            onNotice.accept("a leader is responding again, after " + seconds(search.elapsed()));
        }
        connected = true;
        hasHeard = true;
        noticed = false;
        nextNotice = FIRST_NOTICE;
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
            onNotice.accept("the job is paused until it is resumed");
        }
        onChange.accept(response.getJob());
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
            onNotice.accept("the job " + where + " because an intermediate result was lost"
                    + (steps.getRollbackCause().isEmpty() ? "" : ": " + steps.getRollbackCause()));
        }
    }

    private void failed(CallFailure failure) {
        if (connected) {
            connected = false;
            search.restart();
        }
        search.failed(failure);
        if (search.elapsed().compareTo(nextNotice) >= 0) {
            noticed = true;
            nextNotice = search.elapsed().plus(NOTICE_INTERVAL);
            onNotice.accept("no leader has responded for " + seconds(search.elapsed())
                    + "; the job does not depend on this command, which keeps trying for "
                    + seconds(within(leaderTimeout.minus(search.elapsed()))));
        }
    }

    private void checkLimit() {
        if (limit.isPresent() && left(limit.get()).isNegative()) {
            throw new WaitTimedOutException(job, limit.get(), hasHeard);
        }
    }

    /** Returns {@code time}, capped at the remaining limit plus a millisecond so that the limit has then expired. */
    private Duration within(Duration time) {
        if (limit.isEmpty()) {
            return time;
        }
        Duration left = left(limit.get()).plusMillis(1);
        return left.compareTo(time) < 0 ? left : time;
    }

    private Duration left(Duration total) {
        return total.minusNanos(System.nanoTime() - startNanos);
    }

    private static String seconds(Duration time) {
        return Math.round(time.toMillis() / 1000.0) + " s";
    }

    private static boolean isTerminal(JobPhase phase) {
        return phase == JobPhase.SUCCEEDED || phase == JobPhase.CANCELLED || phase == JobPhase.FAILED;
    }
}
