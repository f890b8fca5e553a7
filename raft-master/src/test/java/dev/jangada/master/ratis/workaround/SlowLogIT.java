package dev.jangada.master.ratis.workaround;

import static dev.jangada.master.ratis.workaround.LoneReplica.entry;
import static dev.jangada.master.ratis.workaround.LoneReplica.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real follower whose threads are held up between receiving data and storing or loading it. */
class SlowLogIT {
    private static final long NONE = LoneReplica.NONE;

    @TempDir
    private Path base;

    private final CountDownLatch resume = new CountDownLatch(1);

    private void block() {
        try {
            resume.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Appends entries of term 1 until the thread that writes the log is held up after one, as by a slow disk. Returns
     * the index of that entry, which is on the disk.
     */
    private long appendAndStopWriting(LoneReplica replica) {
        replica.append(replica.from("m1", 1, NONE).addEntries(entry(1, 0)));
        Thread test = Thread.currentThread();
        for (long index = 1; ; index++) {
            CompletableFuture<Boolean> isHeld = new CompletableFuture<>();
            // The writer runs this action, unless it has finished before the action is attached.
            var unused = replica.division()
                    .getRaftLog()
                    .appendEntry(entry(1, index))
                    .thenRun(() -> {
                        boolean isWriter = !Thread.currentThread().equals(test);
                        isHeld.complete(isWriter);
                        if (isWriter) {
                            block();
                        }
                    });
            if (isHeld.join()) {
                return index;
            }
        }
    }

    /** Sends an append twice, and checks that neither is confirmed before the log is written again. */
    private void assertRepetitionWaits(LoneReplica replica, String leader, LogEntryProto entry) {
        AppendEntriesRequestProto.Builder append = replica.from(leader, entry.getTerm(), NONE)
                .setPreviousLog(position(1, entry.getIndex() - 1))
                .addEntries(entry);
        try {
            CompletableFuture<AppendEntriesReplyProto> first = replica.send(append);
            await().until(() -> LocalReplica.has(replica.division().getRaftLog(), TermIndex.valueOf(entry)));
            CompletableFuture<AppendEntriesReplyProto> repeated = replica.send(append);

            await().during(Duration.ofSeconds(1))
                    .atMost(Timeouts.SHORT)
                    .failFast(repeated::isDone)
                    .until(() -> !first.isDone());
            resume.countDown();

            assertThat(repeated.join().getMatchIndex()).isEqualTo(entry.getIndex());
        } finally {
            resume.countDown();
        }
    }

    @Test
    void repeatedAppendIsConfirmedOnlyAfterItsWrite() throws Exception {
        try (LoneReplica replica = new LoneReplica(base, RaftTuning.cluster())) {
            assertRepetitionWaits(replica, "m1", entry(1, appendAndStopWriting(replica) + 1));
        }
    }

    @Test
    void repeatedAppendThatReplacesAnEntryIsConfirmedOnlyAfterItsWrite() throws Exception {
        try (LoneReplica replica = new LoneReplica(base, RaftTuning.cluster())) {
            assertRepetitionWaits(replica, "m2", entry(2, appendAndStopWriting(replica)));
        }
    }

    @Test
    void snapshotWaitsForATruncation() throws Exception {
        try (LoneReplica replica = new LoneReplica(base, RaftTuning.cluster().scaled(10))) {
            appendAndStopWriting(replica);
            CompletableFuture<?> installed;
            try {
                var unused = replica.send(replica.from("m2", 2, NONE).addEntries(entry(2, 0)));
                await().until(() -> LocalReplica.has(replica.division().getRaftLog(), TermIndex.valueOf(2, 0)));
                installed = replica.sendSnapshot("m2", 2, 100);
                await().during(Duration.ofSeconds(1)).atMost(Timeouts.SHORT).until(() -> !installed.isDone());
            } finally {
                resume.countDown();
            }

            installed.join();
            replica.append(
                    replica.from("m2", 2, 100).setPreviousLog(position(2, 100)).addEntries(entry(2, 101)));
            assertThat(replica.group.fatal.ends()).isEmpty();
        }
    }

    @Test
    void replicaThatHasNotLoadedItsNewSnapshotDoesNotVote() throws Exception {
        try (LoneReplica replica = new LoneReplica(base, RaftTuning.cluster())) {
            replica.append(replica.from("m1", 1, NONE).addEntries(entry(1, 0)).addEntries(entry(1, 1)));
            // This is the step of an installation that comes before the loading.
            replica.division().getRaftLog().onSnapshotInstalled(100).join();

            assertThat(replica.askForVote("m2", 2, position(1, 0)))
                    .failsWithin(Timeouts.SHORT)
                    .withThrowableThat()
                    .withMessageContaining("loading a snapshot");
        }
    }
}
