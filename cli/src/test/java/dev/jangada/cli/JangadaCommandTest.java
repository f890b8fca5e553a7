package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JangadaCommandTest {
    private final TestTerminal console = new TestTerminal();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sail                                           | 'sail'",
                "run                                            | JOB",
                "run wordcuont a --output b                     | wordcount",
                "run wordcount --output b                       | at least one INPUT",
                "run wordcount a --compress gzip                | --output DIR",
                "run wordcount a --output b --frobnicate        | --frobnicate",
                "run wordcount a --output b --masters m1        | '''m1'' has no port'",
                "run wordcount a --output b --reduce-tasks 0        | at least 1",
                "run wordcount a --output b --reduce-tasks few      | 'few'",
                "run wordcount a --output b --arg x             | KEY=VALUE",
                "run wordcount a --output b --arg x=1           | unknown job argument",
                "run wordcount a --output b --class X           | add --jar FILE",
                "run wordcount a --output b --detach            | --detach requires a cluster",
                "run wordcount a --output b --max-wait 3x        | not a duration",
                "run --class X a --output b                     | add --jar FILE",
                "run --jar no-such.jar --output b               | JOB",
                "run X a --output b --jar no-such.jar           | no-such.jar does not exist",
                "jobs list                                      | JANGADA_MASTERS",
                "jobs status --masters m1:1                     | JOB",
                "jobs list --limit -1 --masters m1:1            | at least 0",
                "jobs list --json=xml --masters m1:1            | xml",
                "workers drain --masters m1:1                   | WORKER",
                "masters sink --masters m1:1                    | sink"
            })
    void wrongCommandLineExitsWithTwoAndSaysWhy(String line, String complaint) {
        assertThat(console.run(line.split(" +"))).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains(complaint).doesNotContain("\tat ");
        assertThat(console.out()).isEmpty();
    }

    @Test
    void emptyPathIsNotTheCurrentDirectory() {
        assertThat(console.run("run", "wordcount", "", "--output", "b")).isEqualTo(ExitCode.USAGE);
        assertThat(console.run("run", "wordcount", "a", "--output", "")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("the input path is empty", "the output path is empty");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run wordcount %s --output b",
                "run wordcount a --output %s",
                "run wordcount a --output b --cache %s",
                "run wordcount a --output data:b --warehouse %s",
                "cat %s",
                "schema %s"
            })
    void passwordInALocationIsAUsageErrorAndIsNotShown(String line) {
        assertThat(console.run(line.formatted("s3://key:secret@bucket/x").split(" ")))
                .as(console.err())
                .isEqualTo(ExitCode.USAGE);
        assertThat(console.err())
                .contains("s3://...@bucket/x", "AWS_SECRET_ACCESS_KEY")
                .doesNotContain("secret", "internal error");
    }

    @Test
    void unknownJobListsTheBuiltInOnes() {
        console.run("run", "nonsense", "a", "--output", "b");
        assertThat(console.err()).contains("wordcount", "grep", "sort", "maxtemp", "inverted-index", "link-graph");
    }

    @Test
    void mastersOfTheEnvironmentAreChecked() {
        TestTerminal withVariable = new TestTerminal(Map.of("JANGADA_MASTERS", "m1:x"), false);
        assertThat(withVariable.run("jobs")).isEqualTo(ExitCode.USAGE);
        assertThat(withVariable.err()).contains("JANGADA_MASTERS: 'm1:x'");
    }

    @ParameterizedTest
    @CsvSource({"''", "run", "jobs", "jobs list", "jobs watch", "workers", "masters transfer"})
    void everyCommandHasHelp(String command) {
        String[] words = command.isEmpty() ? new String[0] : command.split(" ");
        String[] line = java.util.Arrays.copyOf(words, words.length + 1);
        line[words.length] = "--help";
        assertThat(console.run(line)).isZero();
        assertThat(console.out()).contains("Usage: jangada " + command);
        assertThat(console.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "jobs,    'list status watch cancel explain counters'",
        "workers, 'list drain'",
        "masters, 'list transfer add remove'",
        "cluster, 'start stop'"
    })
    void groupsTellAllTheirVerbs(String group, String verbs) {
        assertThat(console.run(group, "--help")).isZero();
        assertThat(console.out()).contains(verbs.split(" "));
    }

    @Test
    void unknownSubcommandGetsSuggestions() {
        assertThat(console.run("jobs", "lits", "--masters", "m1:1")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("lits", "jobs list");
    }

    @Test
    void versionIsPrinted() {
        assertThat(console.run("--version")).isZero();
        assertThat(console.out()).startsWith("jangada ");
    }

    @Test
    void noArgumentsPrintsHelp() {
        assertThat(console.run()).isZero();
        assertThat(console.out()).contains("run", "jobs", "workers", "masters");
    }
}
