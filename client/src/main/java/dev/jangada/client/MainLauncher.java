package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.format.Codec;
import dev.jangada.api.internal.text.ByteSizes;
import dev.jangada.data.Warehouse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** Parses the arguments of {@link Jangada#launch} and runs the job. */
final class MainLauncher {
    private static final String USAGE = "the arguments are INPUT... --output DIR, and optionally --overwrite, --append,"
            + " --warehouse LOCATION, --compress gzip|zstd, --reducers N, --split-size SIZE, --arg KEY=VALUE, --library FILE and --masters HOST:PORT,...";

    private final Iterator<String> arguments;
    private Job job;
    private String masters = "";

    private MainLauncher(Job job, List<String> arguments) {
        this.job = job;
        this.arguments = arguments.iterator();
    }

    /**
     * Runs the job that {@code program} defines.
     *
     * @return the final status of the successful job
     * @throws IllegalArgumentException if the arguments do not match {@link #USAGE}
     */
    static JobStatus launch(Class<? extends JobDefinition> program, List<String> arguments) {
        MainLauncher launcher = new MainLauncher(Job.of(program), arguments);
        launcher.read();
        launcher.addClassPath();
        try (Jangada jangada = launcher.masters.isEmpty() ? Jangada.connect() : Jangada.connect(launcher.masters)) {
            return jangada.run(launcher.job);
        }
    }

    /** Adds the class path as libraries. A source file already has them, and an embedded cluster needs none. */
    private void addClassPath() {
        boolean isEmbedded = masters.isEmpty()
                && System.getenv().getOrDefault(Jangada.MASTERS_VARIABLE, "").isBlank();
        if (!isEmbedded && job.type().isPresent()) {
            for (Path library : JangadaProvider.load().classPathLibraries()) {
                job = job.library(library);
            }
        }
    }

    private void read() {
        while (arguments.hasNext()) {
            String argument = arguments.next();
            int equals = argument.indexOf('=');
            if (!argument.startsWith("--")) {
                job = job.input(argument);
            } else if (argument.equals("--overwrite")) {
                job = job.overwrite();
            } else if (argument.equals("--append")) {
                job = job.append();
            } else if (equals > 0) {
                set(argument.substring(0, equals), argument.substring(equals + 1));
            } else if (arguments.hasNext()) {
                set(argument, arguments.next());
            } else {
                throw new IllegalArgumentException("missing value for " + argument + ": " + USAGE);
            }
        }
    }

    private void set(String name, String value) {
        switch (name) {
            case "--output" -> job = job.output(value);
            case "--reducers" -> job = job.reducers(number(value));
            case "--split-size" -> job = job.splitSize(ByteSizes.parse(name, value));
            case "--warehouse" -> job = job.warehouse(Warehouse.at(value));
            case "--compress" -> job = job.compress(codec(value));
            case "--library" -> job = job.library(Path.of(value));
            case "--masters" -> masters = value;
            case "--arg" -> {
                int equals = value.indexOf('=');
                if (equals < 1) {
                    throw new IllegalArgumentException("--arg takes KEY=VALUE, not '" + value + "'");
                }
                job = job.arg(value.substring(0, equals), value.substring(equals + 1));
            }
            default -> throw new IllegalArgumentException("there is no option " + name + " here: " + USAGE);
        }
    }

    private static Codec codec(String value) {
        for (Codec codec : Codec.values()) {
            if (codec.name().equalsIgnoreCase(value)) {
                return codec;
            }
        }
        throw new IllegalArgumentException("--compress takes gzip or zstd, not '" + value + "'");
    }

    private static int number(String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("--reducers takes a number, not '" + value + "'", e);
        }
    }
}
