package dev.jangada.master.replication;

import dev.jangada.core.policy.Timekeeper;
import java.util.function.LongSupplier;

/**
 * The clock for log time, which measures deadlines, holds, retention and backoffs. It continues from the time of the
 * state, and advances only by the monotonic clock. Thread-safe.
 *
 * <p>If it followed the wall clock:
 *
 * <ol>
 *   <li>A master whose clock is two days ahead leads for a few seconds.
 *   <li>Every deadline and every hold has passed, so jobs fail and their stored work is deleted.
 * </ol>
 *
 * <p>In doubt, it counts too little, which keeps work longer. It does not count the time in which no master runs. Every
 * master must read it at least every few seconds.
 */
public final class LogClock {

    /** A longer gap between two readings means that the process or its machine was suspended. */
    static final long MAX_STEP_MILLIS = 10_000;

    /** A working leader records the time sooner. Without one, nobody could finish or resume a job. */
    static final long MAX_LEAD_MILLIS = 2 * Timekeeper.INTERVAL_MILLIS;

    private final LongSupplier monotonicMillis;
    private long nowMillis;
    private long lastMonotonic;
    private long lastStateMillis;

    /**
     * Creates a clock.
     *
     * @param dateMillis the time at which a new cluster starts, in milliseconds since the Unix epoch
     * @param monotonicMillis a monotonic time in milliseconds
     */
    public LogClock(long dateMillis, LongSupplier monotonicMillis) {
        this.monotonicMillis = monotonicMillis;
        this.nowMillis = Math.max(1, dateMillis);
        this.lastMonotonic = monotonicMillis.getAsLong();
    }

    /** Returns the current log time, given the time of the state, which is 0 in a new cluster. */
    public synchronized long millis(long stateMillis) {
        long monotonic = monotonicMillis.getAsLong();
        nowMillis += Math.max(0, Math.min(monotonic - lastMonotonic, MAX_STEP_MILLIS));
        lastMonotonic = monotonic;
        if (stateMillis > 0) {
            nowMillis = lastStateMillis == 0 ? stateMillis : Math.max(nowMillis, stateMillis);
            lastStateMillis = Math.max(lastStateMillis, stateMillis);
            nowMillis = Math.min(nowMillis, lastStateMillis + MAX_LEAD_MILLIS);
        }
        return nowMillis;
    }

    /**
     * Advances the clock of a follower, and sets it to each new time of the state. Otherwise a monotonic clock that is
     * slightly fast would build up a lead, and the time would jump when its master is elected.
     */
    public synchronized void follow(long stateMillis) {
        boolean isNew = stateMillis > lastStateMillis;
        long counted = millis(stateMillis);
        nowMillis = isNew ? stateMillis : counted;
    }

    /** Returns the system's monotonic time in milliseconds. */
    public static long monotonicMillis() {
        return System.nanoTime() / 1_000_000;
    }
}
