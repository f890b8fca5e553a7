package dev.jangada.master.grpc.service;

import dev.jangada.common.DaemonThreads;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.replication.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Briefly holds the Hellos of workers while no leader is known. Otherwise thousands of retrying workers would compete
 * for CPU with the election that they are waiting for.
 *
 * <p>Thread-safe. One internal thread polls for a leader and answers the waiting workers.
 */
final class PendingRegistrations implements AutoCloseable {
    /** Shorter than the one second after which a worker tries another master. */
    static final Duration TIMEOUT = Duration.ofMillis(800);

    private static final long POLL_MILLIS = 10;
    static final int MAX_WAITING = 10_000;

    private final RequestGuard guard;
    private final long timeoutMillis;
    private final ScheduledExecutorService thread;
    private final List<WaitingWorker> all = new ArrayList<>();
    private boolean isClosed;

    PendingRegistrations(RequestGuard guard, Duration timeout) {
        this.guard = guard;
        this.timeoutMillis = timeout.toMillis();
        this.thread = DaemonThreads.scheduler("waiting-hellos");
    }

    private record WaitingWorker(long seenTerm, long sinceNanos, Runnable answer) {}

    /**
     * Answers a worker when a leader is known or the wait times out. If too many workers are waiting, answers
     * immediately.
     *
     * @param seenTerm the last term in which the worker knew a leader
     * @param answer runs on the calling thread or the internal thread; must not block
     */
    void answer(long seenTerm, Runnable answer) {
        WaitingWorker hello = new WaitingWorker(seenTerm, System.nanoTime(), answer);
        if (isDue(hello, guard.core().leadership()) || !add(hello)) {
            answer.run();
        }
    }

    private synchronized boolean add(WaitingWorker hello) {
        if (isClosed || all.size() == MAX_WAITING) {
            return false;
        }
        all.add(hello);
        if (all.size() == 1) {
            schedulePoll();
        }
        return true;
    }

    private void schedulePoll() {
        var unused = thread.schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        Leadership here = guard.core().leadership();
        List<WaitingWorker> due = new ArrayList<>();
        synchronized (this) {
            all.removeIf(hello -> isDue(hello, here) && due.add(hello));
            if (!all.isEmpty()) {
                schedulePoll();
            }
        }
        due.forEach(hello -> hello.answer().run());
    }

    private boolean isDue(WaitingWorker hello, Leadership here) {
        long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - hello.sinceNanos());
        return waitedMillis >= timeoutMillis
                || guard.currentLeadership().session().isPresent()
                || namesLeader(here, hello.seenTerm(), waitedMillis);
    }

    /**
     * Returns whether this master knows a leader that is new to the worker, or that it has heard from since the worker
     * arrived. The distinction matters because Raft keeps naming a dead leader until the next election.
     */
    static boolean namesLeader(Leadership here, long seenTerm, long waitedMillis) {
        boolean isAnother =
                here.leader().filter(leader -> !leader.id().equals(here.self())).isPresent();
        boolean isHeard = here.silentMillis() > 0 && here.silentMillis() < waitedMillis;
        return isAnother && (seenTerm < here.term() || isHeard);
    }

    /** Answers all waiting workers. Later workers are answered immediately. */
    @Override
    public void close() {
        List<WaitingWorker> left;
        synchronized (this) {
            isClosed = true;
            left = List.copyOf(all);
            all.clear();
        }
        thread.shutdownNow();
        left.forEach(hello -> hello.answer().run());
    }
}
