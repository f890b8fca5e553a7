package dev.jangada.master.ratis.storage;

import java.io.IOException;

/**
 * Thrown when a snapshot is corrupt, belongs to another cluster or needs a newer version. The message says what to do.
 */
public final class SnapshotDamagedException extends IOException {
    SnapshotDamagedException(String message) {
        super(message);
    }
}
