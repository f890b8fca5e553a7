package dev.jangada.master.replication;

import java.util.function.LongSupplier;

/**
 * The clock for log timestamps and scheduling. It normally equals the wall clock. Thread-safe.
 *
 * <p>The time in the replicated state never goes backwards, so the wall clock alone could stop all timers:
 *
 * <ol>
 *   <li>The leader's wall clock jumps back by an hour, or the previous leader's clock was an hour ahead.
 *   <li>The state keeps its later time, whatever the new entries say.
 *   <li>A task fails, and its backoff of 100 ms ends an hour later.
 * </ol>
 *
 * <p>This clock therefore never falls behind the state and never stops. While it is ahead of the wall clock, it runs
 * 10% slower, so timeouts are at most about a tenth too long. At full speed, it would stay ahead forever.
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
