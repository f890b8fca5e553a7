package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that renamed flags, variables and setting keys still work under their former names, which help omits. */
class FormerNamesTest {

    @TempDir
    private Path directory;

    private static TestTerminal run(Map<String, String> environment, String... arguments) {
        TestTerminal terminal = new TestTerminal(environment, false);
        assertThat(terminal.run(arguments)).as(terminal.err()).isEqualTo(ExitCode.SUCCEEDED);
        return terminal;
    }

    @ParameterizedTest
    @CsvSource({
        "run,    --warehouse,           --home",
        "run,    --require-convergence, --settled",
        "events, --problems,            --troubles",
        "events, --subject,             --about",
        "master, --warehouse,           --home",
        "master, --retained-entries,    --entries-kept",
        "worker, --host-id,             --machine"
    })
    void formerFlagIsAcceptedButHidden(String command, String current, String former) {
        assertThat(run(Map.of(), command, "--help").out()).contains(current).doesNotContain(former);
        var parsed = JangadaCommand.root(new TestTerminal().console(), command, "")
                .parseArgs(command, former + "=true")
                .subcommand();
        assertThat(parsed.hasMatchedOption(former)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"master, warehouse, home", "master, retained-entries, entries-kept", "worker, host-id, machine"})
    void formerSettingWorksAsFlagVariableAndKey(String server, String current, String former) throws IOException {
        String variable = "JANGADA_" + former.toUpperCase(Locale.ROOT).replace('-', '_');
        Path file = Files.writeString(directory.resolve("settings"), former + " = 3");

        assertThat(run(Map.of(), server, "--print-config", "--" + former + "=1").out())
                .contains(current + " = 1 ");
        assertThat(run(Map.of(variable, "2"), server, "--print-config").out()).contains(current + " = 2 ");
        assertThat(run(Map.of(), server, "--print-config", "--config=" + file).out())
                .contains(current + " = 3 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--warehouse", "--home"})
    void flagSelectsTheWarehouse(String flag) {
        assertThat(run(Map.of(), "data", "ls", flag, directory.toString()).err())
                .contains(directory.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JANGADA_WAREHOUSE", "JANGADA_HOME"})
    void variableSelectsTheWarehouse(String variable) {
        assertThat(run(Map.of(variable, directory.toString()), "data", "ls").err())
                .contains(directory.toString());
    }

    @Test
    void currentVariableWinsOverTheFormerOne() {
        String current = directory.resolve("current").toString();
        Map<String, String> both = Map.of("JANGADA_WAREHOUSE", current, "JANGADA_HOME", "/former");

        assertThat(run(both, "data", "ls").err()).contains(current);
        assertThat(run(both, "master", "--print-config").out()).contains("warehouse = " + current);
    }
}
