package dev.jangada.chaos.system;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the system commands that faults need. */
public final class SystemCommands {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private SystemCommands() {}

    /** Runs a command for at most a minute, and returns its output. If it fails, the exception includes the output. */
    public static String run(String... command) throws IOException {
        CommandResult result = CommandResult.of(new ProcessBuilder(command), TIMEOUT);
        result.orThrow("'" + String.join(" ", command) + "'");
        return result.output();
    }

    /** Returns a message that lists the commands that are not installed, or empty if all are. */
    public static Optional<String> missing(String... names) {
        List<String> missing =
                Arrays.stream(names).filter(name -> !isThere(name)).toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of("not installed: " + String.join(", ", missing));
    }

    private static boolean isThere(String name) {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.concat(Arrays.stream(path.split(File.pathSeparator)), Stream.of("/usr/sbin", "/sbin"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, name)));
    }

    /** Returns a message if this process is not running as root. */
    public static Optional<String> notRoot() {
        return "root".equals(System.getProperty("user.name"))
                ? Optional.empty()
                : Optional.of("mounting file systems requires root");
    }
}
