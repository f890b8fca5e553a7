package dev.jangada.simulator.check;

/** Thrown when a {@link SimCheck} fails. */
public final class Violation extends RuntimeException {
    private final SimCheck check;

    public Violation(SimCheck check, String message) {
        super(check + ": " + message);
        this.check = check;
    }

    public Violation(SimCheck check, String message, Throwable cause) {
        super(check + ": " + message, cause);
        this.check = check;
    }

    /** Returns the check that failed. */
    public SimCheck check() {
        return check;
    }
}
