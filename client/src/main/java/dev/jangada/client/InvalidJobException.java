package dev.jangada.client;

import org.jspecify.annotations.Nullable;

/** Thrown when the client finds that a job cannot run as described. Nothing has been submitted. */
public final class InvalidJobException extends JangadaException {

    /** The part of the job that is invalid. */
    public enum Fault {
        /** The {@link Job} is incomplete or names something that does not exist, such as a missing jar. */
        REQUEST,
        /** The job's classes cannot be loaded, or its definition is invalid. */
        DEFINITION
    }

    private final Fault fault;

    /**
     * Creates the exception.
     *
     * @param fault the part of the job that is invalid
     * @param message a message for the user
     * @param cause the underlying error, or null
     */
    public InvalidJobException(Fault fault, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.fault = fault;
    }

    /**
     * Tells whether the request or the job's code is at fault.
     *
     * @return the part of the job that is invalid
     */
    public Fault fault() {
        return fault;
    }
}
