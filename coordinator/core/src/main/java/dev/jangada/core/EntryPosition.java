package dev.jangada.core;

/**
 * The position, timestamp and format of a log entry. The timestamp is the core's only source of time.
 *
 * @param term the Raft term of the entry
 * @param index the log index of the entry
 * @param timeMillis the log time in milliseconds. It starts at the date of the cluster's first entry, and then counts
 *     only the time that elapses while the cluster runs. The core never lets it decrease
 * @param format the {@link LogFormat} that applies to the entry; the core never lets it decrease
 */
public record EntryPosition(long term, long index, long timeMillis, int format) {}
