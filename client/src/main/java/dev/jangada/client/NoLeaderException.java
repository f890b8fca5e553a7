package dev.jangada.client;

/** Thrown when no leader can be reached within the timeout. The request may or may not have taken effect. */
public final class NoLeaderException extends JangadaException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message a message for the user, including the response of each master
     */
    public NoLeaderException(String message) {
        super(message, null);
    }

    @Override
    public boolean retryable() {
        return true;
    }
}
