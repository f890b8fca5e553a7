package dev.jangada.worker.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.planner.JobGraph;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepSecretsTest {
    private static JobRequest reading(String input) {
        return JobRequests.changeWorkerOptions(JobRequest.newBuilder(), options -> options.addSideInputs(input))
                .build();
    }

    @Test
    void noPathLeadsIntoTheDirectory(@TempDir Path root) throws IOException {
        Path file = Files.createDirectories(root.resolve("secrets/bob")).resolve("token");
        Files.writeString(file, "value");
        Files.createSymbolicLink(Files.createDirectory(root.resolve("links")).resolve("link"), file);
        Path harmless = Files.writeString(root.resolve("words"), "a");
        StepSecrets secrets = new StepSecrets(
                JobSecrets.newBuilder().setForbiddenDirectory(root + "/secrets").build());
        JobRequest writing = JobRequest.newBuilder()
                .setOutput(JobRequests.files(root + "/secrets/ana", false))
                .build();

        for (String input : List.of("secrets/bob/token", "secrets/bob/absent", "sec*/*/*", "links")) {
            assertThatThrownBy(() -> secrets.checkPaths(reading(root + "/" + input)), input)
                    .hasMessageContaining("directory of secrets");
        }
        assertThatThrownBy(() -> secrets.checkPaths(writing)).hasMessageContaining("directory of secrets");
        assertThatCode(() -> secrets.checkPaths(reading(harmless.toString()))).doesNotThrowAnyException();
    }

    @Test
    void countersOfTheEngineAndOfDefineKeepTheirNames() {
        StepSecrets secrets = new StepSecrets(
                JobSecrets.newBuilder().putValues("token", "records").build());
        JobGraph graph = JobGraph.of(
                job -> {
                    job.counter("changed records");
                    job.generate(1).discard();
                },
                Arguments.none());
        AttemptOutcome outcome = AttemptOutcome.newBuilder()
                .putAllCounters(Map.of("output.records", 1L, "changed records", 2L, "login records", 3L))
                .build();

        assertThat(secrets.maskCounters(outcome, graph).getCountersMap())
                .isEqualTo(Map.of("output.records", 1L, "changed records", 2L, "login ***", 3L));
    }
}
