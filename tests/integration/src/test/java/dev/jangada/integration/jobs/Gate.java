package dev.jangada.integration.jobs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Holds up functions of a job as long as a test wants: a gate is open unless its file is there. */
public record Gate(Path file) {
    private static final long LOOK_EVERY_NANOS = 10_000_000;

    /** One of several gates that share a place. */
    public Gate number(int number) {
        return new Gate(file.resolveSibling(file.getFileName() + "-" + number));
    }

    private Path reached() {
        return file.resolveSibling(file.getFileName() + ".reached");
    }

    /** Whether a function waits, or has waited. */
    public boolean isReached() {
        return Files.exists(reached());
    }

    /** Closes it, before the job begins. */
    public Gate close() {
        try {
            Files.createFile(file);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets all pass, now and later. */
    public void open() {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until it is open. */
    void pass() throws IOException {
        while (Files.exists(file) && !Thread.currentThread().isInterrupted()) {
            Files.write(reached(), new byte[0]);
            LockSupport.parkNanos(LOOK_EVERY_NANOS);
        }
    }
}
