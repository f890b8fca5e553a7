package dev.jangada.storage.s3.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;

/**
 * A failure that our code finds during a call of the SDK. Its message has the reason and the remedy. It travels as the
 * cause of an exception of the SDK, because the SDK replaces those by copies.
 */
final class ClientProblem extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isRetryable;

    private ClientProblem(String reason, boolean isRetryable, @Nullable Throwable cause) {
        super(reason, cause);
        this.isRetryable = isRetryable;
    }

    static SdkClientException permanent(String reason, @Nullable Throwable cause) {
        return SdkClientException.create(reason, new ClientProblem(reason, false, cause));
    }

    static SdkClientException temporary(String reason, Throwable cause) {
        return SdkClientException.create(reason, new ClientProblem(reason, true, cause));
    }

    /** Returns the problem that an exception of the SDK carries. */
    static Optional<ClientProblem> of(Throwable e) {
        return e.getCause() instanceof ClientProblem problem ? Optional.of(problem) : Optional.empty();
    }

    boolean isRetryable() {
        return isRetryable;
    }
}
