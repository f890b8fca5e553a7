package dev.jangada.master.leader;

/** Thrown when the leader has too many pending requests. A later retry may succeed. */
public final class OverloadedException extends Exception {
    public OverloadedException(String message) {
        super(message);
    }
}
