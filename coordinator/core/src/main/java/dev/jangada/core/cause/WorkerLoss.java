package dev.jangada.core.cause;

/**
 * Why a worker was suspected or fenced.
 *
 * @param silentMillis how long the leader had not heard from it; 0 unless it was SILENT or DISCONNECTED
 */
public record WorkerLoss(Kind kind, long silentMillis) {

    /** The kinds of loss. */
    public enum Kind {
        /** Its lease expired while its connection was open. */
        SILENT,
        /** Its connection broke, and it did not reconnect in time. */
        DISCONNECTED,
        /** It did not connect to a new leader. */
        MISSED_NEW_LEADER,
        /** A new process registered under its id, with the outputs of its epoch. */
        RESTARTED,
        /** A new process registered under its id, without the outputs of its epoch. */
        REPLACED,
        /** It registered again after the masters were recovered from a loss of data. */
        MASTERS_RECOVERED,
        /** It was suspected, and a new worker needed its place in a full table. */
        EVICTED
    }

    /** Returns a loss that involves no silence. */
    public static WorkerLoss of(Kind kind) {
        return new WorkerLoss(kind, 0);
    }

    /** Returns the loss of a worker whose lease has expired. */
    public static WorkerLoss silentFor(long millis) {
        return new WorkerLoss(Kind.SILENT, millis);
    }

    /** Returns whether a new process of the worker caused the loss. */
    public boolean isNewProcess() {
        return kind == Kind.RESTARTED || kind == Kind.REPLACED;
    }
}
