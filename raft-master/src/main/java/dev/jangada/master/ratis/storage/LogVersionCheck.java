package dev.jangada.master.ratis.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.v1.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Refuses the log of a development version that used the number of format 1 for other commands. A master skips entries
 * that it cannot parse, so it would start without the jobs in them.
 */
final class LogVersionCheck {
    private static final long NONE = -1;

    private LogVersionCheck() {}

    /** Reads a log that has no snapshot, and is therefore short. A snapshot shows its version when it is loaded. */
    static void check(OfflineLog log, Path directory) throws IOException, MasterStartException {
        if (log.lastSnapshot().getIndex() >= 0) {
            return;
        }
        AtomicLong first = new AtomicLong(NONE);
        log.read(entry -> {
            if (entry.hasStateMachineLogEntry()
                    && hasForeignCommands(ByteString.copyFrom(
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()))) {
                first.compareAndSet(NONE, entry.getIndex());
            }
        });
        if (first.get() != NONE) {
            throw new MasterStartException(
                    Reason.OLDER_FORMAT,
                    "the log in " + directory + " was written by another version of Jangada (entry " + first
                            + " has commands in another layout): " + MasterStartException.NEW_CLUSTER);
        }
    }

    /** Returns whether the bytes have the envelope that a leader writes, around commands that cannot be parsed. */
    private static boolean hasForeignCommands(ByteString bytes) {
        try {
            var unused = LogEntry.parseFrom(bytes);
            return false;
        } catch (InvalidProtocolBufferException e) {
            return hasEnvelope(bytes);
        }
    }

    private static boolean hasEnvelope(ByteString bytes) {
        try {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(bytes);
            return fields.hasField(LogEntry.CLUSTER_ID_FIELD_NUMBER) && fields.hasField(LogEntry.PROPOSER_FIELD_NUMBER);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
