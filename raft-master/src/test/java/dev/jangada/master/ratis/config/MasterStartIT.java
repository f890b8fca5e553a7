package dev.jangada.master.ratis.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.core.LogFormat;
import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.storage.RatisRecoveryIT;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.security.Security;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the startup checks of a master and their messages. */
class MasterStartIT {
    @TempDir
    Path base;

    private static Reason refusal(RatisConfiguration configuration) {
        MasterStartException refused = catchThrowableOfType(
                MasterStartException.class,
                () -> RatisNode.start(configuration, (self, addresses) -> List.of())
                        .close());
        assertThat(refused).isNotNull();
        assertThat(refused.getMessage()).matches("(?s).{40,500}").doesNotContain("Exception");
        return refused.reason();
    }

    private TestGroup withData() throws Exception {
        TestGroup group = TestGroup.started(base, 1, RaftTuning.single().withSnapshots(10, 0, 8 << 10));
        group.registerMany("w", 30);
        group.close();
        return group;
    }

    @Test
    void emptyDirectoryRequiresBootstrapOrJoin() {
        TestGroup group = new TestGroup(base, 1, RaftTuning.single());
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.NOT_INITIALIZED);
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.NOT_INITIALIZED);
    }

    @Test
    @Tag("scenario:master-foreign-disk")
    void directoryOfAnotherClusterIsRefused() throws Exception {
        TestGroup group = withData();
        RatisConfiguration own = group.configuration("m1", StartMode.BOOTSTRAP);
        assertThat(refusal(with(own, "other", own.self()))).isEqualTo(Reason.WRONG_CLUSTER);
    }

    @Test
    void directoryOfAnotherMasterIsRefused() throws Exception {
        TestGroup group = withData();
        RatisConfiguration own = group.configuration("m1", StartMode.RESTART);
        MasterAddress other = new MasterAddress("m9", own.self().raftAddress(), "", "");
        assertThat(refusal(with(own, group.clusterId, other))).isEqualTo(Reason.WRONG_MASTER);
    }

    private static RatisConfiguration with(RatisConfiguration own, @Nullable String cluster, MasterAddress self) {
        return new RatisConfiguration(
                cluster,
                self,
                List.of(self),
                own.directory(),
                own.mode(),
                null,
                own.tuning(),
                own.fatal(),
                LogFormat.latest(),
                Security.NONE,
                new RefusalCounter());
    }

    @Test
    void directoryInUseIsRefused() throws Exception {
        try (TestGroup group = TestGroup.started(base, 1, RaftTuning.single())) {
            assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.DIRECTORY_IN_USE);
            group.register("still works");
        }
    }

    @Test
    @Tag("scenario:master-empty-disk")
    void masterThatHasLostItsLogIsRefused() throws Exception {
        TestGroup group = withData();
        lose(group.directory("m1").resolve("raft"));
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.STORAGE_MISSING);
        assertThat(refusal(group.configuration("m1", StartMode.BOOTSTRAP))).isEqualTo(Reason.STORAGE_MISSING);
    }

    @Test
    void logWithoutIdentityIsRefused() throws Exception {
        TestGroup group = withData();
        Files.delete(group.directory("m1").resolve("identity"));
        assertThat(refusal(group.configuration("m1", StartMode.BOOTSTRAP))).isEqualTo(Reason.IDENTITY_MISSING);
    }

    @Test
    void damagedIdentityIsRefused() throws Exception {
        TestGroup group = withData();
        Path identity = group.directory("m1").resolve("identity");
        Files.writeString(identity, "format: 2\nnonsense\n");
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.STORAGE_DAMAGED);
        Files.writeString(identity, "format: 1\n");
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.OLDER_FORMAT);
        Files.writeString(identity, "format: 3\n");
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.NEWER_FORMAT);
    }

    @Test
    @Tag("scenario:storage-bit-flip-snapshot")
    void damagedSnapshotIsRefused() throws Exception {
        TestGroup group = withData();
        Path snapshot = RatisRecoveryIT.newestSnapshot(group.directory("m1"));
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.STORAGE_DAMAGED);
    }

    @Test
    void missingSnapshotIsRefusedWhenTheLogBeforeItIsGone() throws Exception {
        TestGroup group = TestGroup.started(base, 1, RaftTuning.single().withSnapshots(10, 0, 8 << 10));
        Path log = group.leader()
                .division()
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath();
        for (int round = 0; new OfflineLog(log.resolveSibling("")).firstIndex() == 0; round++) {
            group.registerMany("w" + round + "-", 30);
        }
        group.close();
        Path snapshot = RatisRecoveryIT.newestSnapshot(group.directory("m1"));
        lose(snapshot.getParent());
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.STORAGE_DAMAGED);
    }

    /** Flips a bit in a middle entry and in the last entry. */
    @ParameterizedTest
    @ValueSource(doubles = {0.5, 1})
    @Tag("scenario:storage-bit-flip-log-middle")
    @Tag("scenario:storage-bit-flip-log-tail")
    void flippedBitInTheLogIsRefused(double place) throws Exception {
        TestGroup group = TestGroup.started(base, 1, RaftTuning.single());
        group.registerMany("w", 30);
        Path current = group.leader()
                .division()
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .toPath();
        group.close();
        Path log = current.resolve("log_inprogress_0");
        byte[] bytes = Files.readAllBytes(log);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--; // preallocated space
        }
        bytes[(int) Math.min(end - 1, end * place)] ^= 1;
        Files.write(log, bytes);
        assertThat(refusal(group.configuration("m1", StartMode.RESTART))).isEqualTo(Reason.STORAGE_DAMAGED);
    }

    @Test
    void portInUseIsRefused() throws Exception {
        TestGroup group = new TestGroup(base, 1, RaftTuning.single());
        int port = HostPort.parse(group.address("m1").raftAddress()).port();
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            assertThat(refusal(group.configuration("m1", StartMode.BOOTSTRAP))).isEqualTo(Reason.ADDRESS_UNAVAILABLE);
        }
        RatisNode.start(group.configuration("m1", StartMode.BOOTSTRAP), (self, addresses) -> List.of())
                .close();
    }

    @Test
    void foundersWithDifferentListsHaveDifferentClusters() {
        TestGroup group = new TestGroup(base, 3, RaftTuning.cluster());
        assertThat(RatisConfiguration.clusterId("a", group.masters)).startsWith("a-");
        assertThat(RatisConfiguration.clusterId("a", group.masters))
                .isNotEqualTo(RatisConfiguration.clusterId("a", group.masters.subList(0, 2)))
                .isNotEqualTo(RatisConfiguration.clusterId("b", group.masters));
        assertThatThrownBy(() -> RatisConfiguration.clusterId("../a", group.masters))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** Simulates the loss of a directory by moving it out of the master's data directory. */
    private void lose(@Nullable Path lost) throws IOException {
        assertThat(lost).isNotNull();
        Files.move(lost, base.resolve("lost"));
    }
}
