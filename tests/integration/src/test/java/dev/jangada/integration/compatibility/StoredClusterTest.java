package dev.jangada.integration.compatibility;

import static dev.jangada.integration.compatibility.StoredDataTest.assertOfAnotherVersion;
import static dev.jangada.integration.compatibility.StoredSamples.EARLIER;
import static dev.jangada.integration.compatibility.StoredSamples.FORMAT_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.Utf8;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunIndex;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.master.ratis.storage.Backup;
import dev.jangada.master.ratis.storage.QuorumRecovery;
import dev.jangada.master.ratis.storage.UnfinishedJob;
import dev.jangada.protocol.v1.SnapshotFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the log, the snapshots, the backup and the stored output of a cluster that was killed while a job ran. */
class StoredClusterTest {
    @TempDir
    private Path directory;

    private List<Path> files(String prefix) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }

    private Path master(String commit, boolean hasSnapshots) throws IOException {
        StoredSamples.unpack(commit, directory);
        assertThat(files("snapshot.")).isNotEmpty();
        for (Path snapshot : hasSnapshots ? List.<Path>of() : files("snapshot.")) {
            Files.delete(snapshot);
        }
        return directory.resolve("master");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void directoryOfAMasterKeepsItsJob(boolean hasSnapshots) throws Exception {
        try (QuorumRecovery stopped = QuorumRecovery.prepare(master(FORMAT_1, hasSnapshots))) {
            assertThat(stopped.unfinishedJobs()).extracting(UnfinishedJob::id).containsExactly("job-2");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void directoryOfADevelopmentVersionIsRefusedAsSuch(boolean hasSnapshots) throws IOException {
        Path master = master(EARLIER, hasSnapshots);
        assertOfAnotherVersion(() -> QuorumRecovery.prepare(master).close());
    }

    @Test
    void backupKeepsItsJob() throws IOException {
        try (Backup backup =
                Backup.open(StoredSamples.unpack(FORMAT_1, directory).resolve("backup.zip"))) {
            assertThat(backup.unfinishedJobs()).extracting(UnfinishedJob::id).containsExactly("job-2");
        }
    }

    @Test
    void backupOfALaterFormatIsRefusedAsSuch() throws IOException {
        Path backup = StoredSamples.unpack(FORMAT_1, directory).resolve("backup.zip");
        try (FileSystem zip = FileSystems.newFileSystem(backup)) {
            Path entry = zip.getPath("snapshot");
            SnapshotFile snapshot = SnapshotFile.parseFrom(Files.readAllBytes(entry));
            Files.write(entry, snapshot.toBuilder().setFormat(99).build().toByteArray());
        }
        assertOfAnotherVersion(() -> Backup.open(backup).close());
    }

    @Test
    void storedOutputKeepsItsRecords() throws Exception {
        StoredSamples.unpack(FORMAT_1, directory);
        Path stored = files("job-2.map-").get(0);
        List<Object> values = new ArrayList<>();
        try (FileChannel file = FileChannel.open(stored)) {
            String name = stored.getFileName().toString();
            for (Extent extent : RunIndex.readCopy(RunIndex.source(file), name, 0, 2)) {
                try (SegmentReader records = SegmentReader.inFile(stored, extent.offset(), extent.length(), 0)) {
                    while (records.advance()) {
                        Utf8 value = Utf8.wrap(records.bytes(), records.valueOffset(), records.valueLength());
                        values.add(SchemaCodec.parse("int").decode(value));
                    }
                }
            }
        }
        assertThat(values)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 40).boxed().toList());
    }
}
