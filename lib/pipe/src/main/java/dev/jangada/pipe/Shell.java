package dev.jangada.pipe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts the shells that supervise and guard commands. Thread-safe. */
final class Shell {
    /** Where {@code setsid} exists, a shell gets its own process group, which Ctrl-C on the terminal does not reach. */
    private static final List<String> SETSID = Stream.of("/usr/bin/setsid", "/bin/setsid")
            .filter(file -> Files.isExecutable(Path.of(file)))
            .limit(1)
            .toList();

    private Shell() {}

    /** Prepares a shell that has only the given variables, and whose script gets a mark as {@code $0}. */
    static ProcessBuilder of(Path directory, String script, String mark, Map<String, String> environment) {
        List<String> words = new ArrayList<>(SETSID);
        words.addAll(List.of("/bin/sh", "-c", script, mark));
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    static Process start(ProcessBuilder shell) throws IOException {
        ShippedFiles.EXECUTION.readLock().lock();
        try {
            return shell.start();
        } finally {
            ShippedFiles.EXECUTION.readLock().unlock();
        }
    }
}
