package dev.jangada.client.internal.rpc;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures the time in which this process ran. It waits in short slices, and a slice that ends late counts for little
 * more than its length. A pause, swapping or a lack of CPU time therefore uses up no timeout. Owned by one thread.
 */
final class RunningClock {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private final LongSupplier nanos;
    private final long startNanos;
    private long readNanos;
    private long runningNanos;

    /** A wait for an event. */
    @FunctionalInterface
    interface Wait {
        /** Waits for at most this time, and returns whether the event has happened. */
        boolean upTo(long nanos) throws InterruptedException;
    }

    RunningClock(LongSupplier nanos) {
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
        this.readNanos = startNanos;
    }

    /** Returns the running time since this clock was created. */
    Duration now() {
        long before = readNanos;
        readNanos = nanos.getAsLong();
        runningNanos += Math.min(readNanos - before, MAX_STEP_NANOS);
        return Duration.ofNanos(runningNanos);
    }

    /** Returns the time that was not counted. */
    Duration skipped() {
        return Duration.ofNanos(readNanos - startNanos - runningNanos);
    }

    /** Waits for at most {@code limit} of running time, and returns whether the event has happened. */
    boolean await(Duration limit, Wait wait) throws InterruptedException {
        long limitNanos = TimeUnit.NANOSECONDS.convert(limit);
        long start = now().toNanos();
        for (long left = limitNanos; left > 0; left = limitNanos - (now().toNanos() - start)) {
            if (wait.upTo(Math.min(left, SLICE_NANOS))) {
                return true;
            }
        }
        return wait.upTo(0);
    }
}
