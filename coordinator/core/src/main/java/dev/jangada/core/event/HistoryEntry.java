package dev.jangada.core.event;

/**
 * An entry in a job's history.
 *
 * @param timeMillis the time on the leader's clock
 * @param term the Raft term
 * @param index the index of the log entry that caused the event
 * @param event the event
 */
public record HistoryEntry(long timeMillis, long term, long index, JobHistoryEvent event) {}
