package dev.jangada.cli;

import dev.jangada.cli.job.PluginCommandLine;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Arranges the help of a command that takes a job. Without {@code --verbose}, it only names the less common options.
 * With it, it describes all options by subject.
 */
final class ShortHelp {
    static final Set<String> COMMANDS = Set.of("run", "stream", "plan");

    private static final Set<String> COMMON = Set.of(
            "--output",
            "--overwrite",
            "--arg",
            "--jar",
            "--library",
            "--mapper",
            "--reducer",
            "--file",
            "--reduce-tasks",
            "--masters",
            "--detach",
            "--console",
            "--json",
            "--graph",
            "--total-slots");

    private ShortHelp() {}

    static void install(CommandLine command) {
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, ShortHelp::options);
    }

    private static String bySubject(Help help, List<OptionSpec> all) {
        StringBuilder text = new StringBuilder();
        OptionSubject.group(all.stream().filter(option -> !option.usageHelp()).toList())
                .forEach((subject, options) -> text.append('\n')
                        .append(subject.title())
                        .append(":\n")
                        .append(help.optionListExcludingGroups(options)));
        return text.toString();
    }

    private static String options(Help help) {
        List<OptionSpec> all = help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .toList();
        if (Boolean.TRUE.equals(help.commandSpec().findOption("--verbose").getValue())) {
            return bySubject(help, all);
        }
        var plugin = help.commandSpec().mixins().get(PluginCommandLine.MIXIN);
        List<OptionSpec> common = all.stream()
                .filter(option -> COMMON.contains(option.longestName())
                        || (plugin != null && plugin.findOption(option.longestName()) != null))
                .toList();
        StringBuilder text = new StringBuilder(help.optionListExcludingGroups(common));
        text.append("\nMore options, which --help --verbose describes:");
        int width = help.commandSpec().usageMessage().width();
        int column = width; // picocli would break a line at a hyphen inside a name.
        for (String name : all.stream()
                .filter(option -> !common.contains(option))
                .map(OptionSpec::longestName)
                .sorted()
                .toList()) {
            if (column + 1 + name.length() > width) {
                text.append("\n ");
                column = 1;
            }
            text.append(' ').append(name);
            column += 1 + name.length();
        }
        return text + "\n";
    }
}
