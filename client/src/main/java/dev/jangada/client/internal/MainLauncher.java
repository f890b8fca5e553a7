package dev.jangada.client.internal;

import dev.jangada.api.JobDefinition;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.classpath.ClassPathLibraries;
import dev.jangada.client.internal.shipping.JobSettings;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** Parses the arguments of {@link Jangada#launch} and runs the job. */
final class MainLauncher {
    private final Iterator<String> arguments;
    private Job job;
    private String masters = "";

    MainLauncher(Job job, List<String> arguments) {
        this.job = job;
        this.arguments = arguments.iterator();
    }

    /**
     * Runs the job that {@code program} defines.
     *
     * @return the final status of the successful job
     * @throws IllegalArgumentException if the arguments do not match {@link #usage}
     */
    static JobStatus launch(Class<? extends JobDefinition> program, List<String> arguments) {
        MainLauncher launcher = new MainLauncher(Job.of(program), arguments);
        launcher.read();
        if (JobSettings.of(launcher.job).token().isPresent() && launcher.isEmbedded()) {
            throw new IllegalArgumentException(
                    "--token requires a cluster, which remembers it: add --masters or set JANGADA_MASTERS");
        }
        launcher.addClassPath(program);
        try (Jangada jangada = launcher.masters.isEmpty() ? Jangada.connect() : Jangada.connect(launcher.masters)) {
            return jangada.run(launcher.job);
        }
    }

    private boolean isEmbedded() {
        return masters.isEmpty()
                && System.getenv().getOrDefault(Jangada.MASTERS_VARIABLE, "").isBlank();
    }

    /** Adds the class path as libraries. A source file already has them, and an embedded cluster needs none. */
    private void addClassPath(Class<?> program) {
        if (!isEmbedded() && JobSettings.of(job).type().isPresent()) {
            for (Path library : ClassPathLibraries.ofProgramWith(program)) {
                job = job.library(library);
            }
        }
    }

    /** Reads all arguments, and returns the job that they describe. */
    JobSettings read() {
        while (arguments.hasNext()) {
            String argument = arguments.next();
            if (!argument.startsWith("--")) {
                job = job.input(argument);
                continue;
            }
            String[] parts = argument.split("=", 2);
            switch (parts[0]) {
                case "--warehouse" -> job = job.warehouse(value(parts));
                case "--token" -> job = job.token(value(parts));
                case "--accept-stale" -> job = job.acceptStale();
                case "--rerun-stale" -> job = job.rerunStale();
                case "--masters" -> masters = value(parts);
                default -> job = apply(parts);
            }
        }
        return JobSettings.of(job);
    }

    private Job apply(String[] parts) {
        for (JobOption option : JobOption.values()) {
            boolean isFlag = option.type() == boolean.class;
            if (option.option().equals(parts[0]) && !(isFlag && parts.length > 1)) {
                return option.apply(job, isFlag ? "" : value(parts));
            }
        }
        throw new IllegalArgumentException(
                "there is no option " + parts[0] + (parts.length > 1 ? "=..." : "") + " here: " + usage());
    }

    /** Returns the text after the equals sign, or else the next argument. */
    private String value(String[] parts) {
        if (parts.length == 1 && !arguments.hasNext()) {
            throw new IllegalArgumentException("missing value for " + parts[0] + ": " + usage());
        }
        return parts.length > 1 ? parts[1] : arguments.next();
    }

    private static String usage() {
        StringBuilder usage = new StringBuilder("the arguments are INPUT... and the options ");
        for (JobOption option : JobOption.values()) {
            usage.append((option.option() + " " + option.label()).strip()).append(", ");
        }
        return usage + "--token TOKEN, --accept-stale, --rerun-stale, --warehouse LOCATION and --masters HOST:PORT,...";
    }
}
