package dev.jangada.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ChaosRunCommandIT {
    @Test
    void clusterThatDoesNotStartIsInconclusive(@TempDir Path directory) throws Exception {
        Path printed = directory.resolve("printed");
        ProcessBuilder command = new ProcessBuilder(
                        System.getProperty("jangada.launcher"), "chaos", "run", "--dir", "nodes", "--report", "report")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile());
        command.environment().put("JANGADA_TIMEOUT_SCALE", "which no master accepts");

        int code = command.start().waitFor();

        assertThat(Files.readString(printed))
                .contains("INCONCLUSIVE: the cluster did not start", "timeout-scale", "Logs: ");
        assertThat(code).isEqualTo(ExitCode.INCONCLUSIVE);
        assertThat(directory.resolve("report/logs")).isNotEmptyDirectory();
    }
}
