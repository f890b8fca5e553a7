package dev.jangada.master.ratis.storage;

import java.io.IOException;

/** Thrown if a backup cannot be used. The message names the file, the problem and the remedy. */
public final class BackupException extends IOException {
    private static final long serialVersionUID = 1;

    BackupException(String message) {
        super(message);
    }

    BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}
