package dev.jangada.master.ratis.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SynchronizedStorageTest {
    private static final SnapshotRetentionPolicy KEEP_ONE = new SnapshotRetentionPolicy() {
        @Override
        public int getNumSnapshotsRetained() {
            return 1;
        }
    };

    private final AtomicBoolean isWriting = new AtomicBoolean();
    private final SynchronizedStorage storage = new SynchronizedStorage(isWriting::get);

    @Test
    void searchThatFoundNothingSeesASnapshotThatWasTakenMeanwhile() {
        assertThat(storage.updateLatestSnapshot(null)).isNull();
        SingleFileSnapshotInfo taken =
                new SingleFileSnapshotInfo(new FileInfo(Path.of("snapshot.1_49"), null), TermIndex.valueOf(1, 49));
        storage.updateLatestSnapshot(taken);
        assertThat(storage.updateLatestSnapshot(null)).isSameAs(taken);
    }

    @Test
    void cleanupKeepsTheDigestOfASnapshotThatIsBeingWritten(@TempDir Path directory) throws IOException {
        try (RaftStorage files = StorageImplUtils.newRaftStorage(
                directory.toFile(), SizeInBytes.ZERO, RaftStorage.StartupOption.FORMAT, null)) {
            files.initialize();
            storage.init(files);
            Path digest = Files.createFile(Path.of(storage.getSnapshotFile(1, 49) + ".md5"));

            isWriting.set(true);
            storage.cleanupOldSnapshots(KEEP_ONE);
            assertThat(digest).exists();

            isWriting.set(false);
            storage.cleanupOldSnapshots(KEEP_ONE);
            assertThat(digest).doesNotExist();
        }
    }
}
