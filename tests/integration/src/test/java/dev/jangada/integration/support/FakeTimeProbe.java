package dev.jangada.integration.support;

import dev.jangada.cli.JangadaCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/** Lets a test observe the wall clock of another process, through a file. */
public final class FakeTimeProbe {
    private static final long NOTE_EVERY_NANOS = 20_000_000;

    private FakeTimeProbe() {}

    /** Writes the time into a file. */
    static synchronized void note(Path file) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.writeString(next, String.valueOf(System.currentTimeMillis()));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Returns whether the time in the file differs from the real time by about {@code offset}. */
    public static boolean isOff(Path file, Duration offset) {
        try {
            Duration off = Duration.ofMillis(Long.parseLong(Files.readString(file)) - System.currentTimeMillis());
            return off.minus(offset).abs().compareTo(Duration.ofMinutes(10)) < 0;
        } catch (IOException e) {
            return false; // The file has not been written yet.
        }
    }

    /** Runs a {@code jangada} command, and keeps writing the time to the file named by the first argument. */
    public static void main(String[] arguments) {
        Path file = Path.of(arguments[0]);
        Thread noting = new Thread(() -> {
            while (true) {
                note(file);
                LockSupport.parkNanos(NOTE_EVERY_NANOS);
            }
        });
        noting.setDaemon(true);
        noting.start();
        JangadaCommand.main(Arrays.copyOfRange(arguments, 1, arguments.length));
    }
}
