package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.core.LogFormat;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades masters one at a time while a job runs. The old version is simulated by this build, restricted to the
 * previous log format. The recorded logs of other tests show that both decide the same.
 */
@Tag("processes")
class UpgradeIT {
    private static final List<String> MASTERS = List.of("m1", "m2", "m3");
    private static final String[] AS_BEFORE = {"--log-format", String.valueOf(LogFormat.LATEST - 1)};

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static boolean holds(ServerGroup group, int format) {
        List<MasterInfo> seen = group.seenBy("m1");
        return seen.size() == MASTERS.size() && seen.stream().allMatch(master -> master.getAgreedFormat() == format);
    }

    @Test
    @Tag("scenario:master-rolling-restart")
    void jobGoesOnWhileMastersAreUpgradedOneAfterTheOther() throws Exception {
        Path text = Files.writeString(directory.resolve("text"), "a b a\n".repeat(1 << 19) + "@gate\n");
        Path gate = directory.resolve("gate");
        try (ServerGroup group = new ServerGroup(directory.resolve("servers"), MASTERS.size(), 0)) {
            for (String master : MASTERS) {
                group.start(master, "--bootstrap", AS_BEFORE[0], AS_BEFORE[1]);
            }
            group.leader();
            group.startWorker("w1");
            try (Jangada jangada = Jangada.connect(group.api())) {
                JobHandle job = jangada.submit(Job.of(GatedWordCount.class)
                        .input(text)
                        .output(directory.resolve("out"))
                        .reducers(2)
                        .arg("gate", gate.toString()));
                await().atMost(Timeouts.MEDIUM)
                        .until(() -> job.status().stages().stream()
                                .anyMatch(stage -> stage.stage() == Stage.MAP
                                        && stage.running() == 1
                                        && stage.committed() == stage.tasks() - 1));
                for (String master : MASTERS) {
                    // Retry, because a master may miss one query. This cannot hide an early upgrade, because the format
                    // never decreases.
                    await().atMost(Timeouts.MEDIUM).until(() -> holds(group, LogFormat.LATEST - 1));
                    group.signal(master, "TERM");
                    group.exitCode(master);
                    group.start(master);
                    group.awaitEqual("m1", "m2", "m3");
                }
                await().atMost(Timeouts.MEDIUM).until(() -> holds(group, LogFormat.LATEST));
                Files.createFile(gate);
                JobStatus status = job.await(Timeouts.MEDIUM);
                assertThat(status.state()).isEqualTo(JobState.SUCCEEDED);
                assertThat(status.attempts().started()).as("nothing ran again").isEqualTo(status.tasks());
            }
            assertThat(Outputs.counts(directory.resolve("out"))).isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));

            group.kill("m3");
            group.start("m3", AS_BEFORE);
            assertThat(group.exitCode("m3")).isEqualTo(ExitCode.FAILED);
            assertThat(group.log("m3")).contains("uses log format " + LogFormat.LATEST);
        }
    }
}
