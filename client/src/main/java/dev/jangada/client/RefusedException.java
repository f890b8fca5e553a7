package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/** Thrown when the masters refuse a request. */
public final class RefusedException extends JangadaException {

    /** The reason for a refusal. */
    public enum Reason {
        /** There is no such job. */
        UNKNOWN_JOB,
        /** There is no such worker. */
        UNKNOWN_WORKER,
        /** The idempotency token belongs to a different job, or to one whose result is stale. */
        TOKEN_CONFLICT,
        /** Another active job is writing to the same output. */
        OUTPUT_IN_USE,
        /** The masters do not have a jar or uploaded input of the job. */
        MISSING_ARTIFACT,
        /** The masters belong to a different cluster than the one that this client contacted earlier. */
        WRONG_CLUSTER,
        /** The request is not possible in the current state. */
        WRONG_STATE,
        /** The request is malformed. */
        INVALID,
        /** The request exceeds a fixed limit. */
        LIMIT,
        /** A master's disk has no room for an upload. */
        NO_SPACE,
        /** The masters have lost changes that they acknowledged to this client. */
        DATA_LOSS,
        /** The master is temporarily at capacity, or no worker is available to answer. */
        OVERLOADED,
        /** The certificate is missing, untrusted, expired or revoked, or its role does not permit the request. */
        NOT_ALLOWED,
        /** The master had an internal error. */
        INTERNAL
    }

    private final Reason reason;

    /**
     * Creates the exception.
     *
     * @param reason the reason for the refusal
     * @param message a message for the user
     * @param cause the underlying error, or null
     */
    public RefusedException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /**
     * Returns the reason for the refusal.
     *
     * @return the reason
     */
    public Reason reason() {
        return reason;
    }

    @Override
    public boolean retryable() {
        return reason == Reason.OVERLOADED || reason == Reason.MISSING_ARTIFACT;
    }
}
