package dev.jangada.cli.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.client.Job;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.scripts.ScriptJob;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ScriptOptionsTest {
    private static JobRequest stablePart(String plan, String shippedFiles) {
        JobRequest request = JobRequest.newBuilder()
                .addArguments(Argument.newBuilder().setKey("script.plan.0").setValue(plan))
                .addArtifacts(shippedFiles)
                .build();
        return ScriptOptions.stablePart(Path.of("plan.json"), Job.of(ScriptJob.class), request);
    }

    @Test
    void tokenComparesThePlanButNotTheShippedFiles() {
        assertThat(stablePart("a", "one")).isEqualTo(stablePart("a", "two")).isNotEqualTo(stablePart("b", "one"));
    }
}
