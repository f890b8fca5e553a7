package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs an installed program, and holds its exit code and output. */
public record ExternalCommand(int code, String out) {
    public static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    static Optional<Path> find(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Returns the path of a program. If it is not installed, skips the test and prints the reason. */
    public static Path require(String name) {
        Optional<Path> found = find(name);
        if (found.isEmpty()) {
            System.err.println("SKIPPED: " + name + " is not installed; .ci/run names its package");
        }
        assumeTrue(found.isPresent(), "SKIPPED: " + name + " is not installed");
        return found.orElseThrow();
    }

    public static ExternalCommand run(ProcessBuilder command) {
        try {
            Process process = command.redirectErrorStream(true).start();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new ExternalCommand(process.waitFor(), out);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public static String succeed(String... words) {
        ExternalCommand ran = run(new ProcessBuilder(words));
        assertThat(ran.code).as(ran.out).isZero();
        return ran.out;
    }
}
