package dev.jangada.integration.jobs;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Blocks the functions of a job until a test releases them. A gate is closed while its file exists. */
@SuppressCheck(Check.HOST)
public record Gate(Path file) {
    private static final long POLL_INTERVAL_NANOS = 10_000_000;

    /** Returns a numbered gate whose file is next to this gate's file. */
    public Gate number(int number) {
        return new Gate(file.resolveSibling(file.getFileName() + "-" + number));
    }

    private Path reached() {
        return file.resolveSibling(file.getFileName() + ".reached");
    }

    /** Returns whether a function has reached the gate. */
    public boolean isReached() {
        return Files.exists(reached());
    }

    /** Closes the gate. Call this before the job starts. */
    public Gate close() {
        try {
            Files.createFile(file);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens the gate permanently. */
    public void open() {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the gate is open. */
    public void pass() throws IOException {
        while (Files.exists(file) && !Thread.currentThread().isInterrupted()) {
            Files.write(reached(), new byte[0]);
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
    }
}
