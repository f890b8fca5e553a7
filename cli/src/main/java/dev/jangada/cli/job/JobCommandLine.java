package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.internal.JobOption;
import dev.jangada.client.internal.LibraryJars;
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

/** The arguments that describe a job: its program, its inputs and its parameters. Each command has its own subclass. */
abstract class JobCommandLine {
    @Mixin
    private JobOptions options = new JobOptions(
            JobOption.REDUCE_TASKS, JobOption.SPLIT_SIZE, JobOption.CACHE, JobOption.ARG, JobOption.PRIORITY);

    @Mixin
    ScriptOptions scripts = new ScriptOptions();

    /** Returns whether the job consists of scripts, which read ahead and therefore cannot skip a record. */
    abstract boolean isScript();

    /**
     * Builds the job from the parsed arguments.
     *
     * @param command the name of the calling command, for error messages
     * @param schemas finds the key schema and the value schema of a data set, if it exists
     */
    abstract Job job(String command, Terminal terminal, Function<String, Optional<List<String>>> schemas);

    /** Returns the part of the job's request that is the same when this command line is repeated. */
    JobRequest stablePart(Job job, JobRequest request) {
        return request;
    }

    /** Adds the inputs, the shipped files and the shared options, except {@code ignored}, to a job. */
    final Job complete(
            Job program, List<String> inputs, List<String> commands, Terminal terminal, JobOption... ignored) {
        Job job = scripts.ship(program, commands, terminal::printMessage);
        for (String input : inputs) {
            job = job.input(input);
        }
        return options.apply(job, ignored);
    }

    final Job streamingJob(StreamOptions stream, List<String> inputs, Terminal terminal) {
        Integer reducers = options.values(JobOption.REDUCE_TASKS).stream()
                .map(Integer::valueOf)
                .findFirst()
                .orElse(null);
        Job job = stream.job(reducers, scripts.variables(), scripts.secrets());
        boolean isMapOnly = Integer.valueOf(0).equals(reducers);
        JobOption[] ignored = isMapOnly ? new JobOption[] {JobOption.REDUCE_TASKS} : new JobOption[0];
        return stream.withHashes(complete(job, inputs, stream.commands(), terminal, ignored));
    }

    static int atLeastOne(String option, int number) {
        if (number < 1) {
            throw CommandException.usage(option + " must be at least 1, not " + number);
        }
        return number;
    }

    /** The arguments of {@code stream}. */
    static final class OfStream extends JobCommandLine {
        @Parameters(
                arity = "0..*",
                paramLabel = "INPUT...",
                hideParamSyntax = true,
                description = "a file, directory or quoted glob pattern")
        private List<String> inputs = new ArrayList<>();

        @Mixin
        private StreamOptions stream = new StreamOptions();

        @Override
        boolean isScript() {
            return true;
        }

        @Override
        Job job(String command, Terminal terminal, Function<String, Optional<List<String>>> schemas) {
            return streamingJob(stream, inputs, terminal);
        }
    }

    /** The arguments of {@code plan}, which takes those of both {@code run} and {@code stream}. */
    static final class OfPlan extends OfRun {
        @Mixin
        private StreamOptions stream = new StreamOptions();

        @Override
        Job job(String command, Terminal terminal, Function<String, Optional<List<String>>> schemas) {
            if (!stream.definesJob()) {
                stream.requireNone();
                return super.job(command, terminal, schemas);
            } else if (isScript()) {
                throw CommandException.usage("--plan describes the whole job: remove --mapper and --reducer");
            }
            requireNoJar();
            return streamingJob(stream, positionals, terminal);
        }
    }

    /** The arguments of {@code run}. */
    static class OfRun extends JobCommandLine {
        @Parameters(
                arity = "0..*",
                paramLabel = "[JOB] INPUT...",
                hideParamSyntax = true,
                description = {
                    "JOB: a built-in job, a Java source file, or a class in the --jar file.",
                    "INPUT: a file, directory, quoted glob pattern or data:NAME. NAME=INPUT is a named input."
                })
        List<String> positionals = new ArrayList<>();

        @Option(names = "--jar", paramLabel = "FILE", description = "the jar that contains the job's classes")
        private @Nullable Path jar;

        @Option(
                names = "--class",
                paramLabel = "NAME",
                description = "the job's class in the --jar file, instead of JOB")
        private @Nullable String className;

        @Mixin
        private JobOptions library = new JobOptions(JobOption.LIBRARY);

        /** The plan that a language package has written. */
        @Option(names = "--plan", paramLabel = "FILE", hidden = true)
        private @Nullable Path plan;

        @Override
        boolean isScript() {
            return plan != null;
        }

        @Override
        Job job(String command, Terminal terminal, Function<String, Optional<List<String>>> schemas) {
            if (plan != null) {
                Path file = plan;
                requireNoJar();
                return complete(scripts.planJob(file, schemas), positionals, List.of(), terminal);
            } else if (!scripts.variables().isEmpty()) {
                throw CommandException.usage("--env is for a job of scripts: pass a value to a Java job with --arg");
            } else if (!scripts.secrets().isEmpty()) {
                throw CommandException.usage("--secret is for a job of scripts: in a Java job, call job.secret(name)");
            }
            Job job = library.apply(definition(command));
            return complete(
                    job, positionals.subList(className == null ? 1 : 0, positionals.size()), List.of(), terminal);
        }

        @Override
        JobRequest stablePart(Job job, JobRequest request) {
            return plan == null ? request : ScriptOptions.stablePart(plan, job, request);
        }

        final void requireNoJar() {
            if (jar != null || className != null || !libraries().isEmpty()) {
                throw CommandException.usage("a job of scripts has no jar: remove --jar, --class and --library");
            }
        }

        private List<Path> libraries() {
            return library.values(JobOption.LIBRARY).stream()
                    .flatMap(value -> LibraryJars.of(value).stream())
                    .toList();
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
    }
}
