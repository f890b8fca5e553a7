package dev.jangada.worker.artifact;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A job's jar is unavailable. A retry may succeed. The message is shown to the user. */
public final class ArtifactException extends IOException {

    /** Creates an exception with a user-facing message and a cause. */
    public ArtifactException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
