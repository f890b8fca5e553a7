package dev.jangada.master.grpc.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.grpc.peer.PeerCalls;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.security.Security;
import dev.jangada.testsupport.Timeouts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MembershipChangesTest {
    private static final MasterAddress GONE = new MasterAddress("m2", "127.0.0.1:1", "127.0.0.1:1", "");
    private static final MasterAddress NEW = new MasterAddress("m4", "127.0.0.1:2", "127.0.0.1:2", "");

    private final FakeReplicatedCore core = new FakeReplicatedCore();
    private final FakeMasterGroup group = new FakeMasterGroup();
    private final PeerCalls peers = new PeerCalls(
            "test", core, request -> MasterInfo.newBuilder().setId("m1").build(), Security.NONE);
    private final MembershipChanges changes = new MembershipChanges(core, group, peers, () -> {});

    @AfterEach
    void close() {
        peers.close();
    }

    private static MembershipChanges.Progress of(CompletableFuture<MembershipChanges.Progress> progress)
            throws Exception {
        return progress.get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void masterThatIsNoMemberIsRemovedAlready() throws Exception {
        assertThat(of(changes.remove("m9")).done()).isTrue();
        assertThat(group.asked).isEmpty();
    }

    @Test
    void onlyMasterStays() {
        assertThatThrownBy(() -> of(changes.remove("m1"))).hasMessageContaining("m1 is the only master");
        assertThat(group.asked).isEmpty();
    }

    @Test
    void newMasterIsWaitedForUntilItAnswers() throws Exception {
        MembershipChanges.Progress progress = of(changes.add(NEW, ""));
        assertThat(progress.done()).isFalse();
        assertThat(progress.state()).contains("no master answers at 127.0.0.1:2 yet", "--join");
        assertThat(group.asked).isEmpty();
    }

    @Test
    void newMasterNeedsAnIdAndAddressesOfItsOwn() throws Exception {
        assertThat(of(changes.add(FakeReplicatedCore.SELF, "")).done()).isTrue();
        MasterAddress self = FakeReplicatedCore.SELF;
        assertThatThrownBy(() -> of(changes.add(new MasterAddress("m1", "127.0.0.1:9", "127.0.0.1:9", ""), "")))
                .isInstanceOf(ExecutionException.class)
                .hasMessageContaining("master m1 already exists");
        assertThatThrownBy(() -> of(changes.add(new MasterAddress("m4", self.raftAddress(), "127.0.0.1:9", ""), "")))
                .hasMessageContaining("master m1 already uses an address of m4");
    }

    /** The process at a member's address may be a successor with an empty disk, which is not a member. */
    @Test
    void listedMasterIsNoMemberUntilItAnswers() throws Exception {
        core.join(GONE);
        MembershipChanges.Progress progress = of(changes.add(GONE, ""));
        assertThat(progress.done()).isFalse();
        assertThat(progress.state()).contains("no master answers");
    }

    @Test
    void predecessorIsNotRemovedBeforeItsSuccessorAnswers() throws Exception {
        core.join(GONE);
        for (String id : List.of("m2", "m4")) {
            MasterAddress successor = new MasterAddress(id, GONE.raftAddress(), GONE.apiAddress(), "");
            assertThat(of(changes.add(successor, "m2")).state()).contains("no master answers");
        }
        assertThatThrownBy(() -> of(changes.add(NEW, "m9"))).hasMessageContaining("there is no master m9 to replace");
        assertThat(group.asked).isEmpty();
    }

    /** A client removes the old master once the new one is reported as a member. */
    @Test
    void memberCannotReplaceAnotherMember() {
        core.join(GONE);
        assertThatThrownBy(() -> of(changes.add(FakeReplicatedCore.SELF, "m2")))
                .hasMessageContaining("master m1 is a member already, so replacing m2 with it would leave 1 master");
        assertThatThrownBy(() -> of(changes.add(GONE, "m1"))).hasMessageContaining("master m2 is a member already");
        assertThat(group.asked).isEmpty();
    }

    @Test
    void repeatedRequestReportsProgressAndThenTheResultOnce() throws Exception {
        core.join(GONE);
        assertThat(of(changes.remove("m2")).done()).isFalse();
        assertThat(of(changes.remove("m2")).done()).isFalse();
        assertThat(group.asked).isEqualTo(List.of("remove m2"));
        group.change.completeExceptionally(new IllegalStateException("the disk is on fire"));
        assertThatThrownBy(() -> of(changes.remove("m2")))
                .hasMessageContaining("could not remove m2: the disk is on fire; it is safe to try again");
        group.change = new CompletableFuture<>();
        assertThat(of(changes.remove("m2")).done()).isFalse();
        group.change.complete(null);
        assertThat(of(changes.remove("m2")).done()).isTrue();
    }

    @Test
    void removalThatWouldLoseTheQuorumIsRefused() {
        core.join(GONE, new MasterAddress("m3", "127.0.0.1:3", "127.0.0.1:3", ""));
        // m3 responded a moment ago, but has died since.
        assertThatThrownBy(() -> of(changes.remove("m2")))
                .hasMessageContaining("of the 2 masters that would remain, only 1 respond");
        assertThat(group.asked).isEmpty();
    }
}
