package dev.jangada.integration.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command with which somebody will check a real cluster, here against a local cluster and an S3 server. */
@LongForm
@Tag("processes")
class FieldTrialIT {
    @Test
    void everyCheckPasses(@TempDir Path directory) throws IOException {
        try (S3Server server = S3Server.start(directory.resolve("s3"))) {
            ProcessBuilder trial = new UserShell(directory)
                    .command("""
                    trap 'jangada cluster stop --dir cluster' EXIT
                    JANGADA_MASTERS=$(jangada cluster start --dir cluster) %s s3://%s/trial 0.1 || cat field-trial/log.txt
                    """.formatted(ExternalCommand.PROJECT.resolve("release/field-trial"), S3Server.BUCKET));
            trial.environment().putAll(server.environment());

            assertThat(ExternalCommand.run(trial).out()).contains("Failed checks: 0.");
        }
    }
}
