package dev.jangada.master.ratis;

import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.ratis.storage.SnapshotDamagedException;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.security.FileErrors;
import java.io.IOException;
import java.net.BindException;
import org.jspecify.annotations.Nullable;

/** Converts a Ratis startup failure to a message that says what went wrong and what to do. */
final class StartFailures {
    private StartFailures() {}

    static MasterStartException explain(RatisConfiguration configuration, Exception failure) {
        MasterStartException own = find(failure, MasterStartException.class);
        if (own != null) {
            return own;
        }
        if (find(failure, BindException.class) != null || bindFailed(failure)) {
            return new MasterStartException(
                    Reason.ADDRESS_UNAVAILABLE,
                    "master " + configuration.self().id() + " cannot listen on its raft address "
                            + configuration.self().raftAddress()
                            + ": another process uses it, or it is not an address of this "
                            + "machine; stop that process or choose another address",
                    failure);
        }
        SnapshotDamagedException damaged = find(failure, SnapshotDamagedException.class);
        if (damaged != null) {
            return new MasterStartException(Reason.STORAGE_DAMAGED, String.valueOf(damaged.getMessage()), failure);
        }
        return DataDirectory.unusableLog(configuration, rootMessage(failure), failure);
    }

    private static boolean bindFailed(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && (message.contains("Failed to bind") || message.contains("bind(..) failed"))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the message of the root cause, since Ratis wraps I/O errors. */
    static String rootMessage(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            root = cause;
        }
        String message = root instanceof IOException io ? FileErrors.reason(io) : root.getMessage();
        return message == null ? "no reason was given" : message;
    }

    private static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }
}
