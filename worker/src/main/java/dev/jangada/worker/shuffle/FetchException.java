package dev.jangada.worker.shuffle;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** A segment cannot be fetched from the worker that holds it. The message gives the reason. */
public final class FetchException extends IOException {

    private final boolean isGone;

    private FetchException(String message, @Nullable Throwable cause, boolean isGone) {
        super(message, cause);
        this.isGone = isGone;
    }

    /** Returns a permanent failure: the segment is missing, or the request was refused. */
    public static FetchException gone(String message, @Nullable Throwable cause) {
        return new FetchException(message, cause, true);
    }

    /** Returns a permanent failure for a missing file. */
    public static FetchException missing(NoSuchFileException cause) {
        return gone("there is no file " + cause.getFile(), cause);
    }

    /** Returns a transport failure, after which a retry may succeed. */
    public static FetchException broken(String message, @Nullable Throwable cause) {
        return new FetchException(message, cause, false);
    }

    /** Returns whether the failure is permanent. */
    public boolean isGone() {
        return isGone;
    }
}
