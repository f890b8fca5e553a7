package dev.jangada.benchmarks.load;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/**
 * A clock on which only the leader's steps take time: each takes its CPU time. Workers cost nothing, and keep working
 * while the leader is busy. Times are in nanoseconds. Owned by one thread.
 */
final class VirtualTime {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final PriorityQueue<Action> actions =
            new PriorityQueue<>(Comparator.comparingLong(Action::nanos).thenComparingLong(Action::order));
    private final List<Runnable> whenStepEnds = new ArrayList<>();
    private long leaderNanos = TimeUnit.DAYS.toNanos(1);
    private long actionNanos = leaderNanos;
    private long scheduled;
    private long busyNanos;
    private long longestStepNanos;

    private record Action(long nanos, long order, Runnable body) {}

    /** Returns the leader's time in milliseconds. */
    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(leaderNanos);
    }

    /** Returns the time for which the running action was scheduled. It lags behind that of a busy leader. */
    long actionNanos() {
        return actionNanos;
    }

    long busyNanos() {
        return busyNanos;
    }

    long longestStepNanos() {
        return longestStepNanos;
    }

    /** Schedules an action at a distance from the running one. */
    void after(long nanos, Runnable body) {
        actions.add(new Action(actionNanos + nanos, scheduled++, body));
    }

    /** Schedules an action at a distance from the end of the leader's running step. */
    void afterStep(long nanos, Runnable body) {
        whenStepEnds.add(() -> actions.add(new Action(leaderNanos + nanos, scheduled++, body)));
    }

    /** Runs a step of the leader, and advances the clock. */
    void step(Runnable body) {
        long begin = THREADS.getCurrentThreadCpuTime();
        body.run();
        long nanos = THREADS.getCurrentThreadCpuTime() - begin;
        leaderNanos += nanos;
        busyNanos += nanos;
        longestStepNanos = Math.max(longestStepNanos, nanos);
        whenStepEnds.forEach(Runnable::run);
        whenStepEnds.clear();
    }

    /** Lets the leader wait for the next action for at most {@code millis}, and runs the actions that are then due. */
    void runActions(long millis) {
        long limit = leaderNanos + TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis));
        leaderNanos = Math.max(leaderNanos, Math.min(limit, actions.element().nanos()));
        long due = leaderNanos;
        while (actions.element().nanos() <= due) {
            Action next = actions.remove();
            actionNanos = next.nanos();
            next.body().run();
        }
    }
}
