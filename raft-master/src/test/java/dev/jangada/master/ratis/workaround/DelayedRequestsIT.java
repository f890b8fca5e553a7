package dev.jangada.master.ratis.workaround;

import static dev.jangada.master.ratis.workaround.LoneReplica.entry;
import static dev.jangada.master.ratis.workaround.LoneReplica.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.config.RaftTuning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends a real replica the requests of other masters in the orders that delays can cause. */
class DelayedRequestsIT {
    private LoneReplica replica;

    /** The long election timeout keeps a candidate waiting for its pre-votes. */
    @BeforeEach
    void startWithOneCommittedEntry(@TempDir Path base) throws Exception {
        replica = new LoneReplica(base, RaftTuning.cluster().scaled(3));
        replica.append(replica.from("m1", 1, 0).addEntries(replica.members(1, 0, "m1", "m2", "m3")));
    }

    @AfterEach
    void stop() throws IOException {
        replica.close();
    }

    /** Returns a request that continues the log after its first entry. */
    private AppendEntriesRequestProto.Builder second(String leader, long term) {
        return replica.from(leader, term, 0).setPreviousLog(position(1, 0)).addEntries(entry(term, 1));
    }

    private AppendEntriesRequestProto.Builder removalOfM2() {
        return replica.from("m1", 1, 0).setPreviousLog(position(1, 1)).addEntries(replica.members(1, 2, "m1", "m3"));
    }

    private void awaitRole(Function<DivisionInfo, Boolean> role) {
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> role.apply(replica.division().getInfo()));
    }

    /** The append turns the candidate into a follower, and then waits for its election thread. */
    @Test
    void candidateDoesNotBothConfirmAnEntryAndVoteForALogWithoutIt() {
        awaitRole(DivisionInfo::isCandidate);
        CompletableFuture<AppendEntriesReplyProto> append = replica.send(second("m1", 1));
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> append.isDone() || replica.division().getInfo().isFollower());

        RequestVoteReplyProto vote = replica.askForVote("m2", 2, position(1, 0)).join();

        assertThat(append.join().getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(vote.getServerReply().getSuccess()).isFalse();
    }

    @Test
    void appendOfAnEarlierLeaderDoesNotOverwriteThatOfALaterOne() {
        awaitRole(DivisionInfo::isCandidate);
        CompletableFuture<AppendEntriesReplyProto> earlier = replica.send(second("m1", 2));
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> replica.division().getInfo().getCurrentTerm() == 2);

        replica.append(second("m2", 3));
        earlier.join();

        assertThat(replica.division().getRaftLog().getLastEntryTermIndex()).isEqualTo(TermIndex.valueOf(3, 1));
    }

    @Test
    void repeatedAppendKeepsALaterChangeOfMembers() {
        replica.append(second("m1", 1));
        replica.append(removalOfM2());

        replica.send(second("m1", 1)).join();

        assertThat(replica.division().getRaftConf().getCurrentPeers()).hasSize(2);
    }

    @Test
    void snapshotThatIsNotInstalledKeepsALaterChangeOfMembers() {
        replica.append(second("m1", 1));
        replica.append(removalOfM2());
        InstallSnapshotRequestProto.Builder late = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(replica.header("m1"))
                .setLeaderTerm(1)
                .setLastRaftConfigurationLogEntryProto(replica.members(1, 0, "m1", "m2", "m3"))
                .setSnapshotChunk(SnapshotChunkProto.newBuilder().setTermIndex(position(1, 0)));

        assertThat(replica.send(late).join().getResult()).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        assertThat(replica.division().getRaftConf().getCurrentPeers()).hasSize(2);

        replica.append(replica.from("m1", 2, 0));
        late.getSnapshotChunkBuilder().setTermIndex(position(1, 9));
        assertThat(replica.send(late).join().getResult()).isEqualTo(InstallSnapshotResult.NOT_LEADER);
        assertThat(replica.division().getRaftConf().getCurrentPeers()).hasSize(2);
    }

    @Test
    void leaderThatContradictsACommittedEntryEndsTheMaster() {
        replica.append(second("m1", 1).setLeaderCommit(1));
        // A deposed leader may have any entry there.
        replica.append(replica.from("m1", 3, 1));
        assertThat(replica.send(second("m2", 2)).join().getResult()).isEqualTo(AppendResult.NOT_LEADER);
        assertThat(replica.group.fatal.ends()).isEmpty();

        var unanswered = replica.send(replica.from("m2", 4, 0).setPreviousLog(position(4, 1)));

        await().untilAsserted(() -> assertThat(replica.group.fatal.ends())
                .singleElement()
                .asString()
                .startsWith("70 master m3 has committed log entry 1")
                .contains("jangada masters replace"));
        assertThat(unanswered).isNotDone();
    }
}
