package dev.jangada.storage.fs;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/**
 * Describes the state of a file for a cache. The change time (ctime) shows a replacement that keeps the length and the
 * modification time. It is the same on all clients of a network file system.
 */
public final class FileStamp {
    /** The stamp of a file that does not exist. */
    private static final String MISSING = "none";

    /** Kernels read the clock for file times only once in a tick, and a few file systems keep whole seconds. */
    private static final Duration TICK = Duration.ofMillis(20);

    private static final Duration COARSE_TICK = Duration.ofSeconds(2);

    private FileStamp() {}

    /** Returns the length of a file, and its times of modification and of change in microseconds. */
    public static String of(Path file) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.size() + " " + attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS) + " "
                    + changed(file, attributes).to(TimeUnit.MICROSECONDS);
        } catch (NoSuchFileException e) {
            return MISSING;
        }
    }

    private static FileTime changed(Path file, BasicFileAttributes attributes) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? (FileTime) Files.getAttribute(file, "unix:ctime")
                : attributes.lastModifiedTime();
    }

    /**
     * Waits until another change of a file would give it another stamp. Otherwise:
     *
     * <ol>
     *   <li>A file is written, and a task reads it within the same tick of the clock.
     *   <li>It is overwritten with as many bytes, still in that tick.
     *   <li>Later jobs find the old result under the stamp of the new content.
     * </ol>
     */
    public static void settle(Path file) throws IOException {
        Instant changed = changed(file, Files.readAttributes(file, BasicFileAttributes.class))
                .toInstant();
        Duration tick = changed.equals(changed.truncatedTo(ChronoUnit.SECONDS)) ? COARSE_TICK : TICK;
        Duration age = Duration.between(changed, Instant.now());
        try {
            if (age.abs().compareTo(tick) < 0) {
                Thread.sleep(tick.minus(age).toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + file);
        }
    }
}
