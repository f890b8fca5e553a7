package dev.jangada.cli;

import dev.jangada.cli.admin.ClusterCommand;
import dev.jangada.cli.admin.DoctorCommand;
import dev.jangada.cli.admin.EventsCommand;
import dev.jangada.cli.admin.MastersCommand;
import dev.jangada.cli.admin.SecurityCommand;
import dev.jangada.cli.admin.StatusCommand;
import dev.jangada.cli.admin.SupportCommand;
import dev.jangada.cli.admin.TopCommand;
import dev.jangada.cli.admin.WorkersCommand;
import dev.jangada.cli.job.DataCommand;
import dev.jangada.cli.job.JobsCommand;
import dev.jangada.cli.job.LogsCommand;
import dev.jangada.cli.job.OutputCommand;
import dev.jangada.cli.job.PlanCommand;
import dev.jangada.cli.job.RunCommand;
import dev.jangada.cli.job.WhyCommand;
import dev.jangada.cli.logging.LogProfile;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.server.ConsoleCommand;
import dev.jangada.cli.server.MasterCommand;
import dev.jangada.cli.server.WorkerCommand;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.ResultStream;
import dev.jangada.cli.terminal.Terminal;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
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
 * The {@code jangada} command. Of its many commands it loads only the one that is called, since most of the time of a
 * short command goes into loading classes.
 */
@Command(
        name = "jangada",
        description = "MapReduce that does not lose its coordinator.",
        versionProvider = JangadaCommand.Version.class,
        subcommandsRepeatable = false,
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada run wordcount README.md docs --output counts",
            "  jangada cluster start --dir /tmp/jangada --masters 3 --workers 2",
            "  jangada status --masters PROFILE",
            "%n'jangada COMMAND --help' tells more; 'jangada chaos --help' is about breaking clusters on purpose."
        })
@SuppressWarnings("UnusedVariable") // picocli reads the fields of its options
public final class JangadaCommand {
    private static final Map<String, Function<Terminal, Object>> COMMANDS = commands();
    private static final Set<String> GROUPS = Set.of("jobs", "workers", "masters");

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
        commands.put("plan", PlanCommand::new);
        commands.put("jobs", JobsCommand::new);
        commands.put("why", WhyCommand::new);
        commands.put("logs", LogsCommand::new);
        commands.put("status", StatusCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("top", TopCommand::new);
        commands.put("events", EventsCommand::new);
        commands.put("data", DataCommand::new);
        commands.put("output", OutputCommand::new);
        commands.put("workers", WorkersCommand::new);
        commands.put("masters", MastersCommand::new);
        commands.put("security", SecurityCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("master", terminal -> new MasterCommand(terminal).commandLine());
        commands.put("worker", terminal -> new WorkerCommand(terminal).commandLine());
        commands.put("console", terminal -> new ConsoleCommand(terminal).commandLine());
        commands.put("support", SupportCommand::new);
        commands.put("completion", CompletionCommand::new);
        return commands;
    }

    /** The process's entry. */
    public static void main(String[] arguments) {
        LogProfile.chooseFor(arguments);
        ConnectionWarmUp.begin(arguments);
        ResultStream results = new ResultStream(new FileOutputStream(FileDescriptor.out));
        Terminal terminal = Terminal.ofProcess(results);
        if (!LogProfile.isServer()) {
            System.setOut(System.err); // what the code of an embedded job prints is not a result of this command
        }
        int code;
        try {
            code = execute(terminal, arguments);
        } catch (Error e) { // such as no memory or no thread: what already runs must not hold the process
            terminal.printMessage(ErrorHandler.describe(e));
            Runtime.getRuntime().halt(ExitCode.FAILED);
            throw e;
        }
        int ended = results.endWith(code, terminal);
        terminal.err().flush();
        System.exit(ended);
    }

    /** Runs one command line and returns the exit code. */
    static int execute(Terminal terminal, String... arguments) {
        List<String> words = withDefaultVerb(arguments);
        CommandLine root = root(terminal, words.get(0), words.size() > 1 ? words.get(1) : "");
        return root.execute(words.toArray(String[]::new));
    }

    /** The command line with the one command and verb that are called; with all where there is none of that name. */
    static CommandLine root(Terminal terminal, String first, String verb) {
        CommandLine root = new CommandLine(new JangadaCommand());
        COMMANDS.forEach((name, command) -> {
            if (name.equals(first) || !COMMANDS.containsKey(first)) {
                root.addSubcommand(name, LazySubcommands.complete(command.apply(terminal), verb));
            }
        });
        if (!COMMANDS.containsKey(first)) {
            ServiceLoader.load(CommandExtension.class)
                    .forEach(extension -> root.addSubcommand(extension.name(), extension.command(terminal)));
        }
        ErrorHandler errors = new ErrorHandler(terminal);
        return root.registerConverter(Duration.class, Format::parseDuration)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false) // Keys and names of files may begin with @.
                .setOut(Terminal.writer(terminal.out()))
                .setErr(Terminal.writer(terminal.err()))
                .setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors);
    }

    /** {@code jangada jobs} means {@code jangada jobs list}, and {@code jangada help jobs} is {@code jangada jobs --help}. */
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

    /** The version in the jar's manifest. */
    public static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = JangadaCommand.class.getPackage().getImplementationVersion();
            return new String[] {
                "jangada " + (version == null ? "(not packaged)" : version) + " on Java " + Runtime.version()
            };
        }
    }
}
