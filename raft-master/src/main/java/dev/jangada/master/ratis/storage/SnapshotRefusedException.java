package dev.jangada.master.ratis.storage;

import dev.jangada.master.replication.MasterStartException.Reason;
import java.io.IOException;

/**
 * Thrown when a snapshot is corrupt, belongs to another cluster or was written by another version. The message says
 * what to do.
 */
public final class SnapshotRefusedException extends IOException {
    private final Reason reason;

    SnapshotRefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns whether the snapshot is intact, as far as this version can tell. */
    boolean isOfOtherVersion() {
        return reason != Reason.STORAGE_DAMAGED;
    }
}
