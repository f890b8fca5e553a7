package dev.jangada.embedded;

import dev.jangada.client.JangadaException;
import org.jspecify.annotations.Nullable;

/** Thrown when an embedded cluster cannot start on this machine. The message says what to change. */
public final class EmbeddedStartException extends JangadaException {
    EmbeddedStartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
