package dev.jangada.master.ratis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.jangada.core.LogFormat;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.master.replication.PeerHandshake.KnownPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleDiskCheckTest {
    private static final KnownPeer MEMORY = new KnownPeer("m3", "h:3", "disk", 4, "fourth", 100);

    private static final PeerHandshake.Formats FORMATS = PeerHandshake.Formats.beforeStart(LogFormat.latest());

    @TempDir
    private Path directory;

    private static PeerHandshake self(String disk, long boot, long generation, long index) {
        return new PeerHandshake(
                "blue", "m3", "h:3", disk, boot, "fourth", generation, index, false, FORMATS, 0, List.of());
    }

    private static PeerHandshake other(long generation, KnownPeer... known) {
        return new PeerHandshake(
                "blue", "m1", "h:1", "disk-1", 9, "ninth", generation, 500, true, FORMATS, 0, List.of(known));
    }

    private static Reason refusal(PeerHandshake self, PeerHandshake other) {
        MasterStartException refused =
                catchThrowableOfType(MasterStartException.class, () -> StaleDiskCheck.beforeStart(self, other));
        assertThat(refused).isNotNull();
        assertThat(refused).hasMessageContaining("jangada masters ");
        return refused.reason();
    }

    @Test
    void unknownOrUpToDateMasterMayStart() {
        assertThatCode(() -> StaleDiskCheck.beforeStart(self("disk", 1, 0, -1), other(0)))
                .doesNotThrowAnyException();
        assertThatCode(() -> StaleDiskCheck.beforeStart(self("disk", 5, 0, 100), other(0, MEMORY)))
                .doesNotThrowAnyException();
    }

    @Test
    @Tag("scenario:master-old-disk")
    void oldCopyIsKnownByItsStartsAndByItsLog() {
        assertThat(refusal(self("disk", 4, 0, 100), other(0, MEMORY))).isEqualTo(Reason.DISK_OLD);
        assertThat(refusal(self("disk", 5, 0, 99), other(0, MEMORY))).isEqualTo(Reason.DISK_OLD);
    }

    @Test
    void anotherDiskAndAnEarlierGenerationAreRefused() {
        assertThat(refusal(self("new", 1, 0, -1), other(0, MEMORY))).isEqualTo(Reason.DISK_LOST);
        assertThat(refusal(self("disk", 5, 0, 100), other(1, MEMORY))).isEqualTo(Reason.LEFT_BEHIND);
    }

    @Test
    void runningMasterGetsTheSameChecksExceptForItsCurrentStart() {
        PeerHandshake self = self("disk", 4, 0, 0);
        assertThat(StaleDiskCheck.whileRunning(self, other(0, MEMORY))).isEmpty();
        assertThat(StaleDiskCheck.whileRunning(self("disk", 3, 0, 0), other(0, MEMORY)))
                .hasValueSatisfying(why -> assertThat(why.reason()).isEqualTo(Reason.DISK_OLD));
        assertThat(StaleDiskCheck.whileRunning(self("new", 4, 0, 0), other(0, MEMORY)))
                .hasValueSatisfying(why -> assertThat(why.reason()).isEqualTo(Reason.DISK_LOST));
        KnownPeer twin = new KnownPeer("m3", "h:3", "disk", 4, "another", 0);
        assertThat(StaleDiskCheck.whileRunning(self, other(0, twin)))
                .hasValueSatisfying(why -> assertThat(why.reason()).isEqualTo(Reason.DISK_OLD));
        assertThat(StaleDiskCheck.whileRunning(self, other(1)))
                .hasValueSatisfying(why -> assertThat(why.reason()).isEqualTo(Reason.LEFT_BEHIND));
    }

    @Test
    @Tag("scenario:master-empty-disk")
    void emptyDiskUnderAKnownIdMayJoinButNotBootstrap() {
        PeerHandshake nobody = self("", 0, 0, -1);
        assertThatCode(() -> StaleDiskCheck.beforeFirstStart(nobody, true, other(0)))
                .doesNotThrowAnyException();
        assertThatCode(() -> StaleDiskCheck.beforeFirstStart(nobody, false, other(2, MEMORY)))
                .doesNotThrowAnyException();
        assertThat(catchThrowableOfType(
                                MasterStartException.class,
                                () -> StaleDiskCheck.beforeFirstStart(nobody, true, other(0, MEMORY)))
                        .reason())
                .isEqualTo(Reason.DISK_LOST);
        assertThat(catchThrowableOfType(
                                MasterStartException.class,
                                () -> StaleDiskCheck.beforeFirstStart(nobody, true, other(2)))
                        .reason())
                .isEqualTo(Reason.LEFT_BEHIND);
    }

    @Test
    void knownPeersSurviveRestartAndNeverRegress() throws IOException {
        KnownPeers before = KnownPeers.in(directory);
        before.note(met("disk", 4, 100), 0);
        before.note(met("", 0, 0), 0);
        before.note(met("new", 1, 0), 0);
        before.note(met("disk", 3, 200), 0);
        before.note(met("disk", 4, "another", 200), 0);
        assertThat(KnownPeers.in(directory).all()).containsExactly(MEMORY);
        before.note(met("disk", 5, "another", 90), 0);
        assertThat(KnownPeers.in(directory).all())
                .containsExactly(new KnownPeer("m3", "h:3", "disk", 5, "another", 100));
        // A change of only the index is written periodically.
        before.note(met("disk", 5, "another", 110), 1);
        assertThat(KnownPeers.in(directory).all().get(0).index()).isEqualTo(100);
        before.note(met("disk", 5, "another", 120), 20_000_000_000L);
        assertThat(KnownPeers.in(directory).all().get(0).index()).isEqualTo(120);
    }

    private static PeerHandshake met(String disk, long boot, long index) {
        return met(disk, boot, "fourth", index);
    }

    private static PeerHandshake met(String disk, long boot, String start, long index) {
        return new PeerHandshake("blue", "m3", "h:3", disk, boot, start, 0, index, true, FORMATS, 0, List.of());
    }

    @Test
    void corruptKnownPeersFileIsReportedByName() throws IOException {
        Path file = Files.writeString(directory.resolve(KnownPeers.FILE), "m3 h:3 disk four 100 start\n");
        assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> KnownPeers.in(directory)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file.toString());
    }
}
