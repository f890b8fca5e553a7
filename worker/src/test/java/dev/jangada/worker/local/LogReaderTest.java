package dev.jangada.worker.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.LogAnswer;
import dev.jangada.protocol.v1.LogFileTail;
import dev.jangada.protocol.v1.LogQuery;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogReaderTest {
    @TempDir
    private Path directory;

    private final LogQuery.Builder query =
            LogQuery.newBuilder().setJob("job-1").setClusterIncarnation("new").setMaxBytes(100_000);

    private Path write(String name, String text, int minutesAgo) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return Files.setLastModifiedTime(file, FileTime.fromMillis(System.currentTimeMillis() - minutesAgo * 60_000L));
    }

    private LogAnswer answer() throws IOException {
        return LogReader.answer(new LogDirectory(directory), query.build());
    }

    @Test
    void logsOfAJobAndItsStepsComeNewestFirst() throws IOException {
        write("job-1/map-1-0.log", "one", 3 * 24 * 60);
        write("job-1/map-10-0.log", "ten", 2);
        write("job-1-2/reduce-0-0.log", "step", 1);
        write("job-10/map-1-0.log", "another job", 1);

        assertThat(answer().getLogsList()).extracting(LogFileTail::getText).containsExactly("step", "ten", "one");
        query.setPrefix("job-1/map/1");
        assertThat(answer().getLogsList()).extracting(LogFileTail::getText).containsExactly("one");
    }

    @Test
    void logsOfAnotherIncarnationAreNeverShown() throws IOException {
        LogDirectory logs = new LogDirectory(directory);
        logs.begin("job-1", "old", Instant.now());
        write("job-1-2/map-2-0.log", "an earlier life of the cluster", 90);
        assertThat(answer().getLogsList()).isEmpty();

        write("job-1/map-0-0.log", "new", 0);
        logs.begin("job-1", "new", Instant.now().minusSeconds(60));
        assertThat(answer().getLogsList()).extracting(LogFileTail::getText).containsExactly("new");
    }

    @Test
    void manyJobsDisplaceNeitherAFailedJobNorAnOpenOneHoweverOld() throws IOException {
        LogDirectory logs = new LogDirectory(directory);
        Path failed = write("job-1-2/map-0-0.log", "cause", 600_000);
        logs.markFailed("job-1-2");
        Path open = write("job-2/map-0-0.log", "running", 600_000);
        Path oldest = write("job-3/map-0-0.log", "done", 60);
        for (int i = 0; i < LogDirectory.MAX_JOBS; i++) {
            write("job-" + (4 + i) + "/executor-1.log", "", 1);
        }

        logs.prune(Set.of("job-2"));

        assertThat(failed).exists();
        assertThat(open).exists();
        assertThat(oldest.getParent()).doesNotExist();
        assertThat(LogReader.names(directory)).hasSize(LogDirectory.MAX_JOBS + 3);
    }

    @Test
    void oldestLogsGoWhenTheBytesAreExceeded() throws IOException {
        Path older = write("job-1/map-0-0.log", "older", 5);
        Path newer = write("job-2/map-0-0.log", "", 0);
        try (RandomAccessFile sparse = new RandomAccessFile(newer.toFile(), "rw")) {
            sparse.setLength(LogDirectory.MAX_BYTES);
        }

        new LogDirectory(directory).prune(Set.of());

        assertThat(older).doesNotExist();
        assertThat(newer).exists();
    }

    @Test
    void answerHasTheEndsThatFitAndCountsTheRest() throws IOException {
        for (int i = 0; i < 3; i++) {
            write("job-1/map-" + i + "-0.log", "x".repeat(9_997) + "end", i);
        }
        query.setMaxBytes(5_000);

        assertThat(answer().getMore()).isEqualTo(1);
        assertThat(answer().getLogsList()).hasSize(2).allSatisfy(log -> {
            assertThat(log.getText()).hasSize(2_500).endsWith("end");
            assertThat(log.getLength()).isEqualTo(10_000);
        });
    }

    @Test
    void linksAndOtherFilesAreNotRead() throws IOException {
        Path secret = write("elsewhere/map-0-0.log", "secret", 0);
        write("job-1/executor-1.log", "no attempt", 0);
        Files.createSymbolicLink(directory.resolve("job-1/map-0-0.log"), secret);
        Files.createSymbolicLink(directory.resolve("job-1-2"), directory.resolve("elsewhere"));

        assertThat(answer().getLogsList()).isEmpty();
        query.setJob("job-1/../elsewhere");
        assertThat(answer().getLogsList()).isEmpty();
    }
}
