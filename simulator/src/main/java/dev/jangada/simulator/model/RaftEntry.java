package dev.jangada.simulator.model;

import com.google.protobuf.ByteString;
import dev.jangada.core.command.Command;
import java.util.List;

/**
 * An immutable entry of the simulated Raft log.
 *
 * @param index the log index
 * @param term the term in which it was appended
 * @param batch the proposed commands, or {@link #LIBRARY} for a no-op entry
 */
public record RaftEntry(long index, long term, Batch batch) {
    /** The no-op entry that Raft appends at the start of each term. */
    public static final Batch LIBRARY = new Batch(ByteString.EMPTY, List.of(), 0, "");

    /**
     * A proposed batch of commands.
     *
     * @param bytes the encoded entry, which is all that replicas see
     * @param commands the decoded commands, for the checks
     * @param leaderTerm the term in which it was proposed
     * @param proposer the id of the proposing master
     */
    public record Batch(ByteString bytes, List<Command> commands, long leaderTerm, String proposer) {}

    public ByteString bytes() {
        return batch.bytes();
    }

    public boolean isOfLibrary() {
        return batch.bytes().isEmpty();
    }
}
