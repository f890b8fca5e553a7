package dev.jangada.worker.local;

import dev.jangada.common.Platform;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only part of a worker's directory that the sandboxed executors of one job can see. It is created before the job
 * is known, because a spare executor's mounts are fixed when it starts.
 *
 * <pre>
 * sandboxes/ID/job.writable   acts as the worker's directory for the executors: epochs, logs, tmp
 * sandboxes/ID/jars           the job's artifacts and the settings of storages, read-only
 * sandboxes/ID/root-N         a link to another job.writable, in memory or on another disk; N counts from 0
 * jobs/JOB                    a link to sandboxes/ID, through which the worker finds the job's files
 * </pre>
 *
 * <p>The directory is deleted when the last reference is {@link #release released}. Thread-safe.
 */
public final class SandboxDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(SandboxDirectory.class);

    private static final String SANDBOXES = "sandboxes";
    private static final String JOBS = "jobs";
    private static final String ROOT = "root-";
    private static final String LOGS = "logs";

    /** Guards the links in {@code jobs}. Executors of two epochs can overlap in time and run the same job. */
    private static final Object LINKS = new Object();

    private final Path worker;
    private final Path path;
    private final @Nullable Path memory;
    private final List<Path> disks;
    private final List<Path> ofAllWorkers;
    private int references = 1;

    private SandboxDirectory(Path worker, String id, MapOutputMemory outputs, List<Path> workerDisks) {
        this.worker = worker;
        this.path = worker.resolve(SANDBOXES).resolve(id);
        Optional<Path> workerMemory =
                outputs.directory().isEmpty() ? Optional.empty() : Optional.of(Path.of(outputs.directory()));
        this.memory = workerMemory.flatMap(root -> createRoot(root, id)).orElse(null);
        this.disks = workerDisks.stream()
                .flatMap(root -> createRoot(root, id).stream())
                .toList();
        // A disk that is too full for this sandbox still holds the files of other jobs.
        this.ofAllWorkers = Stream.concat(workerMemory.stream(), workerDisks.stream())
                .map(Path::getParent)
                .toList();
    }

    /** Creates an empty sandbox directory in a worker's directory. The caller holds one reference. */
    public static SandboxDirectory create(Path workerDirectory, MapOutputMemory outputs, List<Path> disks)
            throws IOException {
        SandboxDirectory made = new SandboxDirectory(
                workerDirectory.toRealPath(), UUID.randomUUID().toString(), outputs, disks);
        try {
            for (Path directory :
                    List.of(made.logs(), made.temporary(), made.jars(), made.sharedCache(), made.warmUpSignals())) {
                Files.createDirectories(directory);
            }
            List<Path> roots = made.otherRoots();
            for (int i = 0; i < roots.size(); i++) {
                Files.createSymbolicLink(made.path.resolve(ROOT + i), roots.get(i));
            }
            return made;
        } catch (IOException e) {
            made.release();
            throw e;
        }
    }

    private static Optional<Path> createRoot(Path parent, String id) {
        try {
            Path root = parent.resolve(id).resolve(SandboxFiles.WRITABLE);
            Files.createDirectories(root, Platform.ownerOnly());
            return Optional.of(root.toRealPath());
        } catch (IOException e) {
            LOG.warn("an executor does not use {}: {}", parent, e.toString());
            return Optional.empty();
        }
    }

    /** Returns whether a path is, or is inside, a directory that a sandboxed job can write to. */
    public static boolean contains(Path path) {
        return SandboxFiles.covers(path);
    }

    /**
     * Returns the directories, on disk and in memory, that hold the files of a job or one of its steps. Each has the
     * layout of a worker's directory, and the first is in the worker's directory. The list is empty if the job has no
     * sandbox on this worker.
     *
     * @param step an id from the masters, or one that {@link AttemptNames#checkJob} has accepted
     */
    public static List<Path> rootsOf(Path worker, String step) {
        Path link = worker.resolve(JOBS).resolve(step);
        if (!Files.isSymbolicLink(link) && step.contains("-")) {
            link = link.resolveSibling(step.substring(0, step.lastIndexOf('-'))); // Step job-7-81 belongs to job-7.
        }
        if (!Files.isSymbolicLink(link)) {
            return List.of();
        }
        List<Path> roots = new ArrayList<>(List.of(link.resolve(SandboxFiles.WRITABLE)));
        try {
            for (int i = 0; Files.exists(link.resolve(ROOT + i), LinkOption.NOFOLLOW_LINKS); i++) {
                roots.add(Files.readSymbolicLink(link.resolve(ROOT + i)));
            }
        } catch (IOException e) {
            LOG.debug("the sandbox of {} is being deleted: {}", step, e.toString());
        }
        return roots;
    }

    /**
     * Saves the outputs, and the logs of attempts that were running when the worker died. Then deletes all sandboxes.
     * Called when a worker starts.
     */
    static void deleteAll(Path worker) throws IOException {
        rescueOutputs(worker);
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
        UntrustedFiles.deleteTree(worker.resolve(JOBS));
        for (String id : LogReader.names(worker.resolve(SANDBOXES))) {
            delete(worker.resolve(SANDBOXES).resolve(id));
        }
    }

    /** Moves the outputs out of all sandboxes, so that the worker's next process finds them. */
    static void rescueOutputs(Path worker) {
        LogReader.names(worker.resolve(JOBS)).forEach(job -> KeptOutputs.rescue(worker, job));
    }

    /** Adds the outputs that earlier processes have kept for a job. No executor may have run here yet. */
    public void addKeptOutputs(String job) throws IOException {
        KeptOutputs.share(this, job);
    }

    /** Returns the worker's directory, with symbolic links resolved. */
    public Path worker() {
        return worker;
    }

    /** Returns the directory that acts as the worker's directory for the executors. */
    public Path writable() {
        return path.resolve(SandboxFiles.WRITABLE);
    }

    /** Returns the directory for the temporary files of user code. */
    public Path temporary() {
        return writable().resolve("tmp");
    }

    /** Returns the directory for map outputs in memory, or empty if they stay on disk. */
    public Optional<Path> writableMemory() {
        return Optional.ofNullable(memory);
    }

    /** Returns the executors' directory on each additional disk that was usable when the sandbox was created. */
    public List<Path> writableDisks() {
        return disks;
    }

    /** Returns the directories outside the worker's directory to which the executors can write. */
    public List<Path> otherRoots() {
        return Stream.concat(writableMemory().stream(), disks.stream()).toList();
    }

    /**
     * Returns the directories, in memory and on additional disks, that all workers of this operating system user share.
     */
    public List<Path> directoriesOfAllWorkers() {
        return ofAllWorkers;
    }

    /** Returns whether the sandbox has a directory on each of the worker's disks. */
    public boolean hasAllOf(List<Path> workerDisks) {
        return disks.size() == workerDisks.size();
    }

    /** Returns the directory of the job's artifacts. Executors must not be able to write to it. */
    public Path jars() {
        return path.resolve("jars");
    }

    /** Returns the worker's data set cache, which all jobs share. */
    public Path sharedCache() {
        return worker.resolve(WorkerDirectory.CACHE);
    }

    /** Returns the directory in which the worker creates the file that pauses warm-up. It holds no job data. */
    public Path warmUpSignals() {
        return worker.resolve(WorkerDirectory.WARM_UP);
    }

    /** Returns the file to which a JVM writes its crash report. */
    public Path crashReport() {
        return logs().resolve("hs_err.log");
    }

    private Path logs() {
        return writable().resolve(LOGS);
    }

    /** Assigns this directory to a job, so that the worker looks for the job's files here. */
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

    /** Undoes {@link #assign}, unless the job has since been assigned another directory. */
    public void unassign(String job) throws IOException {
        Path link = worker.resolve(JOBS).resolve(job);
        synchronized (LINKS) {
            if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target())) {
                Files.delete(link);
            }
        }
    }

    /** Deletes the files of a job, so that its executor can run another job. */
    public void clear() throws IOException {
        for (String jar : LogReader.names(jars())) {
            Files.delete(jars().resolve(jar));
        }
        UntrustedFiles.deleteTree(writable().resolve(WorkerDirectory.EPOCHS));
        UntrustedFiles.deleteTree(logs());
        Files.createDirectory(logs());
        for (Path root : otherRoots()) {
            UntrustedFiles.deleteTree(root.resolve(WorkerDirectory.EPOCHS));
        }
    }

    /**
     * Makes cached artifacts visible to the executors, and returns their new paths. Uses hard links if possible, and
     * copies otherwise.
     */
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

    /** Moves the log of a finished attempt to the worker's logs, where it outlives the job. */
    public void keepLog(AttemptRef attempt) {
        Path from = new LogDirectory(logs()).attempt(attempt);
        if (!from.toFile().exists() && !LogDirectory.olderHalf(from).toFile().exists()) {
            return; // Most attempts print nothing. Files.exists would find that out through an exception.
        }
        Path to = new LogDirectory(worker.resolve(LOGS)).attempt(attempt);
        keep(LogDirectory.olderHalf(from), LogDirectory.olderHalf(to));
        keep(from, to);
    }

    /** Moves a JVM crash report, if there is one, next to the executor's log. */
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

    /** Adds a reference. Returns false if the directory has already been deleted. */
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
        otherRoots().stream().map(Path::getParent).forEach(SandboxDirectory::delete);
        delete(path);
    }

    /**
     * Deletes a sandbox. A failure is only logged, because a job can make its files hard to delete and must not stop
     * the worker.
     */
    private static void delete(Path sandbox) {
        try {
            UntrustedFiles.deleteTree(sandbox.resolve(SandboxFiles.WRITABLE));
            UntrustedFiles.deleteTree(sandbox);
        } catch (IOException e) {
            LOG.warn(
                    "could not delete {}; delete it by hand if it is still there after the next start: {}",
                    sandbox,
                    e.toString());
        }
    }
}
