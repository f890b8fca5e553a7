package dev.jangada.master.replication;

import java.util.function.LongSupplier;

/**
 * The clock for log timestamps and scheduling. It normally equals the wall clock. Thread-safe.
 *
 * <p>The time in the replicated state never goes backwards. If the leader's wall clock is behind it, because the clock
 * jumped or the previous leader's clock was ahead, all backoffs and timeouts would freeze until the wall clock caught
 * up. This clock therefore never falls behind the state and never stops. While it is ahead of the wall clock, it runs
 * 10% slower.
 */
public final class LogClock {
    private static final long TENTHS = 10;
    private static final long TENTHS_WHILE_AHEAD = 9;

    private final LongSupplier wallMillis;
    private final LongSupplier monotonicMillis;
    private long lastTenths;
    private long lastMonotonic;

    /**
     * Creates a clock.
     *
     * @param wallMillis milliseconds since the Unix epoch
     * @param monotonicMillis a monotonic time in milliseconds
     */
    public LogClock(LongSupplier wallMillis, LongSupplier monotonicMillis) {
        this.wallMillis = wallMillis;
        this.monotonicMillis = monotonicMillis;
        this.lastMonotonic = monotonicMillis.getAsLong();
    }

    /** Returns the current time in milliseconds since the Unix epoch, given the time of the state. */
    public synchronized long millis(long stateMillis) {
        long monotonic = monotonicMillis.getAsLong();
        long goneTenths = (monotonic - lastMonotonic) * TENTHS_WHILE_AHEAD;
        long atLeast = Math.max(wallMillis.getAsLong(), stateMillis) * TENTHS;
        lastTenths = Math.max(lastTenths + goneTenths, atLeast);
        lastMonotonic = monotonic;
        return lastTenths / TENTHS;
    }
}
