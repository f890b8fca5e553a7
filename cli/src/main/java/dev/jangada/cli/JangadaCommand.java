package dev.jangada.cli;

import dev.jangada.cli.admin.AccessCommand;
import dev.jangada.cli.admin.ClusterCommand;
import dev.jangada.cli.admin.DoctorCommand;
import dev.jangada.cli.admin.EventsCommand;
import dev.jangada.cli.admin.MastersCommand;
import dev.jangada.cli.admin.SecurityCommand;
import dev.jangada.cli.admin.StatusCommand;
import dev.jangada.cli.admin.SupportCommand;
import dev.jangada.cli.admin.TopCommand;
import dev.jangada.cli.admin.UploadsCommand;
import dev.jangada.cli.admin.WorkersCommand;
import dev.jangada.cli.file.CatCommand;
import dev.jangada.cli.file.PackageQueryCommand;
import dev.jangada.cli.file.PackageReadCommand;
import dev.jangada.cli.file.SchemaCommand;
import dev.jangada.cli.init.InitCommand;
import dev.jangada.cli.job.DataCommand;
import dev.jangada.cli.job.HadoopCommand;
import dev.jangada.cli.job.JobsCommand;
import dev.jangada.cli.job.OutputCommand;
import dev.jangada.cli.job.PlanCommand;
import dev.jangada.cli.job.PluginCommandLine;
import dev.jangada.cli.job.RunCommand;
import dev.jangada.cli.job.StreamCommand;
import dev.jangada.cli.logging.LogProfile;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.server.ConsoleCommand;
import dev.jangada.cli.server.MasterCommand;
import dev.jangada.cli.server.WorkerCommand;
import dev.jangada.cli.session.SessionCommand;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.ResultStream;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.Platform;
import dev.jangada.common.plugin.JobCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The entry point of the {@code jangada} command. It builds only the subcommand that was invoked, because class loading
 * dominates the run time of short commands.
 */
@Command(
        name = "jangada",
        description = "Run MapReduce jobs and manage clusters whose coordinator survives failures.",
        versionProvider = JangadaCommand.Version.class,
        subcommandsRepeatable = false,
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada run wordcount books --output counts",
            "  jangada cluster start --dir /tmp/jangada --master-count 3 --worker-count 2",
            "  jangada status --masters PROFILE",
            "%nRun 'jangada COMMAND --help' for details, or 'jangada chaos --help' for fault injection."
        })
@SuppressWarnings("UnusedVariable") // picocli sets and reads the option fields
public final class JangadaCommand {
    private static final Map<String, Function<Terminal, Object>> COMMANDS = commands();
    private static final Set<String> GROUPS = Set.of("jobs", "access", "uploads", "workers", "masters");
    private static final Set<String> NEED_POSIX = Set.of("cluster", "master", "worker", "hadoop", "chaos");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    @Option(names = "--version", versionHelp = true, description = "show the version")
    private boolean version;

    private static Map<String, Function<Terminal, Object>> commands() {
        Map<String, Function<Terminal, Object>> commands = new LinkedHashMap<>();
        commands.put("run", RunCommand::new);
        commands.put("init", InitCommand::new);
        commands.put("stream", terminal -> new StreamCommand(terminal).commandLine());
        commands.put("hadoop", terminal -> new HadoopCommand(terminal).commandLine());
        commands.put("plan", PlanCommand::new);
        commands.put("cat", CatCommand::new);
        commands.put("package-read", PackageReadCommand::new);
        commands.put("package-query", PackageQueryCommand::new);
        commands.put("schema", SchemaCommand::new);
        commands.put("jobs", JobsCommand::new);
        commands.put("status", StatusCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("top", TopCommand::new);
        commands.put("events", EventsCommand::new);
        commands.put("data", DataCommand::new);
        commands.put("output", OutputCommand::new);
        commands.put("uploads", UploadsCommand::new);
        commands.put("access", AccessCommand::new);
        commands.put("workers", WorkersCommand::new);
        commands.put("masters", MastersCommand::new);
        commands.put("security", SecurityCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("master", terminal -> new MasterCommand(terminal).commandLine());
        commands.put("worker", terminal -> new WorkerCommand(terminal).commandLine());
        commands.put("console", terminal -> new ConsoleCommand(terminal).commandLine());
        commands.put("session", terminal -> new SessionCommand(terminal, JangadaCommand::execute));
        commands.put("support", SupportCommand::new);
        commands.put("completion", CompletionCommand::new);
        return commands;
    }

    /** Runs the command and exits the JVM. */
    public static void main(String[] arguments) {
        LogProfile.chooseFor(arguments);
        ConnectionWarmUp.begin(arguments);
        ResultStream results = new ResultStream(new FileOutputStream(FileDescriptor.out));
        Terminal terminal = Terminal.ofProcess(results);
        if (!LogProfile.isServer()) {
            System.setOut(System.err); // Keep the output of an embedded job out of the command's results.
        }
        // The JVM resolves relative paths against the decoded name, which is another directory if decoding failed.
        if (Files.notExists(Path.of("").toAbsolutePath())) {
            terminal.printMessage("the name of the working directory is not valid UTF-8: rename it, or use another");
            System.exit(ExitCode.FAILED);
        }
        int code;
        try {
            code = execute(terminal, arguments);
        } catch (Error e) { // For example, out of memory or threads. Halt, so that running threads cannot keep the
            // process alive.
            terminal.printMessage(ErrorHandler.describe(e));
            Runtime.getRuntime().halt(ExitCode.FAILED);
            throw e;
        }
        int ended = results.endWith(code, terminal);
        terminal.err().flush();
        System.exit(ended);
    }

    /** Runs one command line and returns its exit code. */
    static int execute(Terminal terminal, String... arguments) {
        List<String> words = withDefaultVerb(arguments);
        if (Platform.isWindows() && NEED_POSIX.contains(words.get(0))) {
            terminal.printMessage(Platform.refusal("'jangada " + words.get(0) + "'"));
            return ExitCode.FAILED;
        }
        CommandLine root = root(terminal, words.get(0), words.size() > 1 ? words.get(1) : "");
        return root.execute(words.toArray(String[]::new));
    }

    /**
     * Builds the picocli model for the command {@code first} and its subcommand {@code verb}. If a name is unknown, all
     * alternatives are included, so that help and suggestions are complete.
     */
    static CommandLine root(Terminal terminal, String first, String verb) {
        CommandLine root = new CommandLine(new JangadaCommand());
        Map<String, Function<Terminal, Object>> commands = new LinkedHashMap<>(COMMANDS);
        if (first.equals("plan") || !COMMANDS.containsKey(first)) {
            for (JobCommand plugin : ServiceLoader.load(JobCommand.class)) {
                commands.put(plugin.name(), each -> PluginCommandLine.run(each, plugin));
                if (first.equals("plan") && verb.equals(plugin.name())) {
                    commands.put(
                            "plan",
                            each -> new CommandLine(CommandLine.Model.CommandSpec.create())
                                    .addSubcommand(PluginCommandLine.plan(each, plugin)));
                }
            }
        }
        commands.forEach((name, command) -> {
            if (name.equals(first) || !commands.containsKey(first)) {
                CommandLine line = LazySubcommands.complete(command.apply(terminal), verb);
                if (ShortHelp.COMMANDS.contains(name) || !COMMANDS.containsKey(name)) {
                    ShortHelp.install(line);
                }
                root.addSubcommand(name, line);
            }
        });
        if (!commands.containsKey(first)) {
            ServiceLoader.load(CommandExtension.class)
                    .forEach(extension -> root.addSubcommand(extension.name(), extension.command(terminal)));
        }
        ErrorHandler errors = new ErrorHandler(terminal);
        return root.registerConverter(Duration.class, Format::parseDuration)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false) // Keys and file names may start with @.
                .setOut(Terminal.writer(terminal.out()))
                .setErr(Terminal.writer(terminal.err()))
                .setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors);
    }

    /**
     * Expands shorthands: {@code jobs} becomes {@code jobs list}, and {@code help jobs} becomes {@code jobs --help}.
     */
    private static List<String> withDefaultVerb(String[] arguments) {
        List<String> words = Arrays.asList(arguments);
        if (words.isEmpty()) {
            return List.of("--help");
        }
        if (words.get(0).equals("help")) {
            return Stream.concat(words.stream().skip(1), Stream.of("--help")).toList();
        }
        boolean noVerb = words.size() == 1 || words.get(1).startsWith("-");
        boolean asksForHelp = words.contains("--help") || words.contains("-h");
        if (GROUPS.contains(words.get(0)) && noVerb && !asksForHelp) {
            List<String> complete = new java.util.ArrayList<>(words);
            complete.add(1, "list");
            return complete;
        }
        return words;
    }

    /** Supplies the text for {@code --version}. */
    public static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {Format.version()};
        }
    }
}
