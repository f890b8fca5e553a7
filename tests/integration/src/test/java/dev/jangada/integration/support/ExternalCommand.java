package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs an installed program, and holds its exit code and output. */
public record ExternalCommand(int code, String out) {
    public static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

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
