package dev.jangada.core;

/**
 * Holds the position and time of a command in the replicated log, and the format that it is read by. It is all that the core
 * knows of time.
 *
 * @param term the raft term of the log entry
 * @param index the index of the log entry
 * @param timeMillis the proposing leader's wall clock, in ms since the Unix epoch; the core clamps it to be monotonic
 * @param format the {@link LogFormat} that decisions and events follow; the core clamps it to be monotonic, too
 */
public record EntryPosition(long term, long index, long timeMillis, int format) {
    /** In the latest format. */
    public EntryPosition(long term, long index, long timeMillis) {
        this(term, index, timeMillis, LogFormat.LATEST);
    }
}
