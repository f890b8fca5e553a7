package dev.jangada.cli.job;

import static java.util.Objects.requireNonNull;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.internal.JobOption;
import dev.jangada.common.plugin.JobCommand;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The arguments of a command that a plugin adds. The plugin parses its own options, and the job runs as with
 * {@code run}.
 */
public final class PluginCommandLine extends JobCommandLine {
    /** The name of the mixin with the plugin's options. */
    public static final String MIXIN = "plugin";

    /** These options concern a user's own code. */
    private static final List<String> UNUSED = List.of(
            "--arg",
            "--file",
            "--env",
            "--environment",
            "--secret",
            "--skip-records",
            "--require-convergence",
            "--collect");

    private final JobCommand plugin;
    private final CommandLine line;

    private PluginCommandLine(JobCommand plugin, Function<JobCommandLine, Object> command) {
        this.plugin = plugin;
        this.line = new CommandLine(command.apply(this));
        CommandSpec spec = line.getCommandSpec();
        UNUSED.stream().map(spec::findOption).filter(Objects::nonNull).forEach(spec::remove);
        line.addMixin(MIXIN, plugin).setCommandName(plugin.name());
        spec.preprocessor((words, parsing, argument, info) -> {
            // A text that starts with a comment is no option.
            words.replaceAll(word -> word.matches("(?s)--(\\s|[^=]*\\n).*") ? " " + word : word);
            return false;
        });
        var own = requireNonNull(spec.mixins().get(MIXIN)).usageMessage();
        spec.usageMessage()
                .description(own.description())
                .customSynopsis(own.customSynopsis())
                .footer(own.footer());
    }

    /** Returns the command that runs the plugin's job. */
    public static CommandLine run(Terminal terminal, JobCommand plugin) {
        return new PluginCommandLine(plugin, arguments -> new RunCommand(terminal, arguments)).line;
    }

    /** Returns the subcommand of {@code plan} that previews it. */
    public static CommandLine plan(Terminal terminal, JobCommand plugin) {
        return new PluginCommandLine(plugin, arguments -> new PlanCommand(terminal, arguments)).line;
    }

    @Override
    boolean isScript() {
        return false;
    }

    @Override
    Job job(String command, Terminal terminal, Function<String, Optional<List<String>>> schemas) {
        Optional<String> output = Optional.ofNullable(line.getCommandSpec().findOption("--output"))
                .flatMap(option -> option.stringValues().stream().findFirst());
        Job job = Job.of(plugin.definition()).named(plugin.name());
        JobCommand.Prepared prepared = plugin.prepare(command.equals("run") && output.isEmpty(), output.orElse(""));
        prepared.warnings().forEach(terminal::printMessage);
        for (var argument : prepared.arguments().entrySet()) {
            job = job.arg(argument.getKey(), argument.getValue());
        }
        if (prepared.output().isPresent() && command.equals("run")) {
            JobCommand.Output chosen = prepared.output().get();
            job = job.output(chosen.path());
            job = chosen.overwrites() ? job.overwrite() : job;
            boolean isPlain = List.of("", "none", "uncompressed").contains(chosen.compression());
            job = isPlain ? job : JobOption.COMPRESS.apply(job, chosen.compression());
        }
        return complete(job, prepared.inputs(), List.of(), terminal);
    }

    /** Returns whether the user's text asks for the plan of its job. */
    boolean asksForPlan() {
        return plugin.asksForPlan();
    }
}
