package dev.jangada.chaos.run;

/** Thrown if the cluster of a chaos run does not start. No check has run, so the run shows nothing. */
public final class NotStartedException extends Exception {
    private static final long serialVersionUID = 1;

    NotStartedException(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
