package dev.jangada.integration.client;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.integration.jobs.ResumableJob;
import dev.jangada.integration.support.CommandProcess;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests embedded runs with a state directory. */
@Tag("processes")
class EmbeddedResumeIT {
    @TempDir
    private Path directory;

    private String jangada(int exitCode, List<String> line) {
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(Stream.concat(line.stream(), Stream.of(state())).toArray(String[]::new));
        assertThat(code).as(terminal.err()).isEqualTo(exitCode);
        return terminal.out() + terminal.err();
    }

    private String state() {
        return "--state-dir=" + directory.resolve("state");
    }

    private static void assertFinishedOnce(ResumableJob job) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String part : Outputs.parts(job.output()).keySet()) {
            lines.addAll(Files.readAllLines(job.output().resolve(part)));
        }
        assertThat(lines).containsExactlyInAnyOrder("7 12", "8 2");
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
        assertThat(job.directory().resolve("outputs").toFile().list()).containsExactly("totals");
    }

    @Test
    void failedRunIsResumedWithFixedCode() throws IOException {
        ResumableJob job = ResumableJob.in(directory);
        assertThat(jangada(1, job.run(ResumableJob.BUG))).contains("a bug", "jangada jobs resume job-1 --state-dir");
        String readsItsHost = job.source(code -> code.replace("@SuppressCheck(Check.HOST)", ""));
        assertThat(jangada(1, List.of("jobs", "resume", "job-1", "--jar", readsItsHost)))
                .contains("calls Files.exists");

        assertThat(jangada(0, List.of("jobs", "resume", "job-1", "--jar", job.source(identity()))))
                .contains("steps 1 to 2");

        assertFinishedOnce(job);
    }

    @Test
    @LongForm
    void cancelledRunLeavesNothing() throws IOException {
        ResumableJob job = ResumableJob.in(directory);
        jangada(1, job.run(ResumableJob.BUG));

        assertThat(jangada(0, List.of("jobs", "cancel", "job-1"))).contains("is cancelled");

        assertThat(job.directory().resolve("outputs")).isEmptyDirectory();
    }

    @Test
    @LongForm
    void interruptedRunIsResumed() throws IOException, InterruptedException {
        ResumableJob job = ResumableJob.in(directory);
        Gate gate = job.gate().close();
        Path printed = directory.resolve("printed");
        Process process = new ProcessBuilder(CommandProcess.line(job.run(identity(), state())))
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            await().atMost(Timeouts.LONG).until(gate::isReached);
            assertThat(jangada(1, List.of("jobs", "resume", "job-1"))).contains("cannot start");
            process.destroy(); // SIGTERM runs the same hooks as Ctrl-C.
            process.waitFor();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(printed)).contains("job-1 is paused and keeps", "jangada jobs resume job-1");
        gate.open();

        // The launcher may have compiled the job with a newer JDK than that of this test.
        Process resumed = new ProcessBuilder(CommandProcess.line(List.of("jobs", "resume", "job-1", state())))
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            assertThat(resumed.waitFor()).as(Files.readString(printed)).isZero();
        } finally {
            resumed.destroyForcibly();
        }

        assertFinishedOnce(job);
    }
}
