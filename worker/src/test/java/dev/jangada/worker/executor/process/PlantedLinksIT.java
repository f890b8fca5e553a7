package dev.jangada.worker.executor.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.worker.local.CurrentRecordFile;
import dev.jangada.worker.local.WorkerDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates symbolic links at paths that a worker opens, as malicious job code could. */
class PlantedLinksIT {
    private static final String SECRET = "secret ".repeat(10_000);

    @TempDir
    private Path directory;

    private Path secret() throws IOException {
        return Files.writeString(directory.resolve("key"), SECRET);
    }

    @Test
    void executorStderrIsNeverReadThroughALink() throws Exception {
        Path secret = secret();
        Path log = directory.resolve("executor-1.log");
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Path> planter = new FutureTask<>(() -> {
            while (!isOver.get()) {
                Files.move(
                        Files.createSymbolicLink(directory.resolve("link"), secret),
                        log,
                        StandardCopyOption.ATOMIC_MOVE);
            }
            return log;
        });
        new Thread(planter).start();
        try {
            for (int i = 0; i < 30; i++) {
                ChildProcess child = ChildProcess.start(List.of("sh", "-c", "echo planted >&2"), Map.of(), log);
                await().pollInterval(Duration.ofMillis(5)).until(() -> !child.isAlive());
            }
        } finally {
            isOver.set(true);
            planter.get();
        }

        assertThat(secret).hasSize(SECRET.length());
    }

    @Test
    void linkTargetIsNotQuotedAsTheRecordOfACrash() throws IOException {
        assertThat(CurrentRecordFile.read(Files.createSymbolicLink(directory.resolve("mark"), secret())))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"worker.lock", "worker.marker.new"})
    void workerNamesALinkAmongItsOwnFilesAndDoesNotFollowIt(String name) throws IOException {
        Path own = Files.createDirectory(directory.resolve("w1"));
        Path secret = secret();
        Files.createSymbolicLink(own.resolve(name), secret);

        assertThatThrownBy(() -> WorkerDirectory.open(own, "w1")).hasMessageContaining(name + " is a link");
        assertThat(secret).hasSize(SECRET.length());
    }
}
