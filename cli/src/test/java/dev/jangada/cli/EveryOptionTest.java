package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.terminal.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Applies the same checks to every command and option, so that new ones are covered automatically. */
class EveryOptionTest {
    /** Matches the default {@code Object.toString} and Java class names, which must not reach the user. */
    private static final Pattern ADDRESS =
            Pattern.compile("\\$\\$Lambda|[\\w$]@\\p{XDigit}{3,}|\\bdev\\.jangada\\.|java\\.");

    static Stream<CommandLine> commands() {
        List<CommandLine> all = new ArrayList<>();
        collect(JangadaCommand.root(new TestTerminal().console(), "", ""), all);
        return all.stream();
    }

    private static void collect(CommandLine command, List<CommandLine> into) {
        into.add(command);
        command.getSubcommands().values().forEach(below -> collect(below, into));
    }

    private static String[] words(CommandLine command, String... more) {
        String name = command.getCommandSpec().qualifiedName();
        List<String> words = new ArrayList<>(Arrays.asList(name.split(" ")).subList(1, name.split(" ").length));
        words.addAll(List.of(more));
        return words.toArray(String[]::new);
    }

    /** Excludes strings and paths: they accept any value, so the command would really run. */
    private static boolean hasForm(OptionSpec option) {
        Class<?> one = option.auxiliaryTypes()[0]; // the element type, for a list
        return option.arity().max() > 0 && one != String.class && one != Path.class;
    }

    @ParameterizedTest
    @MethodSource("commands")
    void invalidValueGivesAReadableMessage(CommandLine command) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (hasForm(option)) {
                TestTerminal console = new TestTerminal();
                assertThat(console.run(words(command, option.longestName() + "=?!")))
                        .isEqualTo(ExitCode.USAGE);
                assertThat(console.err()).contains("?!").doesNotContainPattern(ADDRESS);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpContainsNoJavaInternals(CommandLine command) {
        TestTerminal console = new TestTerminal();
        assertThat(console.run(words(command, "--help"))).isZero();
        assertThat(console.out()).doesNotContainPattern(ADDRESS);
    }
}
