package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.jobs.LoggingJob;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the output of attempts can be read while they run, after they failed, and after their worker has died. */
@Tag("processes")
@LongForm
class JobLogsIT {

    @TempDir
    private Path directory;

    private TestTerminal cluster(String verb, String... more) {
        TestTerminal console = new TestTerminal();
        String[] line = java.util.Arrays.copyOf(
                new String[] {
                    "cluster", verb, "--dir", directory.resolve("cluster").toString()
                },
                4 + more.length);
        System.arraycopy(more, 0, line, 4, more.length);
        assertThat(console.run(line)).as(console.err()).isZero();
        return console;
    }

    @Test
    void logsOutliveTheirWorker() throws IOException {
        String masters = cluster("start", "--master-count", "1", "--worker-count", "1")
                .out()
                .strip();
        Path text = Files.writeString(directory.resolve("text.txt"), "one\n");
        Path gate = directory.resolve("gate");
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle job = jangada.submit(Job.of(LoggingJob.class)
                    .input(text)
                    .output(directory.resolve("out"))
                    .arg("gate", gate.toString()));
            await().atMost(Timeouts.LONG)
                    .untilAsserted(() -> assertThat(logs(masters, job.id()))
                            .contains("map/0/0 on w1, RUNNING", "read from worker w1", "reading one"));

            cluster("kill", "w1");
            await().atMost(Timeouts.LONG)
                    .untilAsserted(() -> assertThat(logs(masters, job.id()))
                            .contains("map/0/0 on w1, LOST", "stored by the masters", "reading one", "map-0-0.log"));
            cluster("restart", "w1");
            Files.createFile(gate);
            job.await(Timeouts.LONG);

            TestTerminal one = new TestTerminal();
            assertThat(one.run("jobs", "logs", job.id(), "map/0/0", "--json", "--masters", masters))
                    .isZero();
            assertThat(one.out()).contains("\"text\" : \"reading one");
            TestTerminal none = new TestTerminal();
            assertThat(none.run("jobs", "logs", job.id(), "map/7", "--masters", masters))
                    .isEqualTo(ExitCode.FAILED);
            assertThat(none.err()).contains("no log of map/7 of " + job.id());
        } finally {
            cluster("stop");
        }
    }

    private static String logs(String masters, String job) {
        TestTerminal console = new TestTerminal();
        int code = console.run("jobs", "logs", job, "--masters", masters);
        return code == ExitCode.SUCCEEDED ? console.out() : "";
    }
}
