package dev.jangada.core.event;

/**
 * Something that happened to a job.
 *
 * @param timeMillis when, by the leader's clock
 * @param term the raft term in which it happened
 * @param index the log entry that made it happen
 * @param event it was
 */
public record HistoryEntry(long timeMillis, long term, long index, JobHistoryEvent event) {}
