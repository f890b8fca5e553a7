package dev.jangada.master.replication;

/**
 * Thrown when this master is not the leader, or lost leadership before an outcome was known. A retry at the leader may
 * succeed.
 */
public final class NotLeadingException extends Exception {
    public NotLeadingException(String message) {
        super(message);
    }
}
