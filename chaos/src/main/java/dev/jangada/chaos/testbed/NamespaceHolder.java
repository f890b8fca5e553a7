package dev.jangada.chaos.testbed;

import dev.jangada.chaos.system.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A process that keeps namespaces alive. It prints {@code ready} when they are set up, and ends when its standard input
 * ends. This JVM holds the only other end of that pipe, so the process cannot outlive it. Thread-safe.
 */
final class NamespaceHolder implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Process process;
    private final Path log;

    NamespaceHolder(List<String> command, Path directory, Path log) throws IOException {
        this.log = log;
        this.process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Waits until the namespaces are set up, and returns the process. */
    ProcessHandle awaitReady() throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!Files.readAllLines(log).contains("ready")) {
            if (CommandResult.awaitEnd(process, POLL)
                    || System.nanoTime() > deadline
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException("the namespaces of the test bed could not be set up; " + log + " says: "
                        + Files.readString(log).strip());
            }
        }
        return process.toHandle();
    }

    /** Ends the process and waits for that. */
    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        if (!CommandResult.awaitEnd(process, TIMEOUT)) {
            process.destroyForcibly();
        }
    }
}
