package dev.jangada.master.grpc.service;

import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.replication.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Workers that look for the leader when this master has nothing new to tell them. They wait here for their answer, a
 * moment at most: thousands that ask again and again would take the processor from the election that they wait for.
 * Thread-safe; one thread looks after those that wait, and answers them.
 */
final class PendingRegistrations implements AutoCloseable {
    /** A worker turns elsewhere when it has waited for a second. */
    static final Duration TIMEOUT = Duration.ofMillis(800);

    private static final long POLL_MILLIS = 10;
    static final int MAX_WAITING = 10_000;

    private final RequestGuard guard;
    private final long timeoutMillis;
    private final ScheduledExecutorService thread;
    private final List<Waiting> all = new ArrayList<>();
    private boolean isClosed;

    PendingRegistrations(RequestGuard guard, Duration timeout) {
        this.guard = guard;
        this.timeoutMillis = timeout.toMillis();
        this.thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread daemon = new Thread(task, "waiting-hellos");
            daemon.setDaemon(true);
            return daemon;
        });
    }

    private record Waiting(long seenTerm, long sinceNanos, Runnable answer) {}

    /**
     * Answers a worker once there is something to tell it, or it has waited long enough; at once if too many wait.
     *
     * @param seenTerm the last term whose leader it knew
     * @param answer must not block; called here, or later by the thread of those that wait
     */
    void answer(long seenTerm, Runnable answer) {
        Waiting hello = new Waiting(seenTerm, System.nanoTime(), answer);
        if (isDue(hello, guard.core().leadership()) || !add(hello)) {
            answer.run();
        }
    }

    private synchronized boolean add(Waiting hello) {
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
        List<Waiting> due = new ArrayList<>();
        synchronized (this) {
            all.removeIf(hello -> isDue(hello, here) && due.add(hello));
            if (!all.isEmpty()) {
                schedulePoll();
            }
        }
        due.forEach(hello -> hello.answer().run());
    }

    private boolean isDue(Waiting hello, Leadership here) {
        long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - hello.sinceNanos());
        return waitedMillis >= timeoutMillis
                || guard.currentLeadership().session().isPresent()
                || namesLeader(here, hello.seenTerm(), waitedMillis);
    }

    /**
     * Whether this master knows of a leader that is new to a worker, or of which it has heard since the worker came: one
     * that died is still named until the election.
     */
    static boolean namesLeader(Leadership here, long seenTerm, long waitedMillis) {
        boolean isAnother =
                here.leader().filter(leader -> !leader.id().equals(here.self())).isPresent();
        boolean isHeard = here.silentMillis() > 0 && here.silentMillis() < waitedMillis;
        return isAnother && (seenTerm < here.term() || isHeard);
    }

    /** Answers all that wait; from now on nobody does. */
    @Override
    public void close() {
        List<Waiting> left;
        synchronized (this) {
            isClosed = true;
            left = List.copyOf(all);
            all.clear();
        }
        thread.shutdownNow();
        left.forEach(hello -> hello.answer().run());
    }
}
