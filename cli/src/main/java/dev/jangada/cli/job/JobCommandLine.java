package dev.jangada.cli.job;

import dev.jangada.api.internal.text.ByteSizes;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.internal.shipping.BuiltInJobs;
import dev.jangada.client.internal.shipping.BuiltInJobs.BuiltInJob;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that {@code run} and {@code plan} share: the job, its inputs and its parameters. */
final class JobCommandLine {
    @Parameters(
            arity = "0..*",
            paramLabel = "[JOB] INPUT...",
            hideParamSyntax = true,
            description = {
                "JOB: a built-in job, a Java source file, or a class in the --jar file. Omit it with --class, --mapper or --reducer.",
                "INPUT: a file, directory, quoted glob pattern or data:NAME. Write NAME=INPUT for a named input."
            })
    private List<String> positionals = new ArrayList<>();

    @Option(
            names = "--reducers",
            paramLabel = "N",
            description = "number of reduce tasks, and thus of output parts; 0 runs only the --mapper")
    private @Nullable Integer reducers;

    @Option(
            names = "--split-size",
            paramLabel = "SIZE",
            description = "input size of a map task, such as 256MiB or 2GB (default: grows with the input)")
    private @Nullable String splitSize;

    @Option(names = "--arg", paramLabel = "KEY=VALUE", description = "an argument for the job; may be repeated")
    private Map<String, String> arguments = new LinkedHashMap<>();

    @Option(names = "--jar", paramLabel = "FILE", description = "the jar that contains the job's classes")
    private @Nullable Path jar;

    @Option(
            names = "--library",
            paramLabel = "FILE",
            description = "an additional jar that the job needs; may be repeated")
    private List<Path> libraries = new ArrayList<>();

    @Option(names = "--class", paramLabel = "NAME", description = "the job's class in the --jar file, instead of JOB")
    private @Nullable String className;

    @Mixin
    private ScriptOptions scripts = new ScriptOptions();

    /** Returns whether the job consists of scripts, which read ahead and therefore cannot skip a record. */
    boolean isScript() {
        return scripts.definesJob();
    }

    /**
     * Builds the job from the parsed arguments.
     *
     * @param command the name of the calling command, for error messages
     * @param schemas finds the key schema and the value schema of a data set, if it exists
     */
    Job job(String command, Terminal terminal, Function<String, Optional<List<String>>> schemas) {
        scripts.check();
        Job job = scripts.ship(isScript() ? scriptJob(schemas) : definition(command), terminal::printMessage);
        boolean namesJob = className == null && !isScript();
        for (String input : namesJob ? positionals.subList(1, positionals.size()) : positionals) {
            job = job.input(input);
        }
        for (Map.Entry<String, String> argument : arguments.entrySet()) {
            job = job.arg(argument.getKey(), argument.getValue());
        }
        for (Path library : libraries) {
            job = job.library(library);
        }
        if (splitSize != null) {
            job = job.splitSize(ByteSizes.parse("--split-size", splitSize));
        }
        return reducers == null || (reducers == 0 && scripts.isStreaming())
                ? job
                : job.reducers(atLeastOne("--reducers", reducers));
    }

    private Job scriptJob(Function<String, Optional<List<String>>> schemas) {
        if (jar != null || className != null || !libraries.isEmpty()) {
            throw CommandException.usage("a job of scripts has no jar: remove --jar, --class and --library");
        }
        return scripts.isStreaming() ? scripts.streamingJob(reducers) : scripts.planJob(schemas);
    }

    /** With {@code --class}, every positional argument is an input. Otherwise the first one names the job. */
    private Job definition(String command) {
        if (className != null) {
            if (jar == null) {
                throw CommandException.usage("--class names a class in a jar: add --jar FILE");
            }
            return Job.jar(jar, className);
        }
        if (positionals.isEmpty()) {
            throw CommandException.usage(
                    "name a JOB to " + command + ", " + (jar == null ? "such as wordcount" : "a class in " + jar)
                            + "; see jangada " + command + " --help");
        }
        String job = positionals.get(0);
        if (jar == null && job.endsWith(".java")) {
            return SourceJob.of(Path.of(job), libraries);
        }
        return jar == null ? builtInJob(job) : Job.jar(jar, job);
    }

    private static Job builtInJob(String name) {
        if (!BuiltInJobs.all().containsKey(name)) {
            throw CommandException.usage("there is no built-in job '" + name
                    + "' (for your own job, name its .java file, or add --jar FILE). The built-in jobs are:\n"
                    + builtIns());
        }
        return Job.builtIn(name);
    }

    private static String builtIns() {
        StringBuilder list = new StringBuilder();
        for (BuiltInJob job : BuiltInJobs.all().values()) {
            list.append(String.format("  %-15s %s", job.name(), job.description()));
            list.append(job.arguments().isEmpty() ? "\n" : "  " + job.arguments() + "\n");
        }
        return list.toString().stripTrailing();
    }

    static int atLeastOne(String option, int number) {
        if (number < 1) {
            throw CommandException.usage(option + " must be at least 1, not " + number);
        }
        return number;
    }
}
