package dev.jangada.master.ratis.workaround;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** Gives the interceptors this master's replica, which does not exist yet when the port is created. Thread-safe. */
final class LocalReplica {
    private volatile RaftServer.@Nullable Division division;

    void set(RaftServer.Division started) {
        division = started;
    }

    /** Returns the replica if it is running. */
    Optional<RaftServer.Division> running() {
        return Optional.ofNullable(division).filter(replica -> replica.getInfo().isAlive());
    }

    /** Returns the replica if it is running and the request is for its group. Ratis refuses any other request. */
    Optional<RaftServer.Division> recipientOf(RaftRpcRequestProto request) {
        return running()
                .filter(replica -> replica.getMemberId()
                        .getGroupId()
                        .toByteString()
                        .equals(request.getRaftGroupId().getId()));
    }

    /** Like {@link #recipientOf}, but also empty if the sender's term has ended. */
    Optional<RaftServer.Division> followerOf(AppendEntriesRequestProto append) {
        return recipientOf(append.getServerRequest())
                .filter(replica -> append.getLeaderTerm() >= replica.getInfo().getCurrentTerm());
    }

    /** Returns whether the log has an entry. The entry may not be on the disk yet. */
    static boolean has(RaftLog log, TermIndex entry) {
        return entry.equals(log.getTermIndex(entry.getIndex()));
    }

    /** Returns whether the log has an entry of another term at the same index. */
    static boolean conflicts(RaftLog log, TermIndex entry) {
        TermIndex own = log.getTermIndex(entry.getIndex());
        return own != null && !own.equals(entry);
    }

    /** Returns the position of the last entry of a request that has entries. */
    static TermIndex lastEntry(AppendEntriesRequestProto append) {
        return TermIndex.valueOf(append.getEntries(append.getEntriesCount() - 1));
    }
}
