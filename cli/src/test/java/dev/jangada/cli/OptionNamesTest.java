package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that the names of commands and options cannot be mistaken for each other, and that help is short. */
class OptionNamesTest {
    private final TestTerminal console = new TestTerminal();

    private static Stream<OptionSpec> options() {
        return EveryOptionTest.commands().flatMap(command -> command.getCommandSpec().options().stream());
    }

    private static List<String> names() {
        return options().flatMap(option -> Stream.of(option.names())).distinct().toList();
    }

    @Test
    void noNameIsAnotherWithOneMoreLetter() {
        List<String> names = names();
        assertThat(names)
                .filteredOn(name -> names.contains(name.substring(0, name.length() - 1)))
                .isEmpty();
    }

    @Test
    void shortNameIsTheFirstLetterOfALongOne() {
        assertThat(options())
                .filteredOn(option -> !option.longestName()
                        .startsWith("-" + option.shortestName().replace("--", "-")))
                .extracting(OptionSpec::longestName)
                .isEmpty();
    }

    @Test
    void nameIsAFlagANumberOrATextInAllCommands() {
        List<OptionSpec> options = options().toList();
        assertThat(names())
                .filteredOn(name -> options.stream()
                                .filter(option -> option.longestName().equals(name))
                                .map(option -> List.of(
                                        option.arity().max() == 0,
                                        option.paramLabel().equals("N")))
                                .distinct()
                                .count()
                        > 1)
                .isEmpty();
    }

    @Test
    void subcommandsAreWholeWords() {
        assertThat(EveryOptionTest.commands())
                .extracting(command -> command.getCommandName())
                .doesNotContainAnyElementsOf(Set.of("ls", "rm", "delete"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "stream", "plan"})
    void helpFitsOnTwoScreensAndNamesEveryOption(String command) {
        assertThat(console.run(command, "--help")).isZero();
        assertThat(console.out().lines())
                .as(console.out())
                .hasSizeLessThanOrEqualTo(48)
                .allMatch(line -> line.length() <= 80);

        TestTerminal verbose = new TestTerminal();
        assertThat(verbose.run(command, "--help", "--verbose")).isZero();
        for (OptionSpec option : options()
                .filter(each -> each.command().qualifiedName().equals("jangada " + command))
                .toList()) {
            assertThat(console.out().contains(option.longestName()))
                    .as(option.longestName())
                    .isEqualTo(!option.hidden());
        }
        assertThat(verbose.out()).contains("--split-size=SIZE").doesNotContain("--plan");
    }

    @Test
    void everyOptionOfRunHasASubject() {
        assertThat(console.run("run", "--help", "--verbose")).isZero();

        assertThat(console.out())
                .contains(OptionSubject.RESUMING.title() + ":")
                .doesNotContain(OptionSubject.OWN.title() + ":");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run a --mapper cat                       | use jangada stream",
                "run wordcount a --sort=-k1               | use jangada stream",
                "run wordcount a --reducers 2             | instead of --reducers, use --reduce-tasks N",
                "stream a --mapper cat --reducers=2       | instead of --reducers, use --reduce-tasks N",
                "stream a --mapper cat --reducer 2        | --reduce-tasks 2",
                "stream a --mapper cat --json-rows        | use --rows-as-json",
                "stream a --mapper cat --files b          | --file",
                "stream a --mapper cat --jar b            | --jar",
                "stream a --mapper cat --skip-records 1   | reads ahead",
                "stream a                                 | --mapper",
                "run wordcount a -o json                  | instead of -o, use --json or --output DIR",
                "jobs list -o json                        | instead of -o, use --json",
                "status -ojson                            | use --json",
                "jobs watch job-1 --timeout 1s            | use --max-wait TIME",
                "run wordcount a --timeout 1s             | use --max-wait TIME or --deadline TIME",
                "run wordcount a --profile                | use --flight-recorder",
                "plan wordcount a --slots 3               | use --total-slots N",
                "plan wordcount a --sort -k1              | --sort is for a streaming job",
                "why job-1                                | use jangada jobs explain",
                "logs job-1                               | use jangada jobs logs",
                "data ls                                  | use jangada data list",
                "data rm x                                | use jangada data remove",
                "output rm x                              | use jangada output remove",
                "uploads rm --unused                      | use jangada uploads remove",
                "data put x a --key 1                     | use --key-column N",
                "data get x --keys                        | use --keys-only",
                "data compact x --keep 0s                 | use --older-than TIME",
                "cluster start --masters 2                | use --master-count N",
                "cluster start --workers 100              | use --worker-count N",
                "master --bind-host 0.0.0.0               | use --listen-host HOST",
                "master --log-format json                 | use --json-logs or --raft-log-format N",
                "worker --memory-per-slot 1024            | with a unit, such as",
                "worker --cache-size 1024                 | with a unit, such as"
            })
    void mistakeIsRefusedWithTheRightSpelling(String line, String advice) {
        assertThat(console.run(line.split(" +"))).as(console.err()).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains(advice);
    }

    @ParameterizedTest
    @CsvSource({"--memory-per-slot, 1GiB", "--cache-size, 2GB", "--cache-size, 0"})
    void sizesHaveUnits(String option, String size) {
        assertThat(console.run("worker", option, size)).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("id is missing").doesNotContain(option);
    }
}
