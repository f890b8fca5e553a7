package dev.jangada.master.ratis;

import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Reports this replica's current view of the Raft group. Thread-safe. */
final class GroupView {
    private final MasterAddress self;
    private final RaftServer.Division division;
    private final LeadershipTracker tracker;
    private final LeaderContactTracker leaderContact;
    private final AppliedCore core;
    private final MasterCapabilities capabilities;
    private final CatchUp catchUp = new CatchUp();

    GroupView(
            MasterAddress self,
            RaftServer.Division division,
            LeadershipTracker tracker,
            LeaderContactTracker leaderContact,
            AppliedCore core,
            MasterCapabilities capabilities) {
        this.self = self;
        this.division = division;
        this.tracker = tracker;
        this.leaderContact = leaderContact;
        this.core = core;
        this.capabilities = capabilities;
    }

    Leadership leadership(boolean isOpen) {
        DivisionInfo info = division.getInfo();
        List<MasterAddress> masters = masters();
        RaftPeerId leaderId = info.getLeaderId();
        Optional<MasterAddress> leader = leaderId == null
                ? Optional.empty()
                : masters.stream()
                        .filter(master -> master.id().equals(RaftPeers.master(leaderId)))
                        .findFirst();
        long term = info.getCurrentTerm();
        return new Leadership(
                self.id(),
                switch (info.getCurrentRole()) {
                    case LEADER -> Leadership.Role.LEADER;
                    case CANDIDATE -> Leadership.Role.CANDIDATE;
                    case FOLLOWER, LISTENER, UNRECOGNIZED -> Leadership.Role.FOLLOWER;
                },
                term,
                leader,
                leaderContact.silentMillis(System.nanoTime()),
                info.isLeader() && term == tracker.readyTerm(),
                core.appliedIndex(),
                division.getRaftLog().getLastCommittedIndex(),
                info.isLeader()
                        ? term == tracker.readyTerm()
                        : catchUp.isDone(commitIndexOf(leaderId), core.appliedIndex()),
                isOpen && info.isAlive(),
                masters);
    }

    /** A follower learns the leader's commit index from the first append that fits its log. */
    private OptionalLong commitIndexOf(@Nullable RaftPeerId leader) {
        return division.getCommitInfos().stream()
                .filter(info -> RaftPeerId.valueOf(info.getServer().getId()).equals(leader))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .findFirst();
    }

    /** Returns no masters unless this one is among them. A master that is catching up knows only former members. */
    private List<MasterAddress> masters() {
        RaftConfiguration group = division.getRaftConf();
        if (group.getPeer(division.getId()) == null) {
            return List.of();
        }
        return group.getCurrentPeers().stream()
                .map(this::masterOf)
                .sorted((a, b) -> a.id().compareTo(b.id()))
                .toList();
    }

    /** Prefers this master's current addresses to the ones recorded when it was added to the group. */
    private MasterAddress masterOf(RaftPeer peer) {
        return peer.getId().equals(division.getId()) ? self : RaftPeers.master(peer);
    }

    FormatUpgrade.SupportedFormats formats() {
        return capabilities.of(division.getRaftConf(), division.getId(), System.nanoTime());
    }

    List<Long> heaps() {
        return capabilities.heaps(division.getRaftConf(), division.getId());
    }
}
