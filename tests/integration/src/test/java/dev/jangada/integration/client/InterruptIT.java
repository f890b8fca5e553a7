package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.integration.jobs.ExitingJob;
import dev.jangada.integration.support.CommandProcess;
import dev.jangada.integration.support.FakeMasters;
import dev.jangada.integration.support.JobJar;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a waiting command ends on a signal. The tests send SIGTERM, which runs the same hooks as Ctrl-C. */
@Tag("processes")
class InterruptIT {

    @TempDir
    private Path directory;

    private Process start(String... arguments) throws IOException {
        ProcessBuilder command = new ProcessBuilder(CommandProcess.line(List.of(arguments)))
                .redirectOutput(directory.resolve("out.txt").toFile())
                .redirectError(directory.resolve("err.txt").toFile());
        command.environment()
                .put("TMPDIR", Files.createDirectories(directory.resolve("tmp")).toString());
        return command.start();
    }

    private String err() throws IOException {
        return Files.readString(directory.resolve("err.txt"));
    }

    @Test
    void clusterJobKeepsRunningAndTheWatchCommandIsPrinted() throws IOException, InterruptedException {
        try (FakeMasters masters = new FakeMasters(1)) {
            String addresses = masters.addresses().toString();
            Process process = start("run", "wordcount", "a", "--output", "b", "--masters", addresses);
            await().atMost(Timeouts.LONG).until(() -> masters.watchers() == 1);
            process.destroy();
            assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
            assertThat(err())
                    .contains(
                            "job-1 is still running",
                            "jangada jobs watch job-1 --masters " + addresses,
                            "jangada jobs cancel job-1 --masters " + addresses);
            assertThat(masters.calls()).noneMatch(call -> call.endsWith("CancelJob"));
        }
    }

    @Test
    @LongForm
    void embeddedJobIsCancelledAndNothingIsLeft() throws IOException, InterruptedException {
        String output = directory.resolve("published").toString();
        Process process = start("run", "pause", "--arg", "tasks=100", "--arg", "millis=1000", "--output", output);
        await().atMost(Timeouts.LONG).until(() -> err().contains("map 0/100"));
        process.destroy();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(err()).contains("job-1 is cancelled; nothing was published").doesNotContain("\tat ");
        assertNothingIsLeft();
    }

    private void assertNothingIsLeft() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("tmp", "out.txt", "err.txt");
        }
        assertThat(directory.resolve("tmp"))
                .isDirectoryNotContaining(file -> file.getFileName().toString().startsWith("jangada"));
    }

    @Test
    void userCodeThatExitsIsNamedAndNothingIsLeft() throws IOException, InterruptedException {
        String input = Files.writeString(
                        Files.createDirectories(directory.resolve("tmp")).resolve("in.txt"), "a\nb\n")
                .toString();
        Path jar = JobJar.of(directory.resolve("tmp").resolve("job.jar"), ExitingJob.class);
        String output = directory.resolve("published").toString();
        String name = ExitingJob.class.getName();
        Process process = start("run", name, input, "--jar", jar.toString(), "--output", output);
        assertThat(process.waitFor(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(err())
                .contains(
                        "user code of job-1/map/0/0 called System.exit",
                        "ExitingJob",
                        "throw an exception instead",
                        "job-1 is cancelled; nothing was published")
                .doesNotContain("\tat ");
        assertThat(process.exitValue()).isEqualTo(ExitCode.FAILED);
        assertNothingIsLeft();
    }
}
