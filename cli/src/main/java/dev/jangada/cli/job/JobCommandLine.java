package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.client.Job;
import dev.jangada.client.internal.shipping.BuiltInJobs;
import dev.jangada.client.internal.shipping.BuiltInJobs.BuiltInJob;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Names a job on a command line: its class, its inputs, and what it is told. */
final class JobCommandLine {
    @Parameters(
            arity = "0..*",
            paramLabel = "[JOB] INPUT...",
            hideParamSyntax = true,
            description = {
                "JOB: a built-in job, or with --jar the class of the job; with --class there is no JOB, only inputs",
                "INPUT: files, directories, globs in quotes, or data:NAME; NAME=INPUT where the job has a name for it"
            })
    private List<String> words = new ArrayList<>();

    @Option(names = "--reducers", paramLabel = "N", description = "number of reduce tasks, and so of parts")
    private @Nullable Integer reducers;

    @Option(names = "--arg", paramLabel = "KEY=VALUE", description = "an argument of the job; may be repeated")
    private Map<String, String> arguments = new LinkedHashMap<>();

    @Option(names = "--jar", paramLabel = "FILE", description = "the jar with the job's classes")
    private @Nullable Path jar;

    @Option(names = "--library", paramLabel = "FILE", description = "another jar that those need; may be repeated")
    private List<Path> libraries = new ArrayList<>();

    @Option(names = "--class", paramLabel = "NAME", description = "the class of the job in the jar, instead of JOB")
    private @Nullable String className;

    /**
     * The job.
     *
     * @param command what is to be done with it
     */
    Job job(String command) {
        Job job = definition(command);
        for (String input : className == null ? words.subList(1, words.size()) : words) {
            job = job.input(input);
        }
        for (Map.Entry<String, String> argument : arguments.entrySet()) {
            job = job.arg(argument.getKey(), argument.getValue());
        }
        for (Path library : libraries) {
            job = job.library(library);
        }
        return reducers == null ? job : job.reducers(atLeastOne("--reducers", reducers));
    }

    /** With {@code --class} every word is an input, so that none is ever taken for something else. */
    private Job definition(String command) {
        if (className != null) {
            if (jar == null) {
                throw CommandException.usage("--class names a class in a jar: add --jar FILE");
            }
            return Job.jar(jar, className);
        }
        if (words.isEmpty()) {
            throw CommandException.usage(
                    "name a JOB to " + command + ", " + (jar == null ? "such as wordcount" : "a class in " + jar)
                            + "; see jangada " + command + " --help");
        }
        String job = words.get(0);
        return jar == null ? builtInJob(job) : Job.jar(jar, job);
    }

    private static Job builtInJob(String name) {
        if (!BuiltInJobs.all().containsKey(name)) {
            throw CommandException.usage("there is no built-in job '" + name
                    + "' (for a job of your own, add --jar FILE). There are:\n" + builtIns());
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
            throw CommandException.usage(option + " is at least 1, not " + number);
        }
        return number;
    }
}
