package dev.jangada.master.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.protocol.v1.LogEntry;
import dev.jangada.protocol.v1.LoggedCommand;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Converts whole log entries to and from protobuf. Each entry names its {@link LogFormat}. A master that does not
 * support that format stops, because skipping the entry would make the replicas diverge.
 */
public final class LogEntryCodec {
    private LogEntryCodec() {}

    /** Encodes the commands of a batch. */
    public static List<LoggedCommand> batch(List<Command> commands) {
        return commands.stream().map(Codecs.COMMAND::encode).toList();
    }

    /** Encodes commands as one {@link #entry}. */
    public static LogEntry encode(int agreed, Origin origin, List<Command> commands) {
        return entry(agreed, origin, batch(commands));
    }

    /**
     * Returns the entry for a batch. It uses the agreed format, or the newer format that one of its commands switches
     * to.
     *
     * @param origin the proposer and the time
     */
    public static LogEntry entry(int agreed, Origin origin, List<LoggedCommand> commands) {
        int format = agreed;
        LogEntry.Builder entry = LogEntry.newBuilder()
                .setClusterId(origin.clusterId())
                .setLeaderTerm(origin.leaderTerm())
                .setLeaderTimeMillis(origin.leaderTimeMillis())
                .setProposer(origin.proposer())
                .setBatch(origin.batch());
        for (LoggedCommand command : commands) {
            entry.addCommands(command);
            if (command.hasRaiseFormat()) {
                format = Math.max(format, command.getRaiseFormat().getFormat());
            }
        }
        return entry.setFormat(format).build();
    }

    /**
     * Parses the envelope of an entry. Commands are decoded separately, so that a malformed one does not affect the
     * others.
     */
    public static LogEntry parse(ByteBuffer bytes) throws MalformedMessageException {
        try {
            return LogEntry.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            MalformedMessageException malformed =
                    new MalformedMessageException("the log entry is not a batch of commands: " + e.getMessage());
            malformed.initCause(e);
            throw malformed;
        }
    }

    /**
     * The origin of a log entry.
     *
     * @param clusterId the cluster that the entry is for
     * @param leaderTerm the proposer's term, which acts as a fencing token
     * @param leaderTimeMillis the log time
     * @param proposer the proposer's master id
     * @param batch the proposer's sequence number for this batch
     */
    public record Origin(String clusterId, long leaderTerm, long leaderTimeMillis, String proposer, long batch) {}
}
