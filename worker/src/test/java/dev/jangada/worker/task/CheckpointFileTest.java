package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.Segment;
import dev.jangada.protocol.v1.Pruning;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.attempt.CheckpointPart;
import dev.jangada.worker.shuffle.FetchException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointFileTest {

    private static final JobIdentity JOB = new JobIdentity("c1", "life", "job-1");
    private static final CheckpointPart PART = new CheckpointPart("job-1-4", 0);
    private static final List<String> SEGMENTS = List.of("first", "", "the third");

    @TempDir
    private Path directory;

    private OutputArea area;
    private RunFile run;

    @BeforeEach
    void prepare() throws IOException {
        String output = directory.resolve("results/out").toString();
        area = Storages.forPath(output).output(output, JOB);
        area.prepare(false);
        List<Extent> extents = new ArrayList<>();
        long offset = 0;
        for (String segment : SEGMENTS) {
            CRC32C crc = new CRC32C();
            crc.update(segment.getBytes(StandardCharsets.UTF_8));
            extents.add(new Extent(offset, segment.length(), 1, (int) crc.getValue()));
            offset += segment.length();
        }
        run = new RunFile(Files.writeString(directory.resolve("run"), String.join("", SEGMENTS)), offset, extents);
    }

    private void write(CheckpointPart part) throws Exception {
        new CheckpointFile(area.checkpoints(), JOB, part).write(run, () -> {});
    }

    private List<String> read(JobIdentity job, CheckpointPart part) throws IOException {
        List<String> segments = new ArrayList<>();
        for (int partition = 0; partition < SEGMENTS.size(); partition++) {
            Segment.Streamed segment = new CheckpointFile(area.checkpoints(), job, part).read(partition);
            try (InputStream in = segment.stream()) {
                segments.add(new String(in.readNBytes((int) segment.length()), StandardCharsets.UTF_8));
            }
        }
        return segments;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.toString().contains("/checkpoints/")).toList();
        }
    }

    private void assertGone(JobIdentity job, CheckpointPart part) {
        assertThatThrownBy(() -> read(job, part))
                .isInstanceOfSatisfying(
                        FetchException.class, e -> assertThat(e.isGone()).isTrue());
    }

    @Test
    void twoAttemptsMayWriteTheSamePart() throws Exception {
        write(PART);
        write(PART);
        assertThat(read(JOB, PART)).isEqualTo(SEGMENTS);
        assertThat(files()).hasSize(1);
    }

    @Test
    void everyChangedByteAndEveryCutIsNoticed() throws Exception {
        write(PART);
        Path file = files().get(0);
        byte[] whole = Files.readAllBytes(file);
        for (int at = Long.BYTES; at < whole.length; at++) { // Skips the magic number, which is not checked.
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            Files.write(file, changed);
            assertGone(JOB, PART);
            Files.write(file, Arrays.copyOf(whole, at));
            assertGone(JOB, PART);
        }
    }

    @Test
    void fileOfAnotherPartOrJobIsNoticed() throws Exception {
        write(PART);
        assertGone(new JobIdentity("c1", "next-life", "job-1"), PART);
        CheckpointPart other = new CheckpointPart(PART.step(), 1);
        Files.move(files().get(0), files().get(0).resolveSibling(other.file()));
        assertGone(JOB, other);
        assertGone(JOB, PART);
    }

    @Test
    void damagedResultIsNotCopied() throws Exception {
        Files.writeString(run.path(), "firstthe thirD");
        assertThatThrownBy(() -> write(PART)).isInstanceOf(CorruptSegmentException.class);
        assertThat(files()).isEmpty();
    }

    @Test
    void pruningSparesWhatIsKeptAndWhatIsLater() throws Exception {
        for (String step : List.of("job-1", "job-1-2", "job-1-4", "job-1-6", "job-1-10")) {
            write(new CheckpointPart(step, 0));
        }
        StepDescription step = StepDescription.newBuilder()
                .setNumber(6)
                .setPruning(Pruning.newBuilder().addKept("job-1-2"))
                .build();
        area.checkpoints().delete(CheckpointPart.superseded(step));
        assertThat(files())
                .map(file -> file.getFileName().toString())
                .containsExactlyInAnyOrder("job-1-2.0", "job-1-6.0", "job-1-10.0");
    }

    @Test
    void lateAttemptLeavesNothingAfterTheJob() throws Exception {
        write(PART);
        area.abort();
        assertThatThrownBy(() -> write(PART)).hasMessageContaining("the job has ended");
        assertThat(directory.resolve("results")).isEmptyDirectory();
    }
}
