package dev.jangada.master.ratis.workaround;

import dev.jangada.master.replication.StallTimer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/**
 * Detects a leader whose entries do not commit, although it hears from its followers. Ratis 3.3.0 sends each entry only
 * once, which can stop the cluster permanently:
 *
 * <ol>
 *   <li>m3 is down. m1 is elected and sends its first entry to m2.
 *   <li>m2 stores the entry, but the connection breaks before its answer arrives.
 *   <li>Heartbeats succeed again, so there is no election. Their answers carry no match index.
 *   <li>Only a later entry would reveal what m2 has, and a leader that is not ready writes none.
 * </ol>
 *
 * <p>Such a leader must step down, and the next one writes a new first entry. Adding a match index to heartbeat answers
 * would also work, but a wrong index loses data, whereas a needless election loses a second. Owned by one thread.
 */
public final class CommitStall {
    /** Ratis does not show the progress of a snapshot, so a follower that receives one gets this many timeouts. */
    private static final int TIMEOUTS_FOR_SNAPSHOT = 30;

    private final RaftServer.Division division;
    private final StallTimer progress;

    public CommitStall(RaftServer.Division division, long nowNanos) {
        this.division = division;
        this.progress = new StallTimer(nowNanos);
    }

    /**
     * Returns true if this master leads, and no entry has been replicated or applied for {@code timeout} although one
     * is waiting. It is never true in a group of one, where no answer can be lost and nobody could take over.
     */
    public boolean isStalled(RoleInfoProto role, Duration timeout, long nowNanos) {
        DivisionInfo info = division.getInfo();
        long[] matched = Objects.requireNonNullElse(info.getFollowerMatchIndices(), new long[0]);
        long applied = info.getLastAppliedIndex();
        boolean isWaiting = matched.length > 0
                && division.getRaftConf().getAllPeers().size() > 1
                && applied < division.getRaftLog().getNextIndex() - 1;
        return progress.isStalled(
                info.getCurrentTerm() + applied + Arrays.stream(matched).sum(),
                isWaiting,
                isSendingSnapshot(role, timeout) ? timeout.multipliedBy(TIMEOUTS_FOR_SNAPSHOT) : timeout,
                nowNanos);
    }

    private boolean isSendingSnapshot(RoleInfoProto role, Duration timeout) {
        long[] next = Objects.requireNonNullElse(division.getInfo().getFollowerNextIndices(), new long[0]);
        List<ServerRpcProto> followers = role.getLeaderInfo().getFollowerInfoList(); // in the same order
        long first = division.getRaftLog().getStartIndex();
        return IntStream.range(0, Math.min(next.length, followers.size()))
                .anyMatch(i -> next[i] < first && followers.get(i).getLastRpcElapsedTimeMs() < timeout.toMillis());
    }
}
