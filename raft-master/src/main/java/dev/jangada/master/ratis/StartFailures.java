package dev.jangada.master.ratis;

import dev.jangada.common.Causes;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.ratis.storage.SnapshotRefusedException;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.security.FileErrors;
import java.io.IOException;
import java.net.BindException;
import java.util.Optional;

/** Converts a Ratis startup failure to a message that says what went wrong and what to do. */
final class StartFailures {
    private StartFailures() {}

    static MasterStartException explain(RatisConfiguration configuration, Exception failure) {
        Optional<MasterStartException> own = Causes.find(failure, MasterStartException.class);
        if (own.isPresent()) {
            return own.get();
        }
        if (Causes.of(failure).anyMatch(StartFailures::isBindFailure)) {
            return new MasterStartException(
                    Reason.ADDRESS_UNAVAILABLE,
                    "master " + configuration.self().id() + " cannot listen on its raft address "
                            + configuration.self().raftAddress()
                            + ": another process uses it, or it is not an address of this "
                            + "machine; stop that process or choose another address",
                    failure);
        }
        Optional<SnapshotRefusedException> refused = Causes.find(failure, SnapshotRefusedException.class);
        if (refused.isPresent()) {
            return new MasterStartException(
                    refused.get().reason(), String.valueOf(refused.get().getMessage()), failure);
        }
        return DataDirectory.unusableLog(configuration, rootMessage(failure), failure);
    }

    /** Returns the message of the root cause, since Ratis wraps I/O errors. */
    static String rootMessage(Throwable failure) {
        Throwable root = Causes.root(failure);
        String message = root instanceof IOException io ? FileErrors.reason(io) : root.getMessage();
        return message == null ? "no reason was given" : message;
    }

    private static boolean isBindFailure(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return cause instanceof BindException
                || message.contains("Failed to bind")
                || message.contains("bind(..) failed");
    }
}
