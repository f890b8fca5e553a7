package dev.jangada.core.command;

/**
 * Holds what a worker has measured of a successful attempt, for operators. No decision depends on it.
 *
 * @param runMillis how long it held a slot; 0 if that is not known
 * @param hotKey the key with most values in a reduce, as text; empty if none stood out
 * @param hotKeyValues how many values that key had
 */
public record AttemptStatistics(long runMillis, String hotKey, long hotKeyValues) {
    /** Of an attempt that has not succeeded, or did before log format 7. */
    public static final AttemptStatistics NONE = new AttemptStatistics(0, "", 0);
}
