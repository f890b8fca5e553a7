package dev.jangada.core;

/**
 * Signals an impossible state, caused by a bug or by a corrupt log or snapshot. A retry cannot help. The replica must
 * stop so that the cause can be investigated.
 */
public final class InvariantViolation extends RuntimeException {
    public InvariantViolation(String message) {
        super(message);
    }
}
