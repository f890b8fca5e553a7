package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The logs of attempts and executors, with one subdirectory per job. Logs outlive their jobs, until newer logs
 * need the space. There is no limit on their age, because a wrong clock could then delete them.
 */
public final class LogDirectory {

    /** The limit on the jobs with a failed attempt, and that on the other jobs. */
    static final int MAX_JOBS = 1_000;

    /** The limit on the logs of each of those two groups. */
    static final long MAX_BYTES = 128L << 20;

    /** The names of the empty files that describe a job. */
    private static final String FAILED = "failed";

    private static final String INCARNATION = "incarnation-";
    private static final String SPARE = "spare";
    private static final Pattern STEP = Pattern.compile("^(job-[0-9]+)-[0-9]+$");

    /** The directory. */
    private final Path path;

    public LogDirectory(Path path) {
        this.path = path;
    }

    public Path path() {
        return path;
    }

    private record Log(String job, Path file, long bytes, Instant changed) {
        boolean isMarker() {
            return file.endsWith(FAILED) || file.getFileName().toString().startsWith(INCARNATION);
        }
    }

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
        return path.resolve(SPARE).resolve("executor-" + number + ".log");
    }

    /**
     * Records that a job runs on this worker. Job ids are used again in a new incarnation of the cluster, so this
     * deletes the logs that another job with the same id wrote before {@code began}.
     */
    public void begin(String job, String incarnation, Instant began) throws IOException {
        if (isOfAnotherIncarnation(job, incarnation)) {
            for (Log log : list()) {
                if (log.job.equals(job) && (log.isMarker() || log.changed.isBefore(began))) {
                    Files.deleteIfExists(log.file);
                }
            }
        }
        mark(job, INCARNATION + incarnation);
    }

    /** Returns whether the logs under a job's id belong to a job of another incarnation of the cluster. */
    boolean isOfAnotherIncarnation(String job, String incarnation) {
        return LogReader.names(path.resolve(job)).stream()
                .anyMatch(name -> name.startsWith(INCARNATION) && !name.equals(INCARNATION + incarnation));
    }

    /** Records that an attempt of a job or step has failed, so that jobs without failures do not displace its logs. */
    public void markFailed(String step) throws IOException {
        mark(jobOf(step), FAILED);
    }

    private void mark(String job, String name) throws IOException {
        Path directory = Files.createDirectories(path.resolve(AttemptNames.checkJob(job)));
        UntrustedFiles.open(
                        directory.resolve(AttemptNames.checkJob(name)),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)
                .close();
    }

    private static String jobOf(String step) {
        return STEP.matcher(step).replaceFirst("$1");
    }

    /**
     * Deletes the oldest logs that exceed the limits. The limits apply separately to the jobs with a failed attempt and
     * to the others.
     *
     * @param open the jobs that are open on this worker; they lose logs only to the limit on bytes
     */
    public void prune(Set<String> open) throws IOException {
        List<Log> logs = list();
        Set<String> failed = logs.stream()
                .filter(log -> log.file.endsWith(FAILED))
                .map(Log::job)
                .collect(Collectors.toSet());
        for (List<Log> share : logs.stream()
                .collect(Collectors.partitioningBy(log -> failed.contains(log.job)))
                .values()) {
            Set<String> kept = new HashSet<>();
            long bytes = 0;
            for (Log log : share) {
                boolean isKept = open.contains(log.job)
                        || kept.contains(log.job)
                        || (kept.size() < MAX_JOBS && kept.add(log.job));
                bytes += isKept ? log.bytes : 0;
                if (!isKept || (bytes > MAX_BYTES && !log.isMarker())) {
                    Files.deleteIfExists(log.file);
                }
            }
        }
        deleteEmptyDirectories(open);
    }

    /** Returns all files, newest first. A file that belongs to no job counts as a job of its own. */
    private List<Log> list() {
        List<Log> logs = new ArrayList<>();
        for (String name : LogReader.names(path)) {
            Path entry = path.resolve(name);
            boolean isDirectory = Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
            for (String child : isDirectory ? LogReader.names(entry) : List.of("")) {
                Path file = entry.resolve(child);
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    String job = name.equals(SPARE) ? child : jobOf(name);
                    logs.add(new Log(
                            job,
                            file,
                            file.toFile().length(),
                            Instant.ofEpochMilli(file.toFile().lastModified())));
                }
            }
        }
        logs.sort(Comparator.comparing(Log::changed).reversed());
        return logs;
    }

    /** An attempt of an open job may be about to write to an empty directory. */
    private void deleteEmptyDirectories(Set<String> open) {
        for (String name : LogReader.names(path)) {
            if (name.startsWith("job-")
                    && !open.contains(jobOf(name))
                    && Files.isDirectory(path.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                boolean unused = path.resolve(name).toFile().delete(); // It fails unless the directory is empty.
            }
        }
    }
}
