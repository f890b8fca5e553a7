package dev.jangada.chaos.check;

import dev.jangada.common.DaemonThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Measures when the machine itself is overloaded, so that the checks do not blame a fault for it. Thread-safe.
 *
 * <p>A thread that no fault touches sleeps and computes in turn. The time that a round takes beyond its sleep and its
 * CPU time is a stall. Sleeping alone would not do: the kernel wakes a sleeper on time even while it starves the
 * threads that compute. The CPU use of the machine would not do either, because a chaos run keeps a small machine busy.
 *
 * <p>The kernel shares the cores among control groups, so it may starve the nodes in containers and spare that thread.
 * The machine is therefore also overloaded while several nodes are starved. No fault takes CPU time from more than one.
 */
public final class MachineLoad implements AutoCloseable {
    /**
     * The machine is overloaded during any such window in which the thread stalls for half of the time. Then the
     * machine has stood still for 2 s, or work takes 20 times its CPU time, so that a TLS handshake takes seconds.
     */
    private static final long WINDOW_NANOS = 4_000_000_000L;

    private static final long SLEEP_NANOS = 100_000_000;
    private static final long WORK_NANOS = 5_000_000;
    private static final int MAX_PERIODS = 20_000;

    /** Overload extends a time limit by at most this multiple of it, so that a run always ends. */
    private static final int MAX_EXTENSION = 4;

    private final LongSupplier clock;
    private final Deque<Period> stalls = new ArrayDeque<>();
    private final Deque<Period> overloads = new ArrayDeque<>();
    private volatile boolean isMeasuring;
    private volatile List<Long> nodes = List.of();

    /** The time of the latest round. */
    private long measuredAt;

    private record Period(long from, long to) {}

    /** A time limit that does not run while the machine is overloaded. */
    @FunctionalInterface
    public interface Deadline {
        /** Returns the time left, which is zero once the limit is reached. */
        Duration remaining();

        /** Returns whether the limit is reached. */
        default boolean isOver() {
            return remaining().isZero();
        }
    }

    /**
     * Creates a meter, which reports no overload until it is started.
     *
     * @param clock a monotonic clock in nanoseconds; all times are on this clock
     */
    public MachineLoad(LongSupplier clock) {
        this.clock = clock;
    }

    /** Starts to measure, on new threads. */
    public synchronized MachineLoad start() {
        isMeasuring = true;
        measuredAt = clock.getAsLong();
        for (Runnable meter : List.<Runnable>of(this::measure, this::watchNodes)) {
            DaemonThreads.start("chaos-machine-load", meter);
        }
        return this;
    }

    /** Sets the process ids of the nodes. Call it again when nodes have restarted. */
    public void watch(List<Long> pids) {
        nodes = List.copyOf(pids);
    }

    private void watchNodes() {
        RunQueues queues = new RunQueues(Path.of("/proc"));
        for (long from = clock.getAsLong(); isMeasuring; ) {
            LockSupport.parkNanos(WINDOW_NANOS / 2);
            long to = clock.getAsLong();
            if (queues.starved(nodes, Duration.ofNanos(to - from)) > 1) {
                addOverload(from);
            }
            from = to;
        }
    }

    private void measure() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        while (isMeasuring) {
            LockSupport.parkNanos(SLEEP_NANOS);
            long end = threads.getCurrentThreadCpuTime() + WORK_NANOS;
            while (threads.getCurrentThreadCpuTime() < end) {
                Thread.onSpinWait();
            }
            endRound();
        }
    }

    private synchronized void endRound() {
        long now = clock.getAsLong();
        stalled(Duration.ofNanos(Math.max(0, now - measuredAt - SLEEP_NANOS - WORK_NANOS)));
        measuredAt = now;
    }

    /** Records a stall that ends now. */
    synchronized void stalled(Duration length) {
        long now = clock.getAsLong();
        stalls.add(new Period(now - length.toNanos(), now));
        stalls.removeIf(stall -> stall.to() < now - WINDOW_NANOS);
        if (2 * overlap(stalls, now - WINDOW_NANOS, now) >= WINDOW_NANOS) {
            addOverload(stalls.getFirst().from());
        }
    }

    /** Records an overload that ends now. The recorded periods never overlap. */
    private synchronized void addOverload(long began) {
        long from = began;
        while (!overloads.isEmpty() && (overloads.getLast().to() >= from || overloads.size() == MAX_PERIODS)) {
            from = Math.min(from, overloads.removeLast().from());
        }
        overloads.add(new Period(from, clock.getAsLong()));
    }

    private static long overlap(Deque<Period> periods, long from, long to) {
        return periods.stream()
                .mapToLong(period -> Math.max(0, Math.min(to, period.to()) - Math.max(from, period.from())))
                .sum();
    }

    /** Returns how long the machine was overloaded between two times. */
    public synchronized Duration overloaded(Duration from, Duration to) {
        // When a paused machine continues, the caller may run before the measuring thread does.
        if (isMeasuring && 2 * (clock.getAsLong() - measuredAt) >= WINDOW_NANOS) {
            endRound();
        }
        return Duration.ofNanos(overlap(overloads, from.toNanos(), to.toNanos()));
    }

    /** Returns how long the machine has been overloaded since a time. */
    public Duration overloadedSince(Duration time) {
        return overloaded(time, Duration.ofNanos(Long.MAX_VALUE));
    }

    /** Returns a time limit that starts now. */
    public Deadline deadline(Duration limit) {
        Duration start = Duration.ofNanos(clock.getAsLong());
        return () -> {
            long elapsed = clock.getAsLong() - start.toNanos();
            long extension = Math.min(overloadedSince(start).toNanos(), MAX_EXTENSION * limit.toNanos());
            return Duration.ofNanos(Math.max(0, limit.toNanos() + extension - elapsed));
        };
    }

    @Override
    public void close() {
        isMeasuring = false;
    }
}
