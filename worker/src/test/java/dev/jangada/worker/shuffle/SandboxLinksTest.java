package dev.jangada.worker.shuffle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.LogFileTail;
import dev.jangada.protocol.v1.LogQuery;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.security.Security;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.local.LogReader;
import dev.jangada.worker.local.MapOutputMemory;
import dev.jangada.worker.local.SandboxDirectory;
import dev.jangada.worker.local.WorkerDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The worker reads, moves and deletes files for a sandboxed job. Tests that the job cannot use links to redirect these
 * operations to another job's sandbox.
 */
@EnabledOnOs(OS.LINUX)
class SandboxLinksTest {
    private static final WorkerToken SELF =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();
    private static final AttemptRef MAP = TestJobs.map(0);
    private static final String RUN = "epochs/1/job-1/out/map-0-0.run";
    private static final String LOG = "logs/job-1/map-0-0.log";

    @TempDir
    private Path directory;

    private SandboxDirectory sandbox(String job) throws IOException {
        SandboxDirectory sandbox = SandboxDirectory.create(directory, MapOutputMemory.NONE, List.of());
        sandbox.assign(job);
        return sandbox;
    }

    private static Path write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "secret");
    }

    private static LogQuery query() {
        return LogQuery.newBuilder().setJob("job-1").build();
    }

    /** The victim's files have the same names as those that the worker looks for. */
    @ParameterizedTest
    @ValueSource(
            strings = {"epochs", "epochs/1", "epochs/1/job-1", "epochs/1/job-1/out", RUN, "logs", "logs/job-1", LOG})
    void linkAtAnyDepthIsNotFollowed(String name) throws Exception {
        try (WorkerDirectory worker = WorkerDirectory.open(directory, "w1")) {
            Path victim = sandbox("job-2").writable();
            write(victim.resolve(RUN));
            write(victim.resolve(LOG));
            SandboxDirectory own = sandbox("job-1");
            Path link = own.writable().resolve(name);
            Files.createDirectories(link.getParent());
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, victim.resolve(name));

            ShuffleService service = new ShuffleService(
                    directory,
                    () -> new ShuffleService.Identity("c1", SELF),
                    new DataPortAuthorizer(Security.NONE, new RefusalCounter()));
            FetchRequest fetch = FetchRequest.newBuilder()
                    .setClusterId("c1")
                    .setHolder(SELF)
                    .setMap(MAP)
                    .build();
            assertThatThrownBy(() -> service.find(fetch)).hasMessageNotContaining("6 bytes");
            try {
                assertThat(LogReader.answer(worker.logs(), query()).getLogsList())
                        .isEmpty();
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("with a link");
            }
            own.keepLog(MAP);
            try {
                worker.forgetJob(1, "job-1");
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("with a link");
            }
            own.release();

            assertThat(own.writable()).doesNotExist();
            assertThat(victim.resolve(RUN)).exists();
            assertThat(victim.resolve(LOG)).exists();
        }
    }

    @Test
    void logOfARunningAttemptIsReadAndOutlivesTheWorker() throws Exception {
        try (WorkerDirectory worker = WorkerDirectory.open(directory, "w1")) {
            write(sandbox("job-1").writable().resolve("logs/job-1-3/map-0-0.log"));
            assertThat(LogReader.answer(worker.logs(), query()).getLogsList())
                    .map(LogFileTail::getText)
                    .containsExactly("secret");
        }
        try (WorkerDirectory worker = WorkerDirectory.open(directory, "w1")) {
            assertThat(LogReader.answer(worker.logs(), query()).getLogsList())
                    .map(LogFileTail::getText)
                    .containsExactly("secret");
            assertThat(directory.resolve("sandboxes")).isEmptyDirectory();
        }
    }
}
