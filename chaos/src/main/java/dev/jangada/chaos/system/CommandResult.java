package dev.jangada.chaos.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The result of a command that has ended.
 *
 * @param exitCode 0 if it succeeded
 * @param output its standard output and standard error, interleaved
 */
public record CommandResult(int exitCode, String output) {
    /** Runs a command with empty input. A command that exceeds the timeout is killed with its descendants. */
    public static CommandResult of(ProcessBuilder command, Duration timeout) throws IOException {
        Path file = Files.createTempFile("jangada-command-", ".out");
        try {
            Process process = command.redirectErrorStream(true)
                    .redirectOutput(file.toFile())
                    .start();
            process.getOutputStream().close();
            boolean hasEnded = awaitEnd(process, timeout);
            String output = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            if (!hasEnded) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new IOException(
                        command.command() + " did not end within " + timeout.toSeconds() + " s; it printed: " + output);
            }
            return new CommandResult(process.exitValue(), output);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Returns false if the process still runs after the timeout, or if the thread is interrupted. */
    public static boolean awaitEnd(Process process, Duration timeout) {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the output, or throws if the command failed. */
    public String orThrow(String what) throws IOException {
        if (exitCode != 0) {
            throw new IOException(what + " failed with exit code " + exitCode + ": " + output.strip());
        }
        return output;
    }
}
