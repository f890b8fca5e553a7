package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.TestGroup;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.ratis.storage.QuorumRecovery;
import dev.jangada.master.ratis.storage.RatisRecoveryIT;
import dev.jangada.master.replication.MasterStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the directories that a power cut leaves between two steps of Ratis, and starts a master on them. */
@SuppressWarnings("NullAway.Init") // Each test calls prepare with its own settings.
class PowerCutIT {
    private static final int WORKERS = 40;
    private static final long SEGMENT_BYTES = 1 << 10;

    @TempDir
    private Path base;

    private TestGroup group;
    private Path storage;

    @AfterEach
    void stop() {
        group.close();
        assertThat(group.fatal.ends()).isEmpty();
    }

    /** Prepares a master that never purges its log. */
    private void prepare(long snapshotEntries) {
        group = new TestGroup(base, 1, RaftTuning.single().withSnapshots(snapshotEntries, 1_000, SEGMENT_BYTES));
        storage = group.directory("m1")
                .resolve("raft")
                .resolve(RaftPeers.groupId(group.clusterId, 0).getUuid().toString());
    }

    private void writeLog() throws Exception {
        prepare(1_000);
        group.start("m1", StartMode.BOOTSTRAP);
        group.registerMany("w", WORKERS);
        group.close();
    }

    private void writeLogAndSnapshot() throws Exception {
        prepare(WORKERS);
        group.start("m1", StartMode.BOOTSTRAP);
        group.registerMany("w", WORKERS);
        await().until(() -> group.leader().snapshotIndex() > 0);
        group.close();
    }

    /** Returns the closed segments in their order, and then the open one. */
    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(storage.resolve("current"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .sorted(Comparator.comparingLong(PowerCutIT::first))
                    .toList();
        }
    }

    private static long first(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replaceAll("^\\D+|-.*", ""));
    }

    /** Pretends that the entries after {@code index} were never committed. */
    private void committedUpTo(long index) throws IOException {
        Files.delete(storage.resolve(CommitMark.FILE));
        CommitMark mark = new CommitMark();
        mark.open(storage);
        mark.advance(index);
        mark.close();
    }

    private void assertStartsWith(long workers) throws Exception {
        group.start("m1", StartMode.RESTART);
        group.register("after");
        int found = group.leader().read(state -> state.workers().size());
        assertThat(found).isEqualTo(workers + 1);
    }

    private void assertRefused(String words) {
        assertThatThrownBy(() -> group.start("m1", StartMode.RESTART))
                .isInstanceOf(MasterStartException.class)
                .hasMessageContaining(words);
    }

    @Test
    void purgeMayEndAfterItsFirstSegment() throws Exception {
        writeLogAndSnapshot();
        Files.delete(segments().get(1));
        assertStartsWith(WORKERS);
    }

    @Test
    void truncationMayEndBeforeItDeletesTheOpenSegment() throws Exception {
        writeLog();
        List<Path> segments = segments();
        Path deleted = segments.get(segments.size() - 2);
        Files.delete(deleted);
        assertRefused("cannot be used");

        committedUpTo(first(deleted) - 1);
        assertStartsWith(first(deleted) - 1); // Entry 0 lists the masters.
    }

    @Test
    void truncationMayEndBeforeItRenamesTheSegment() throws Exception {
        writeLog();
        List<Path> segments = segments();
        for (Path later : segments.subList(2, segments.size())) {
            Files.delete(later);
        }
        Path truncated = segments.get(1);
        byte[] bytes = Files.readAllBytes(truncated);
        Files.write(truncated, Arrays.copyOf(bytes, TornTailTest.endOfEntry(bytes, 8)));
        assertRefused("but this master has applied entry " + WORKERS);

        committedUpTo(first(truncated));
        assertStartsWith(first(truncated));
        assertThat(truncated.resolveSibling("log_" + first(truncated) + "-" + first(truncated)))
                .as("the name under which Ratis reads and purges it")
                .exists();
    }

    @Test
    void installationMayEndBetweenItsTwoRenames() throws Exception {
        writeLogAndSnapshot();
        Files.delete(segments().get(0));
        Files.move(storage.resolve("sm"), storage.resolve("sm.tmp20260101-000000_000"));
        Files.write(Files.createDirectories(storage.resolve("tmp/snapshot-1")).resolve("snapshot.9_999"), new byte[9]);
        assertStartsWith(WORKERS);
        assertThat(storage.resolve("tmp")).doesNotExist();
    }

    @Test
    void halfWrittenTemporaryFilesAreIgnored() throws Exception {
        writeLogAndSnapshot();
        for (String name : List.of(
                "current/raft-meta.tmp",
                "current/raft-meta.conf.tmp",
                "sm/snapshot.9_999.md5.tmp",
                "sm/snapshot.9_999.md5",
                "sm/snapshot.9_999.tmp",
                "committed",
                "../../identity.tmp",
                "../../peers.tmp")) {
            Files.writeString(storage.resolve(name), "ha");
        }
        assertStartsWith(WORKERS);
    }

    @Test
    void newSegmentMayHaveHalfAHeader() throws Exception {
        writeLog();
        Path open = segments().get(segments().size() - 1);
        Files.move(open, open.resolveSibling("log_" + first(open) + "-" + WORKERS));
        Files.writeString(open.resolveSibling("log_inprogress_" + (WORKERS + 1)), "Raft\0\0\0\0\0\0");
        assertStartsWith(WORKERS);
    }

    @Test
    void firstStartMayEndBeforeTheLogExists() throws Exception {
        prepare(1_000);
        Files.writeString(Files.createDirectories(group.directory("m1")).resolve("identity.tmp"), "for");
        DataDirectory.open(group.configuration("m1", StartMode.BOOTSTRAP), (self, addresses) -> List.of())
                .closeQuietly();
        Files.writeString(Files.createDirectories(storage.resolve("current")).resolve("raft-meta.tmp"), "te");
        assertStartsWith(0);
    }

    @Test
    void recoveryReadsATornLogAndCanBeRepeated() throws Exception {
        writeLog();
        RatisRecoveryIT.tear(storage.resolve("current"));
        Files.writeString(group.directory("m1").resolve("recovery"), "1\n");
        Files.move(
                storage,
                storage.resolveSibling(
                        RaftPeers.groupId(group.clusterId, 1).getUuid().toString()));
        assertRefused("was interrupted: run this again: jangada masters recover");
        try (QuorumRecovery recovery = QuorumRecovery.prepare(group.directory("m1"))) {
            assertThat(recovery.lastIndex()).isEqualTo(WORKERS);
            recovery.run();
        }
        assertStartsWith(WORKERS);
    }
}
