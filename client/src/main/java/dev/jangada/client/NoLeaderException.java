package dev.jangada.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown when no leader serves a call within the client's timeout. */
public final class NoLeaderException extends JangadaException {

    private final boolean isOutcomeUnknown;
    private final @Nullable String token;

    /**
     * Creates the exception for a call that has changed nothing.
     *
     * @param message a message for the user, including the response of each master
     */
    public NoLeaderException(String message) {
        super(message, null);
        this.isOutcomeUnknown = false;
        this.token = null;
    }

    /**
     * Creates the exception for a request whose outcome is unknown.
     *
     * @param cause the reason why the client gave up
     * @param advice tells the user how to find out the outcome
     * @param token the token of the submission, or null for another request
     */
    public NoLeaderException(JangadaException cause, String advice, @Nullable String token) {
        super(cause.getMessage() + ". " + advice, cause);
        this.isOutcomeUnknown = true;
        this.token = token;
    }

    /**
     * Tells whether the request may have taken effect, or a submitted job may still be running.
     *
     * @return false if the call has certainly changed nothing
     */
    public boolean isOutcomeUnknown() {
        return isOutcomeUnknown;
    }

    /**
     * Returns the {@linkplain Job#token(String) token} with which to repeat a submission whose outcome is unknown.
     *
     * @return the job's token, which the client has generated if the job had none; empty for other calls
     */
    public Optional<String> token() {
        return Optional.ofNullable(token);
    }

    @Override
    public boolean retryable() {
        return true;
    }
}
