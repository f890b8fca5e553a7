package dev.jangada.client;

import dev.jangada.api.JobDefinition;
import dev.jangada.client.internal.classpath.ClassPathLibraries;
import dev.jangada.data.Warehouse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** Launches a program from its main method. */
final class MainLauncher {
    private static final String USAGE =
            "write INPUT... --output DIR, and if you like --overwrite, --append, --home PLACE, --reducers N,"
                    + " --arg KEY=VALUE, --library FILE and --masters HOST:PORT,...";

    private final Iterator<String> words;
    private Job job;
    private String masters = "";

    private MainLauncher(Job job, List<String> words) {
        this.job = job;
        this.words = words.iterator();
    }

    /**
     * Runs the job of a program.
     *
     * @return the job, which has succeeded
     * @throws IllegalArgumentException when the words are not as {@link #USAGE} says
     */
    static JobStatus launch(Class<? extends JobDefinition> program, List<String> words) {
        MainLauncher launcher = new MainLauncher(Job.of(program), words);
        launcher.read();
        launcher.addClassPath();
        try (Jangada jangada = launcher.masters.isEmpty() ? Jangada.connect() : Jangada.connect(launcher.masters)) {
            return jangada.run(launcher.job);
        }
    }

    /** A source file has its libraries already, and an embedded cluster has the class path itself. */
    private void addClassPath() {
        boolean isEmbedded = masters.isEmpty()
                && System.getenv().getOrDefault(Jangada.MASTERS_VARIABLE, "").isBlank();
        if (!isEmbedded && job.type().isPresent()) {
            for (Path library : ClassPathLibraries.ofThisProgram()) {
                job = job.library(library);
            }
        }
    }

    private void read() {
        while (words.hasNext()) {
            String word = words.next();
            int equals = word.indexOf('=');
            if (!word.startsWith("--")) {
                job = job.input(word);
            } else if (word.equals("--overwrite")) {
                job = job.overwrite();
            } else if (word.equals("--append")) {
                job = job.append();
            } else if (equals > 0) {
                set(word.substring(0, equals), word.substring(equals + 1));
            } else if (words.hasNext()) {
                set(word, words.next());
            } else {
                throw new IllegalArgumentException("nothing follows " + word + ": " + USAGE);
            }
        }
    }

    private void set(String name, String value) {
        switch (name) {
            case "--output" -> job = job.output(value);
            case "--reducers" -> job = job.reducers(number(value));
            case "--home" -> job = job.warehouse(Warehouse.at(value));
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

    private static int number(String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("--reducers takes a number, not '" + value + "'", e);
        }
    }
}
