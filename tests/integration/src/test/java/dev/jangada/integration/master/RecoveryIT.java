package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.Stage;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests recovery from a single surviving master after the majority is permanently lost. */
@Tag("processes")
class RecoveryIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static TestTerminal run(int code, String... words) {
        TestTerminal console = new TestTerminal();
        assertThat(console.run(words)).as(console.err()).isEqualTo(code);
        return console;
    }

    @Test
    @Tag("scenario:master-majority-lost-for-good")
    void survivingMasterRecoversAndRejectsTheOldMasters() throws IOException {
        Path text = Files.writeString(directory.resolve("text"), "a b a\n@gate\n");
        Path gate = directory.resolve("gate");
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 3, 1)) {
            group.startWorker("w1");
            String job = submitAndWaitForItsMap(group, text, gate);
            group.kill("m2");
            group.kill("m3");
            String home = group.home("m1").toString();
            assertThat(run(ExitCode.FAILED, "masters", "recover", "--directory", home)
                            .err())
                    .contains("another master is running in " + home);
            group.kill("m1");

            TestTerminal asked = run(ExitCode.FAILED, "masters", "recover", "--directory", home);
            assertThat(asked.err())
                    .contains(
                            "the log of master m1 of cluster test-cluster ends with entry ",
                            "will be LOST",
                            "the other masters (m2, m3) are removed permanently",
                            "nothing was changed");
            TestTerminal done =
                    run(ExitCode.SUCCEEDED, "masters", "recover", "--directory", home, "--accept-data-loss");
            assertThat(done.out())
                    .contains("m1 is now the only master of cluster test-cluster, in generation ")
                    .containsPattern(job + " .* paused .*" + directory.resolve("out"));
            group.start("m1");
            assertThat(group.leader()).isEqualTo("m1");

            // One of the old masters returns. Together with the other old master it would form a majority.
            group.start("m2");
            assertThat(group.exitCode("m2")).isEqualTo(ExitCode.FAILED);
            assertThat(group.log("m2")).contains("was recovered without master m2");

            group.start("m4", "--join");
            run(
                    ExitCode.SUCCEEDED,
                    "masters",
                    "add",
                    group.words("m4"),
                    "--masters",
                    group.node("m1").api());
            group.awaitEqual("m1", "m4");
            Files.createFile(gate);
            try (Jangada jangada = Jangada.connect(group.api())) {
                assertThat(jangada.job(job).status().state()).isEqualTo(JobState.PAUSED);
                run(ExitCode.SUCCEEDED, "jobs", "resume", job, "--masters", group.api());
                assertThat(jangada.job(job).await(Timeouts.MEDIUM).state()).isEqualTo(JobState.SUCCEEDED);
                assertThat(jangada.workers())
                        .singleElement()
                        .satisfies(worker -> assertThat(worker.epoch()).isGreaterThan(1_000_000_000L));
            }
            assertThat(Outputs.counts(directory.resolve("out"))).isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));
            group.kill("m1");
            group.start("m1");
            group.awaitEqual("m1", "m4");
        }
    }

    private String submitAndWaitForItsMap(ServerGroup group, Path text, Path gate) {
        try (Jangada jangada = Jangada.connect(group.api())) {
            JobHandle job = jangada.submit(Job.of(GatedWordCount.class)
                    .input(text)
                    .output(directory.resolve("out"))
                    .reducers(1)
                    .arg("gate", gate.toString()));
            await().atMost(Timeouts.MEDIUM)
                    .until(() -> job.status().stages().stream()
                            .anyMatch(stage -> stage.stage() == Stage.MAP && stage.running() == 1));
            group.awaitEqual("m1", "m2", "m3");
            return job.id();
        }
    }
}
