package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only part of a worker's directory that the sandboxed executors of one job see. It exists before the job is known, because a spare
 * executor's mounts are fixed when it starts.
 *
 * <pre>
 * sandboxes/ID/job.writable   what the executors take for the worker's directory: epochs, logs
 * sandboxes/ID/jars           the job's artifacts, read-only
 * sandboxes/ID/memory         a link to a directory in memory with another job.writable, for map outputs
 * jobs/JOB                    a link to sandboxes/ID while that belongs to the job; the worker finds the job's files by it
 * </pre>
 *
 * <p>It is deleted when the last reference is {@link #release released}. Thread-safe.
 */
public final class SandboxDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(SandboxDirectory.class);

    private static final String SANDBOXES = "sandboxes";
    private static final String JOBS = "jobs";
    private static final String MEMORY = "memory";
    private static final String LOGS = "logs";

    /** Guards the links in {@code jobs}: the executors of two epochs can overlap, and have the same job. */
    private static final Object LINKS = new Object();

    private final Path worker;
    private final Path path;
    private final @Nullable Path memory;
    private int references = 1;

    private SandboxDirectory(Path worker, Path path, @Nullable Path memory) {
        this.worker = worker;
        this.path = path;
        this.memory = memory;
    }

    /** Creates an empty one in a worker's directory. The caller holds one reference. */
    public static SandboxDirectory create(Path workerDirectory, MapOutputMemory outputs) throws IOException {
        Path worker = workerDirectory.toRealPath();
        String id = UUID.randomUUID().toString();
        Path path = worker.resolve(SANDBOXES).resolve(id);
        SandboxDirectory made = new SandboxDirectory(worker, path, createMemory(outputs, id));
        try {
            for (Path directory : List.of(made.logs(), made.jars(), made.sharedCache(), made.warmUpSignals())) {
                Files.createDirectories(directory);
            }
            if (made.memory != null) {
                Files.createSymbolicLink(path.resolve(MEMORY), made.memory);
            }
            return made;
        } catch (IOException e) {
            made.release();
            throw e;
        }
    }

    private static @Nullable Path createMemory(MapOutputMemory outputs, String id) {
        if (outputs.directory().isEmpty()) {
            return null;
        }
        try {
            Path directory = Path.of(outputs.directory(), id);
            PrivateDirectories.create(directory.resolve(SandboxFiles.WRITABLE));
            return directory.toRealPath();
        } catch (IOException e) {
            LOG.warn("an executor keeps its map outputs on disk: {}", e.toString());
            return null;
        }
    }

    /** Whether a path is, or lies in, a directory that a sandboxed job can write to. */
    public static boolean contains(Path path) {
        return SandboxFiles.covers(path);
    }

    /**
     * The directories, on disk and in memory, that hold the files of a job or of one of its steps. Each is laid out like a worker's
     * directory, and the second need not exist. Empty if the job has no sandbox on this worker.
     *
     * @param step an id that the masters gave out, or that {@link AttemptNames#checkJob} has accepted
     */
    public static List<Path> rootsOf(Path worker, String step) {
        Path link = worker.resolve(JOBS).resolve(step);
        if (!Files.isSymbolicLink(link) && step.contains("-")) {
            link = link.resolveSibling(step.substring(0, step.lastIndexOf('-'))); // Step job-7-81 belongs to job-7.
        }
        return Files.isSymbolicLink(link)
                ? List.of(
                        link.resolve(SandboxFiles.WRITABLE),
                        link.resolve(MEMORY).resolve(SandboxFiles.WRITABLE))
                : List.of();
    }

    /** Keeps the logs of attempts that were running when the worker died, and deletes all sandboxes. For the start of a worker. */
    static void deleteAll(Path worker) throws IOException {
        for (String job : LogReader.names(worker.resolve(JOBS))) {
            Path logs = worker.resolve(JOBS)
                    .resolve(job)
                    .resolve(SandboxFiles.WRITABLE)
                    .resolve(LOGS);
            for (String step : LogReader.stepsOf(job, logs)) {
                for (String name : LogReader.names(logs.resolve(step))) {
                    keep(
                            logs.resolve(step).resolve(name),
                            worker.resolve(LOGS).resolve(step).resolve(name));
                }
            }
        }
        Trees.delete(worker.resolve(JOBS));
        for (String id : LogReader.names(worker.resolve(SANDBOXES))) {
            delete(worker.resolve(SANDBOXES).resolve(id));
        }
    }

    /** The worker's directory, without symbolic links. */
    public Path worker() {
        return worker;
    }

    /** What the executors take for the worker's directory. */
    public Path writable() {
        return path.resolve(SandboxFiles.WRITABLE);
    }

    /** Where the executors may keep map outputs in memory; empty if they stay on disk. */
    public Optional<Path> writableMemory() {
        return Optional.ofNullable(memory).map(directory -> directory.resolve(SandboxFiles.WRITABLE));
    }

    /** The directory that holds the memory of all workers of this operating system user; empty if this worker has none. */
    public Optional<Path> memoryOfAllWorkers() {
        return Optional.ofNullable(memory).map(Path::getParent).map(Path::getParent);
    }

    /** Where the job's artifacts are; executors must not be able to write there. */
    public Path jars() {
        return path.resolve("jars");
    }

    /** The worker's copies of data sets, which all jobs share. */
    public Path sharedCache() {
        return worker.resolve(WorkerDirectory.CACHE);
    }

    /** Where the worker tells spare executors to pause. It holds nothing of any job. */
    public Path warmUpSignals() {
        return worker.resolve(WorkerDirectory.WARM_UP);
    }

    /** Where a JVM writes its report if it crashes. */
    public Path crashReport() {
        return logs().resolve("hs_err.log");
    }

    private Path logs() {
        return writable().resolve(LOGS);
    }

    /** Makes this the directory in which the worker looks for the files of a job. */
    public void assign(String job) throws IOException {
        Path link = Files.createDirectories(worker.resolve(JOBS)).resolve(AttemptNames.checkJob(job));
        synchronized (LINKS) {
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, target());
        }
    }

    private Path target() {
        return worker.resolve(JOBS).relativize(path);
    }

    /** Undoes {@link #assign}, unless the job has another directory by now. */
    public void unassign(String job) throws IOException {
        Path link = worker.resolve(JOBS).resolve(job);
        synchronized (LINKS) {
            if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target())) {
                Files.delete(link);
            }
        }
    }

    /** Deletes what a built-in job has left, so that its executor can serve another one. */
    public void clear() throws IOException {
        Trees.delete(writable().resolve(WorkerDirectory.EPOCHS));
        Trees.delete(logs());
        Files.createDirectory(logs());
        if (memory != null) {
            Trees.delete(memory.resolve(SandboxFiles.WRITABLE).resolve(WorkerDirectory.EPOCHS));
        }
    }

    /** Makes cached artifacts visible to the executors, by hard links where the file system has them, and returns their paths there. */
    public synchronized List<Path> addJars(List<Path> cached) throws IOException {
        List<Path> visible = new ArrayList<>();
        for (Path jar : cached) {
            Path link = jars().resolve(jar.getFileName());
            if (!Files.exists(link) || !Files.isSameFile(link, jar)) {
                Path draft = path.resolve("jar.new");
                Files.deleteIfExists(draft);
                try {
                    Files.createLink(draft, jar);
                } catch (IOException | UnsupportedOperationException e) {
                    Files.copy(jar, draft, LinkOption.NOFOLLOW_LINKS);
                }
                Files.move(draft, link, StandardCopyOption.ATOMIC_MOVE);
            }
            visible.add(link);
        }
        return visible;
    }

    /** Moves the log of an attempt that has ended to the worker's logs, where it outlives the job. */
    public void keepLog(AttemptRef attempt) {
        Path from = new LogDirectory(logs()).attempt(attempt);
        Path to = new LogDirectory(worker.resolve(LOGS)).attempt(attempt);
        keep(LogDirectory.olderHalf(from), LogDirectory.olderHalf(to));
        keep(from, to);
    }

    /** Moves the report of a JVM that has crashed, if there is one, beside the log of that executor. */
    public void keepCrashReport(Path executorLog) {
        keep(crashReport(), executorLog.resolveSibling("hs_err_" + executorLog.getFileName()));
    }

    private static void keep(Path from, Path to) {
        try {
            SandboxFiles.moveOut(from, to);
        } catch (IOException e) {
            LOG.warn("the log {} is not kept: {}", to, e.toString());
        }
    }

    /** Adds a reference; returns false if the directory is deleted already. */
    public synchronized boolean retain() {
        if (references == 0) {
            return false;
        }
        references++;
        return true;
    }

    /** Drops a reference, and deletes the directory in the calling thread if that was the last one. */
    public void release() {
        synchronized (this) {
            if (--references > 0) {
                return;
            }
        }
        if (memory != null) {
            delete(memory);
        }
        delete(path);
    }

    /** A job can make its files hard to delete. That must not keep the worker from running. */
    private static void delete(Path sandbox) {
        try {
            Trees.delete(sandbox.resolve(SandboxFiles.WRITABLE));
            Trees.delete(sandbox);
        } catch (IOException e) {
            LOG.warn(
                    "could not delete {}; delete it by hand if it is still there after the next start: {}",
                    sandbox,
                    e.toString());
        }
    }
}
