package dev.jangada.master.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.protocol.v1.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Converts whole log entries. Each says in which {@link LogFormat} it is written: a master that does not know it stops
 * rather than skips, since replicas that apply different things would part for ever.
 */
public final class LogEntryCodec {
    private LogEntryCodec() {}

    /**
     * One batch as an entry, in the format that the masters have agreed on, or that a command of it raises that to.
     *
     * @param origin who proposes it, and when
     */
    public static LogEntry encode(int agreed, Origin origin, List<Command> commands) {
        int format = agreed;
        LogEntry.Builder entry = LogEntry.newBuilder()
                .setClusterId(origin.clusterId())
                .setLeaderTerm(origin.leaderTerm())
                .setLeaderTimeMillis(origin.leaderTimeMillis())
                .setProposer(origin.proposer())
                .setBatch(origin.batch());
        for (Command command : commands) {
            entry.addCommands(CommandCodec.encode(command));
            if (command instanceof Command.RaiseFormat raise) {
                format = Math.max(format, raise.format());
            }
        }
        return entry.setFormat(format).build();
    }

    /** Parses the envelope of an entry; its commands are decoded one by one, so that one bad one refuses itself only. */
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
     * Names the proposer of an entry.
     *
     * @param clusterId the cluster that it is meant for
     * @param leaderTerm the term in which the proposer leads: the fence
     * @param leaderTimeMillis the proposer's wall clock
     * @param proposer the proposer's master id
     * @param batch counts the proposer's batches
     */
    public record Origin(String clusterId, long leaderTerm, long leaderTimeMillis, String proposer, long batch) {}
}
