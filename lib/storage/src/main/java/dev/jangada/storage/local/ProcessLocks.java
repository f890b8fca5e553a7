package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Locks a file in the staging directories of clusters that end with this process. When the process is killed, the system
 * releases the lock, and the next run knows that nobody will come back for the directory. Thread-safe.
 */
public final class ProcessLocks {

    /** By cluster, then by job. A cluster's map is there as long as it lives in this process. */
    private static final Map<String, Map<String, FileChannel>> RUNNING_CLUSTERS = new ConcurrentHashMap<>();

    private ProcessLocks() {}

    /** Says that a cluster has started whose workers all live in this process. */
    public static void clusterStarted(String clusterId) {
        RUNNING_CLUSTERS.put(clusterId, new ConcurrentHashMap<>());
    }

    /** Says that such a cluster has ended, and its jobs with it. */
    public static void clusterEnded(String clusterId) {
        Map<String, FileChannel> locks = RUNNING_CLUSTERS.remove(clusterId);
        if (locks != null) {
            locks.values().forEach(ProcessLocks::close);
        }
    }

    /** Locks a new staging directory if its job ends with this process; none is locked where the file system has no locks. */
    static void lock(StagingLayout staging, JobIdentity job) throws IOException {
        Map<String, FileChannel> locks = RUNNING_CLUSTERS.get(job.cluster());
        if (locks == null) {
            return;
        }
        FileChannel channel =
                FileChannel.open(staging.alive(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            channel.lock();
        } catch (IOException e) {
            close(channel);
            Files.deleteIfExists(staging.alive());
            return;
        }
        FileChannel before = locks.put(job.job(), channel);
        if (before != null) {
            close(before);
        }
    }

    /** Gives the lock of a job back whose staging directory is gone. */
    static void release(JobIdentity job) {
        Map<String, FileChannel> locks = RUNNING_CLUSTERS.get(job.cluster());
        FileChannel channel = locks == null ? null : locks.remove(job.job());
        if (channel != null) {
            close(channel);
        }
    }

    /**
     * Whether the process that a job ended with still lives; empty if the job isn't bound to a process, or nothing can be
     * said.
     */
    static Optional<Boolean> isAlive(StagingLayout staging, JobIdentity owner) {
        if (RUNNING_CLUSTERS.containsKey(owner.cluster())) {
            return Optional.of(true); // looking closer would release the lock: closing any channel of a file does
        }
        Path file = staging.alive();
        try (FileChannel channel = RegularFiles.open(file, StandardOpenOption.WRITE)) {
            return Optional.of(channel.tryLock() == null);
        } catch (OverlappingFileLockException e) {
            return Optional.of(true);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void close(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // the lock ends with the process, then
        }
    }
}
