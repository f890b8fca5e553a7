package dev.jangada.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ChaosRunCommandTest {
    private static CommandException refusal(String... arguments) {
        AtomicReference<CommandException> thrown = new AtomicReference<>();
        CommandLine command = new ChaosExtension().command(Terminal.ofProcess());
        command.setExecutionExceptionHandler((exception, line, result) -> {
            thrown.set((CommandException) exception);
            return 0;
        });
        command.execute(arguments);
        CommandException refusal = thrown.get();
        if (refusal == null) {
            throw new AssertionError("it was not refused");
        }
        return refusal;
    }

    @Test
    void anUnknownKindOfFaultIsNamed() {
        CommandException refusal = refusal("run", "--faults", "kill,fire");
        assertThat(refusal.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(refusal).hasMessageContaining("'fire'").hasMessageContaining("power-cut");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void reportThatCannotBeWrittenIsRefusedBeforeTheRun(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertThat(refusal("run", "--report", file.toString())).hasMessageContainingAll(file.toString(), "--report");
    }
}
