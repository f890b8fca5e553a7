package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The logs of attempts and executors, with one subdirectory per job. Logs outlive their jobs, up to an age and size
 * limit.
 *
 * @param path the directory
 */
public record LogDirectory(Path path) {

    private static final Duration MAX_AGE = Duration.ofDays(7);
    private static final long MAX_BYTES = 256L << 20;

    private record Log(Path file, long bytes, Instant changed) {}

    /** Returns the log of an attempt. The file is created on the first write. */
    public Path attempt(AttemptRef attempt) {
        return path.resolve(attempt.getJob()).resolve(AttemptNames.fileName(attempt) + ".log");
    }

    /** Returns the path to which a full log is rotated. */
    public static Path olderHalf(Path log) {
        return log.resolveSibling(log.getFileName() + ".old");
    }

    /**
     * Returns the log directory of a job's running attempts: the one in the job's sandbox if it has one, and otherwise
     * this one.
     */
    public LogDirectory whileRunning(String job) {
        return SandboxDirectory.rootsOf(
                        Objects.requireNonNull(path.toAbsolutePath().getParent()), job)
                .stream()
                .findFirst()
                .map(root -> new LogDirectory(root.resolve(path.getFileName())))
                .orElse(this);
    }

    /** Returns the log of a child JVM, which holds its output outside of attempts. */
    public Path executor(String job, int number) {
        return path.resolve(AttemptNames.checkJob(job)).resolve("executor-" + number + ".log");
    }

    /**
     * Returns the log of a child JVM that has no job yet. It is renamed to {@link #executor} when the child gets one.
     */
    public Path spare(int number) {
        return path.resolve("spare").resolve("executor-" + number + ".log");
    }

    /** Deletes expired logs, and then the oldest logs until the total size is within the limit. */
    public void prune(Instant now) throws IOException {
        List<Log> logs = list();
        long bytes = logs.stream().mapToLong(Log::bytes).sum();
        for (Log log : logs) {
            if (bytes <= MAX_BYTES && log.changed.isAfter(now.minus(MAX_AGE))) {
                break;
            }
            Files.deleteIfExists(log.file);
            bytes -= log.bytes;
        }
        deleteEmptyDirectories();
    }

    private List<Log> list() throws IOException {
        List<Log> logs = new ArrayList<>();
        try (Stream<Path> files = Files.find(path, 2, (file, attributes) -> attributes.isRegularFile())) {
            for (Path file : (Iterable<Path>) files::iterator) {
                BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
                logs.add(new Log(
                        file, attributes.size(), attributes.lastModifiedTime().toInstant()));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        logs.sort(Comparator.comparing(Log::changed));
        return logs;
    }

    private void deleteEmptyDirectories() throws IOException {
        try (var directories = Files.newDirectoryStream(path, Files::isDirectory)) {
            for (Path directory : directories) {
                try (Stream<Path> entries = Files.list(directory)) {
                    if (entries.findAny().isPresent()) {
                        continue;
                    }
                }
                Files.deleteIfExists(directory);
            }
        }
    }
}
