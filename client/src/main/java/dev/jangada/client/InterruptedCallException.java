package dev.jangada.client;

/**
 * Thrown when the calling thread is interrupted while it waits for the cluster. The thread's interrupt status is set.
 */
public final class InterruptedCallException extends JangadaException {

    /**
     * Creates the exception.
     *
     * @param awaited a description of what the thread was waiting for
     */
    public InterruptedCallException(String awaited) {
        super("interrupted while waiting for " + awaited, null);
    }

    @Override
    public boolean retryable() {
        return true;
    }
}
