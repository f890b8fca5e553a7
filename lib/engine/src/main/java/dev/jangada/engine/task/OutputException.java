package dev.jangada.engine.task;

/** The job's output cannot be written in the form that the job asks for. */
public final class OutputException extends TaskException {

    private static final long serialVersionUID = 1L;

    /** With a sentence that shows what cannot be written. */
    public OutputException(String message) {
        super(message, null);
    }

    @Override
    public boolean retryable() {
        return false;
    }
}
