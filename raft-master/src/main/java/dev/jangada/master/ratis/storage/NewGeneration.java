package dev.jangada.master.ratis.storage;

import dev.jangada.core.Generations;
import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Starts a generation of a cluster with one member, for a {@link QuorumRecovery} or for the restore of a
 * {@link Backup}.
 */
final class NewGeneration {
    private NewGeneration() {}

    /**
     * Returns the generation that follows {@code last}. It returns only after the second that it has used has ended, so
     * that no later recovery gets the same one.
     */
    static long after(long last) {
        long second = Instant.now().getEpochSecond();
        while (Instant.now().getEpochSecond() == second) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return Generations.after(last, second);
    }

    /** Writes the term and the members of a group whose log ends at {@code last}, in the files of Ratis. */
    static void writeMetadata(Path group, long generation, TermIndex last, RaftPeerProto member) throws IOException {
        Path current = group.resolve("current");
        LogEntryProto alone = LogEntryProto.newBuilder()
                .setTerm(last.getTerm())
                .setIndex(last.getIndex() + 1)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(member))
                .build();
        DurableFiles.replace(current.resolve("raft-meta.conf"), alone.toByteArray());
        String meta = "term=" + Generations.termBefore(generation) + "\nvotedFor=\n";
        DurableFiles.replace(current.resolve("raft-meta"), meta.getBytes(StandardCharsets.ISO_8859_1));
    }
}
