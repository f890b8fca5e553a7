package dev.jangada.master.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.ratis.workaround.CommitMark;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.StateDigest;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class RatisRecoveryIT {
    private static final Logger LOG = LoggerFactory.getLogger(RatisRecoveryIT.class);
    private static final RaftTuning SNAPSHOT_OFTEN = RaftTuning.cluster().withSnapshots(50, 0, 8 << 10);

    @TempDir
    Path base;

    @Test
    void anotherMasterLeadsWithAHigherTermWhenTheLeaderFallsSilent() throws Exception {
        try (TestGroup group = TestGroup.started(base, 3, RaftTuning.cluster())) {
            group.register("w0");
            group.awaitEqualStates(); // The vote of a master with an empty log does not count.
            for (int round = 1; round <= 3; round++) {
                Leadership before = group.leader().leadership();
                long begin = System.nanoTime();
                group.crash(before.self());
                RatisNode leader = group.leader();
                long millis = (System.nanoTime() - begin) / 1_000_000;
                String next = leader.leadership().self();
                await().until(() ->
                        group.log(next).last().term() == leader.leadership().term());
                long outage = group.log(next).last().outageMillis();
                LOG.info(
                        "failover {}: next leader ready after {} ms, it saw an outage of {} ms", round, millis, outage);
                assertThat(leader.leadership().term()).isGreaterThan(before.term());
                assertThat(outage).isBetween(1L, millis + 1_000);
                assertThat(group.register("w" + round).term())
                        .isEqualTo(leader.leadership().term());
                group.start(before.self(), StartMode.RESTART);
                group.awaitEqualStates();
            }
            assertThat(group.fatal.ends()).isEmpty();
        }
    }

    @Test
    @Tag("scenario:master-behind-purge")
    @LongForm
    void followerThatIsFarBehindInstallsASnapshot() throws Exception {
        try (TestGroup group = TestGroup.started(base, 3, SNAPSHOT_OFTEN)) {
            group.register("w0");
            group.awaitEqualStates();
            String behind = group.followers().get(0);
            group.crash(behind);
            group.registerMany("many", 400);
            RatisNode leader = group.leader();
            Path log = log(leader);
            await().atMost(Timeouts.SHORT).until(() -> new OfflineLog(log.resolveSibling("")).firstIndex() > 100);
            long begin = System.nanoTime();
            RatisNode restarted = group.start(behind, StartMode.RESTART);
            group.awaitEqualStates();
            LOG.info("follower caught up in {} ms", (System.nanoTime() - begin) / 1_000_000);
            assertThat(restarted
                            .division()
                            .getStateMachine()
                            .getLatestSnapshot()
                            .getIndex())
                    .isGreaterThan(100);
            int workers = restarted.read(state -> state.workers().size());
            assertThat(workers).isEqualTo(401);
            group.register("after");
            group.awaitEqualStates();
            group.crash(behind);
            group.start(behind, StartMode.RESTART);
            group.awaitEqualStates();
            assertThat(group.fatal.ends()).isEmpty();
        }
    }

    /** Simulates the disk of a master that crashed while installing its leader's snapshot. */
    @Test
    @Tag("scenario:master-killed-in-snapshot-install")
    void aLogThatEndsBeforeTheSnapshotIsLeftBehind() throws Exception {
        try (TestGroup group = TestGroup.started(base, 3, SNAPSHOT_OFTEN)) {
            group.register("w0");
            group.awaitEqualStates();
            String behind = group.followers().get(0);
            Path log = log(group.node(behind));
            group.crash(behind);
            Map<Path, byte[]> before = segments(log);
            Path mark = log.resolveSibling(CommitMark.FILE);
            before.put(mark, Files.readAllBytes(mark));
            group.registerMany("many", 400);
            Path leading = log(group.leader());
            await().atMost(Timeouts.SHORT).until(() -> new OfflineLog(leading.resolveSibling("")).firstIndex() > 100);
            group.start(behind, StartMode.RESTART);
            group.awaitEqualStates();
            group.crash(behind);
            for (Path segment : segments(log).keySet()) {
                Files.delete(segment);
            }
            for (Map.Entry<Path, byte[]> segment : before.entrySet()) {
                Files.write(segment.getKey(), segment.getValue());
            }
            group.start(behind, StartMode.RESTART);
            group.register("after");
            group.awaitEqualStates();
            assertThat(group.fatal.ends()).isEmpty();
        }
    }

    @Test
    void allMastersStartAfterAPowerCutInTheMiddleOfAnEntry() throws Exception {
        try (TestGroup group = TestGroup.started(base, 3, RaftTuning.cluster())) {
            group.registerMany("w", 20);
            group.awaitEqualStates();
            Map<String, Path> logs = new HashMap<>();
            group.masters.forEach(master -> logs.put(master.id(), log(group.node(master.id()))));
            logs.keySet().forEach(group::crash);
            for (Path log : logs.values()) {
                tear(log);
            }
            for (String master : logs.keySet()) {
                group.start(master, StartMode.RESTART);
            }
            group.register("after");
            group.awaitEqualStates();
            int workers = group.leader().read(state -> state.workers().size());
            assertThat(workers).isEqualTo(21);
            for (Path log : logs.values()) {
                await().until(() -> CommitMark.read(log.resolve("..")) > 0);
            }
            assertThat(group.fatal.ends()).isEmpty();
        }
    }

    /** Writes the first 41 bytes of an entry after the last one, and leaves zeros after them. */
    public static void tear(Path log) throws IOException {
        for (Map.Entry<Path, byte[]> segment : segments(log).entrySet()) {
            if (segment.getKey().getFileName().toString().startsWith("log_inprogress_")) {
                byte[] bytes = Arrays.copyOf(segment.getValue(), segment.getValue().length + 4096);
                CodedInputStream in = CodedInputStream.newInstance(bytes);
                in.skipRawBytes(8);
                int end = 8;
                for (int length = in.readRawVarint32(); length > 0; length = in.readRawVarint32()) {
                    in.skipRawBytes(length + Integer.BYTES);
                    end = in.getTotalBytesRead();
                }
                Arrays.fill(bytes, end, end + 41, (byte) 100);
                Files.write(segment.getKey(), bytes);
            }
        }
    }

    private static Path log(RatisNode node) {
        return node.division().getRaftStorage().getStorageDir().getCurrentDir().toPath();
    }

    private static Map<Path, byte[]> segments(Path log) throws IOException {
        Map<Path, byte[]> segments = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(log, "log_*")) {
            for (Path file : files) {
                segments.put(file, Files.readAllBytes(file));
            }
        }
        return segments;
    }

    @Test
    void allMastersComeBackFromDisk() throws Exception {
        List<StateDigest> before = new ArrayList<>();
        TestGroup group = new TestGroup(base, 3, SNAPSHOT_OFTEN);
        for (var master : group.masters) {
            group.start(master.id(), StartMode.BOOTSTRAP);
        }
        group.registerMany("w", 120);
        group.awaitEqualStates();
        before.add(group.leader().stateDigest());
        group.close();
        for (var master : group.masters) {
            group.start(master.id(), StartMode.RESTART);
        }
        group.leader();
        group.awaitEqualStates();
        assertThat(group.leader().stateDigest().hash()).isEqualTo(before.get(0).hash());
        group.register("after");
        group.awaitEqualStates();
        group.close();
        assertThat(group.fatal.ends()).isEmpty();
    }

    @Test
    void lostMasterIsReplacedByANewOne() throws Exception {
        TestGroup group = new TestGroup(base, 4, RaftTuning.cluster());
        try (group) {
            List<Leadership.MasterAddress> founders = group.masters.subList(0, 3);
            for (var founder : founders) {
                group.start(founder.id(), StartMode.BOOTSTRAP, founders);
            }
            group.registerMany("w", 50);
            String lost = group.followers().get(0);
            group.crash(lost);
            RatisNode joined = group.start("m4", StartMode.JOIN);
            assertThat(joined.leadership().leader()).isEmpty();
            group.leader()
                    .addMaster(group.address("m4"), joined.memberId())
                    .get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
            group.leader().removeMaster(lost).get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
            group.awaitEqualStates();
            assertThat(group.leader().leadership().masters())
                    .hasSize(3)
                    .contains(group.address("m4"))
                    .doesNotContain(group.address(lost));
            group.crash("m4");
            group.start("m4", StartMode.RESTART);
            group.register("after");
            group.awaitEqualStates();
            assertThat(group.fatal.ends()).isEmpty();
        }
    }

    /** The successor has the id and the addresses of the lost master, so the others keep sending to it. */
    @Test
    void emptySuccessorNeitherVotesNorAcknowledgesForItsPredecessor() throws Exception {
        try (TestGroup group = TestGroup.started(base, 3, RaftTuning.cluster())) {
            group.register("w0");
            group.awaitEqualStates();
            String survivor = group.leader().leadership().self();
            List<String> followers = group.followers();
            String lost = followers.get(0);
            followers.forEach(group::crash);
            Files.move(group.directory(lost), base.resolve("lost"));
            RatisNode successor = group.start(lost, StartMode.JOIN);
            group.crash(survivor);
            RatisNode alone = group.start(survivor, StartMode.RESTART);
            await().atMost(Timeouts.SHORT).until(() -> alone.metrics().elections() >= 2);
            assertThat(alone.leadership().leader()).isEmpty();
            assertThat(successor.leadership().masters()).isEmpty();
            assertThat(successor.leadership().term()).isZero();

            group.start(followers.get(1), StartMode.RESTART);
            group.register("w1");
            assertThat(successor.lastIndex()).isEqualTo(-1);
            group.leader().removeMaster(lost).get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
            group.leader()
                    .addMaster(group.address(lost), successor.memberId())
                    .get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
            group.awaitEqualStates();
            assertThat(successor.leadership().masters()).isEqualTo(group.masters);

            group.close();
            try (QuorumRecovery recovery = QuorumRecovery.prepare(group.directory(lost))) {
                assertThat(recovery.others()).containsExactlyInAnyOrder(survivor, followers.get(1));
                recovery.run();
            }
            group.start(lost, StartMode.RESTART);
            group.register("w2");
            assertThat(group.fatal.ends()).isEmpty();
        }
    }

    @Test
    void masterWhoseReplicaWasClosedEnds() throws Exception {
        try (TestGroup group = TestGroup.started(base, 1, RaftTuning.single())) {
            RatisNode node = group.leader();
            node.division().close();
            await().atMost(Timeouts.SHORT)
                    .untilAsserted(() -> assertThat(group.fatal.ends())
                            .singleElement()
                            .asString()
                            .startsWith(FatalErrorHandler.STORAGE_LOST + " Raft has closed the replica of master m1"));
            assertThat(node.leadership().alive()).isFalse();
            assertThat(node.leadership().leaderReady()).isFalse();
        }
    }

    public static Path newestSnapshot(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(directory.resolve("raft"))) {
            for (Path group : groups) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(
                        group.resolve("sm"), path -> path.toString().matches(".*_\\d+"))) {
                    files.forEach(found::add);
                }
            }
        }
        found.sort((a, b) -> Long.compare(index(a), index(b)));
        return found.get(found.size() - 1);
    }

    private static long index(Path snapshot) {
        String name = snapshot.getFileName().toString();
        return Long.parseLong(name.substring(name.lastIndexOf('_') + 1));
    }
}
