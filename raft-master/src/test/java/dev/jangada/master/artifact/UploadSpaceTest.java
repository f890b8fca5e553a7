package dev.jangada.master.artifact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.common.Checksums;
import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.command.Command;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.UploadInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sizes are in units of the smallest upload. There are 16 in total, 4 for each user, and 10 are reserved for the log.
 */
class UploadSpaceTest {
    private static final int UNIT = (int) UploadSpace.MIN_BYTES;

    private final FakeReplicatedCore core = new FakeReplicatedCore();

    @TempDir
    Path directory;

    private long now;
    private long freeWhenEmpty = 1_000L * UNIT;
    private int uploads;
    private ArtifactStore store;
    private UploadSpace space;

    @BeforeEach
    void start() throws IOException {
        store = ArtifactStore.open(directory, () -> now++);
        space = new UploadSpace(
                core,
                store,
                new ArtifactLimits(16L * UNIT, 4L * UNIT, 10L * UNIT),
                () -> Resources.newBuilder()
                        .setDiskFreeBytes(freeWhenEmpty
                                - store.lengths().values().stream()
                                        .mapToLong(Long::longValue)
                                        .sum())
                        .build(),
                () -> now);
    }

    private String upload(String user, int units) throws IOException {
        byte[] bytes = ByteBuffer.allocate(units * UNIT).putInt(++uploads).array();
        String digest = HexFormat.of().formatHex(Checksums.sha256().digest(bytes));
        try (ArtifactRepository.Incoming incoming = space.receive(digest, bytes.length, Optional.of(user), 0)) {
            incoming.write(bytes);
            incoming.complete();
        }
        return digest;
    }

    private ArtifactRepository.Incoming begin(String user, long length) throws IOException {
        return space.receive("%064x".formatted(++uploads), length, Optional.of(user), 0);
    }

    private JobId submit(String user, String... digests) {
        space.claimWithinQuota(user, List.of(digests));
        JobId job = core.read(ClusterState::nextJobId);
        JobSpec spec = new JobSpec(
                "count",
                JobSpec.Program.builtIn("x"),
                List.of(digests),
                List.of(),
                List.of(),
                Optional.empty(),
                JobSpec.Options.DEFAULT,
                Blob.EMPTY,
                new JobOrigin(user, new TreeMap<>()));
        core.propose(1, LogEntryCodec.batch(List.of(new Command.SubmitJob(job.value(), spec))))
                .join();
        return job;
    }

    private void end(JobId job) {
        core.propose(1, LogEntryCodec.batch(List.of(new Command.CancelJob(job, "", "done", true))))
                .join();
    }

    private String unused(String user, int units) throws IOException {
        String digest = upload(user, units);
        end(submit(user, digest));
        return digest;
    }

    @Test
    void userAtTheQuotaIsRefusedUntilAJobEndsAndBlocksNobody() throws IOException {
        JobId job = submit("ana", upload("ana", 3));
        assertThatThrownBy(() -> upload("ana", 2))
                .hasMessageContainingAll("uploads of ana", "quota", "jangada uploads list");
        upload("bob", 4);
        end(job);
        upload("ana", 4);
    }

    @Test
    void quotaCoversUploadsInProgressTinyOnesAndStoredOnes() throws IOException {
        String first = unused("ana", 3);
        String second = unused("ana", 3);
        assertThatThrownBy(() -> submit("ana", first, second)).hasMessageContaining("quota");
        try (ArtifactRepository.Incoming large = begin("ana", 3 * UNIT);
                ArtifactRepository.Incoming tiny = begin("ana", 1)) {
            assertThatThrownBy(() -> begin("ana", 1)).hasMessageContaining("quota");
        }
        submit("ana", first);
        submit("ana", first);
    }

    @Test
    void oneUserCannotTakeAllTransfers() throws IOException {
        space = new UploadSpace(
                core,
                store,
                ArtifactLimits.beside(0),
                () -> Resources.newBuilder().setDiskFreeBytes(1L << 40).build(),
                () -> now);
        List<ArtifactRepository.Incoming> stalled = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            stalled.add(begin("ana", 1));
        }
        assertThatThrownBy(() -> begin("ana", 1)).hasMessageContaining("already receiving");
        upload("bob", 1);
        stalled.forEach(ArtifactRepository.Incoming::close);
    }

    @Test
    void smallDiskIsSharedAndKeepsTheReserveOfTheLog() throws IOException {
        freeWhenEmpty = 14L * UNIT;
        assertThatThrownBy(() -> upload("ana", 4)).hasMessageContaining("while space is short");
        try (ArtifactRepository.Incoming unwritten = begin("ana", 3 * UNIT)) {
            assertThatThrownBy(() -> upload("bob", 2))
                    .hasMessageContainingAll("master m1 has no room", "reserved for the log");
            assertThatThrownBy(() -> space.receive("0".repeat(64), 2 * UNIT, Optional.empty(), 0))
                    .hasMessageContaining("no room");
        }
    }

    @Test
    void leastRecentlyUsedIsEvictedButNeverWhatAJobNeedsOrIsAboutToNeed() throws IOException {
        String live = upload("ana", 4);
        submit("ana", live);
        String claimed = unused("bob", 4);
        space.claim("bob", List.of(claimed));
        unused("eve", 3);
        String recent = unused("eve", 3);
        String fresh = upload("ivo", 4);
        assertThat(store.lengths()).containsOnlyKeys(live, claimed, recent, fresh);
        now += UploadSpace.CLAIM_TIME.toNanos();
        upload("eve", 4);
        assertThat(store.lengths()).containsKey(live).doesNotContainKey(claimed);
    }

    @Test
    void evictingTinyUploadsDoesNotPassForFreeSpace() throws IOException {
        for (byte i = 0; i < 4; i++) {
            byte[] bytes = {i};
            try (ArtifactRepository.Incoming tiny =
                    store.receive(HexFormat.of().formatHex(Checksums.sha256().digest(bytes)), 1)) {
                tiny.write(bytes);
                tiny.complete();
            }
        }
        freeWhenEmpty = 11L * UNIT;
        assertThatThrownBy(() -> upload("ana", 2)).hasMessageContaining("no room");
    }

    @Test
    void masterThatLagsEvictsNothing() throws IOException {
        for (int i = 0; i < 4; i++) {
            unused("ana", 4);
        }
        assertThatThrownBy(() -> space.receive("0".repeat(64), UNIT, Optional.of("bob"), 1_000))
                .hasMessageContaining("catch up");
        assertThat(space.remove("", Optional.empty(), 1_000)).isEmpty();
        assertThat(store.count()).isEqualTo(4);
    }

    @Test
    void unusedUploadsYieldToAGrowingLog() throws IOException {
        String live = upload("ana", 2);
        submit("ana", live);
        unused("bob", 4);
        freeWhenEmpty = 11L * UNIT;
        space.trim();
        assertThat(store.lengths()).containsOnlyKeys(live);
        assertThat(space.shortage().getMissingBytes()).isEqualTo(UNIT);
        assertThat(space.shortage().getUsedBytes()).isEqualTo(2L * UNIT);
    }

    @Test
    void ownersRemoveOnlyTheirOwnUnusedUploadsEvenAfterARestart() throws IOException {
        String own = unused("ana", 1);
        String shared = unused("ana", 1);
        end(submit("bob", shared));
        String live = upload("ana", 1);
        submit("ana", live);
        start();
        String pending = upload("ana", 1);
        assertThat(space.list(Optional.of("bob")))
                .extracting(UploadInfo::getDigest)
                .containsExactly(shared);
        assertThat(space.remove("", Optional.of("bob"), 0)).isEmpty();
        assertThat(space.remove("", Optional.of("ana"), 0))
                .extracting(UploadInfo::getDigest)
                .containsExactly(own);
        now += UploadSpace.COMMIT_TIME.toNanos();
        assertThat(space.remove("", Optional.empty(), 0))
                .extracting(UploadInfo::getDigest)
                .containsExactlyInAnyOrder(shared, pending);
        assertThat(store.lengths()).containsOnlyKeys(live);
    }
}
