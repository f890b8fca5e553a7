package dev.jangada.worker.local;

import dev.jangada.common.Platform;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Resources;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a running worker, which holds a file lock on it until it is closed. Opening it deletes the
 * sandboxes and jars of earlier runs, and {@link #recoverOutputs} deletes all but their finished outputs. Thread-safe.
 */
public final class WorkerDirectory implements Closeable {

    static final String EPOCHS = "epochs";

    /** The subdirectory for cached parts of data sets. */
    public static final String CACHE = "cache";
    /** The subdirectory in which executors write scratch files while they warm up. */
    public static final String WARM_UP = "warm";

    private static final String LOCK = "worker.lock";

    private static final Logger LOG = LoggerFactory.getLogger(WorkerDirectory.class);

    private final Path path;
    private final String worker;
    private final FileChannel lock;
    private @Nullable ProcessDirectory share;
    private MapOutputMemory memory = MapOutputMemory.NONE;
    private volatile LocalDisks disks = LocalDisks.NONE;
    private String clusterId;

    private WorkerDirectory(Path path, WorkerMarker marker, FileChannel lock) {
        this.path = path;
        this.worker = marker.worker();
        this.clusterId = marker.clusterId();
        this.lock = lock;
    }

    /**
     * Opens a worker's directory, and creates it if necessary.
     *
     * @throws WorkerStartException if it is in use, belongs to another worker, or cannot be accessed
     */
    public static WorkerDirectory open(Path directory, String worker) throws WorkerStartException {
        Path path = directory.toAbsolutePath().normalize();
        FileChannel channel = null;
        try {
            Files.createDirectories(path, Platform.ownerOnly());
            channel = lock(path);
            Optional<WorkerMarker> found = WorkerMarker.read(path);
            if (found.isPresent() && !found.get().worker().equals(worker)) {
                throw new WorkerStartException("The directory " + path + " belongs to worker "
                        + found.get().worker() + ", not to " + worker
                        + ": choose another directory, or start the worker with that id.");
            }
            WorkerMarker marker = found.orElse(new WorkerMarker(worker, ""));
            if (found.isEmpty()) {
                refuseForeignFiles(path);
                marker.write(path);
            }
            SandboxDirectory.deleteAll(path);

            UntrustedFiles.deleteTree(path.resolve(WARM_UP));
            UntrustedFiles.deleteTree(path.resolve("artifacts"));
            Files.createDirectories(path.resolve(EPOCHS));
            Files.createDirectories(path.resolve("artifacts"));
            Files.createDirectories(path.resolve("logs"));
            return new WorkerDirectory(path, marker, channel);
        } catch (IOException e) {
            release(channel);
            throw new WorkerStartException(
                    "Cannot use " + path + " as the worker's directory (" + e
                            + "): check that it is a directory that the worker's user may write to.",
                    e);
        } catch (WorkerStartException e) {
            release(channel);
            throw e;
        }
    }

    /**
     * Enables storing finished map outputs in a memory file system.
     *
     * @throws WorkerStartException if the path is not a usable memory file system
     */
    public synchronized void useMemory(Path fileSystem, boolean forAllJobs) throws WorkerStartException {
        try {
            if (!Files.getFileStore(fileSystem).type().equals("tmpfs")) {
                throw new IOException(fileSystem + " is not in memory");
            }
            share = ProcessDirectory.retake(
                    PrivateDirectories.ofWorkers(fileSystem, user()), identity(), Optional.empty());
            memory = new MapOutputMemory(share.path().toString(), forAllJobs);
        } catch (IOException e) {
            throw new WorkerStartException(
                    "The worker cannot keep map outputs in memory (" + e + "): mount a tmpfs at " + fileSystem
                            + " that its user may write to, or let it keep them on disk.",
                    e);
        }
    }

    /**
     * Keeps the files of attempts on other disks instead of in this directory.
     *
     * @throws WorkerStartException if a path does not exist, or no disk is usable
     */
    public void useDisks(List<Path> paths) throws WorkerStartException {
        try {
            disks = paths.isEmpty()
                    ? LocalDisks.NONE
                    : LocalDisks.open(paths, user(), identity(), path.resolve(WorkerMarker.FILE));
        } catch (IOException e) {
            throw new WorkerStartException("Cannot read " + path + " (" + e + "): check its disk.", e);
        }
    }

    /**
     * Returns the intact outputs of earlier processes, and deletes their other files. Call it once, after choosing the
     * disks. It reads the outputs for up to 10 seconds.
     *
     * @throws WorkerStartException if a file cannot be deleted
     */
    public KeptOutputs recoverOutputs() throws WorkerStartException {
        try {
            return KeptOutputs.recover(roots());
        } catch (IOException e) {
            throw new WorkerStartException("Cannot clean up " + path + " (" + e + "): check its disk.", e);
        }
    }

    /** Saves the outputs in sandboxes, which are deleted with their executors. */
    public void keepOutputs() {
        SandboxDirectory.rescueOutputs(path);
    }

    /** Returns a text that is the same for all processes of this worker. */
    private String identity() {
        return worker + " " + path;
    }

    private UserPrincipal user() throws IOException {
        return Files.getOwner(artifacts()); // This process has just created it.
    }

    /** Returns the worker's directory on each additional disk. */
    public List<Path> disks() {
        return disks.directories().stream().map(ProcessDirectory::path).toList();
    }

    /** Measures the heap, and the disk space that attempts can use without the cache. Blocks if a disk hangs. */
    public Resources measure() {
        emptyCacheIfFull(ResourceUse.of(path));
        return disks.measure(ResourceUse.of(path));
    }

    private static FileChannel lock(Path path) throws IOException, WorkerStartException {
        FileChannel channel =
                UntrustedFiles.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock held;
        try {
            held = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            held = null; // Another worker in this process holds it.
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        if (held == null) {
            channel.close();
            throw new WorkerStartException("The directory " + path
                    + " is in use by another worker process: stop that one, or choose another directory.");
        }
        return channel;
    }

    /** Rejects a non-empty directory that no worker created, because the worker could delete the user's files. */
    private static void refuseForeignFiles(Path path) throws IOException, WorkerStartException {
        try (var entries = Files.newDirectoryStream(path)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (!name.equals(LOCK) && !name.startsWith(WorkerMarker.FILE)) {
                    throw new WorkerStartException("The directory " + path + " is not empty (it holds " + name
                            + ") and was not made by a worker: choose another directory, or an empty one.");
                }
            }
        }
    }

    private static void release(@Nullable FileChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                // The lock is released when the process exits.
            }
        }
    }

    /** Returns the directory's absolute path. */
    public Path path() {
        return path;
    }

    /** Returns the id of the worker's cluster, or an empty string if it has not joined one. */
    public synchronized String clusterId() {
        return clusterId;
    }

    /** Durably records the cluster that the worker has joined. */
    public synchronized void join(String cluster) throws IOException {
        if (!clusterId.equals(cluster)) {
            new WorkerMarker(worker, cluster).write(path);
            clusterId = cluster;
        }
    }

    /** Returns the memory directory for finished map outputs. */
    public synchronized MapOutputMemory memory() {
        return memory;
    }

    /** Returns the directory of the cached jars. */
    public Path artifacts() {
        return path.resolve("artifacts");
    }

    /** Returns the log directory. */
    public LogDirectory logs() {
        return new LogDirectory(path.resolve("logs"));
    }

    /** Deletes a job's files in an epoch, except for its logs. */
    public void forgetJob(long epoch, String job) throws IOException {
        cleanEach(
                rootsOf(job),
                root -> UntrustedFiles.deleteTree(
                        JobDirectory.of(root, epoch, job).path()));
    }

    /** Deletes the file of a committed attempt, with the links to it. */
    public void discard(long epoch, AttemptRef output) throws IOException {
        cleanEach(
                rootsOf(output.getJob()),
                root -> UntrustedFiles.deleteTree(
                        JobDirectory.of(root, epoch, output.getJob()).mapOutput(output)));
    }

    private List<Path> rootsOf(String job) {
        List<Path> roots = new ArrayList<>(roots());
        roots.addAll(SandboxDirectory.rootsOf(path, job));
        return roots;
    }

    /**
     * Deletes the cached parts of data sets if the disk is full. A task that misses one reads from the warehouse. Only
     * tasks shrink the cache otherwise, and a worker with a full disk gets none.
     */
    void emptyCacheIfFull(Resources disk) {
        Path cache = path.resolve(CACHE);
        try {
            if (ResourceUse.isDiskFull(disk)) {
                cleanEach(LogReader.names(cache), name -> UntrustedFiles.deleteTree(cache.resolve(name)));
            }
        } catch (IOException e) {
            LOG.debug("the cache is not emptied before the next measurement: {}", e.toString());
        }
    }

    /** Deletes all files of an epoch, except for logs. */
    public void forgetEpoch(long epoch) throws IOException {
        cleanEach(roots(), root -> UntrustedFiles.deleteTree(JobDirectory.epoch(root, epoch)));
    }

    private List<Path> roots() {
        return Stream.concat(Stream.of(path), otherDirectories().stream().map(ProcessDirectory::path))
                .toList();
    }

    private synchronized List<ProcessDirectory> otherDirectories() {
        return Stream.concat(Stream.ofNullable(share), disks.directories().stream())
                .toList();
    }

    private interface Cleanup<T> {
        void run(T directory) throws IOException;
    }

    /** Continues after a failure, so that a broken disk does not let the others fill up. Throws the last failure. */
    private static <T> void cleanEach(List<T> directories, Cleanup<T> cleanup) throws IOException {
        IOException failure = null;
        for (T directory : directories) {
            try {
                cleanup.run(directory);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Deletes the memory directories of dead workers. */
    public synchronized void deleteLeftMemory() throws IOException {
        if (share != null) {
            share.deleteLeftovers();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (lock) {
            // Memory is always given back. Outputs on disks wait for the next process.
            cleanEach(
                    otherDirectories(),
                    other -> other.close(!other.equals(share) && KeptOutputs.existIn(other.path())));
        }
    }
}
