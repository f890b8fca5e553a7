package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.internal.JobOption;
import dev.jangada.client.internal.shipping.BuiltInJobs;
import dev.jangada.client.internal.shipping.BuiltInJobs.BuiltInJob;
import dev.jangada.protocol.v1.JobRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    @Option(names = "--jar", paramLabel = "FILE", description = "the jar that contains the job's classes")
    private @Nullable Path jar;

    @Option(names = "--class", paramLabel = "NAME", description = "the job's class in the --jar file, instead of JOB")
    private @Nullable String className;

    @Mixin
    private JobOptions options = new JobOptions(
            JobOption.REDUCERS, JobOption.SPLIT_SIZE, JobOption.ARG, JobOption.LIBRARY, JobOption.PRIORITY);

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
        boolean isMapOnly = scripts.isStreaming() && Integer.valueOf(0).equals(reducers());
        return isMapOnly ? options.apply(job, JobOption.REDUCERS) : options.apply(job);
    }

    private @Nullable Integer reducers() {
        return options.values(JobOption.REDUCERS).stream()
                .map(Integer::valueOf)
                .findFirst()
                .orElse(null);
    }

    private List<Path> libraries() {
        return options.values(JobOption.LIBRARY).stream().map(Path::of).toList();
    }

    private Job scriptJob(Function<String, Optional<List<String>>> schemas) {
        if (jar != null || className != null || !libraries().isEmpty()) {
            throw CommandException.usage("a job of scripts has no jar: remove --jar, --class and --library");
        }
        return scripts.isStreaming() ? scripts.streamingJob(reducers()) : scripts.planJob(schemas);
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
            return SourceJob.of(Path.of(job), libraries());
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

    /** Returns the part of the job's request that is the same when this command line is repeated. */
    JobRequest stablePart(Job job, JobRequest request) {
        return scripts.stablePart(job, request);
    }
}
