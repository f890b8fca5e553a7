package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds a file lock in the staging directory of each job of an embedded cluster. If the process is killed, the
 * operating system releases the locks, so a later job can tell that the directories are abandoned. The file
 * holds the {@linkplain Mounts#lockScope scope} of the lock. Thread-safe.
 */
public final class ProcessLocks {

    /** The locks by cluster id and then job id. A cluster has an entry while it runs in this process. */
    private static final Map<String, Map<String, FileChannel>> RUNNING_CLUSTERS = new ConcurrentHashMap<>();

    private static final int MAX_SCOPE_BYTES = 1_024;

    private ProcessLocks() {}

    /** Registers a cluster whose workers all run in this process. */
    public static void clusterStarted(String clusterId) {
        RUNNING_CLUSTERS.put(clusterId, new ConcurrentHashMap<>());
    }

    /** Unregisters a cluster and releases the locks of its jobs. */
    public static void clusterEnded(String clusterId) {
        Map<String, FileChannel> locks = RUNNING_CLUSTERS.remove(clusterId);
        if (locks != null) {
            locks.values().forEach(ProcessLocks::close);
        }
    }

    /** Locks a new staging directory if its cluster runs in this process and the file system supports locks. */
    static void lock(StagingLayout staging, JobIdentity job) throws IOException {
        Map<String, FileChannel> locks = RUNNING_CLUSTERS.get(job.cluster());
        if (locks == null) {
            return;
        }
        FileChannel channel =
                FileChannel.open(staging.alive(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            channel.lock();
            String scope = Mounts.lockScope(staging.alive());
            if (!scope.isEmpty()) {
                DurableFiles.writeAll(channel, StandardCharsets.UTF_8.encode(scope));
                channel.force(true);
            }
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

    /** Releases a job's lock. Call it before removing the staging directory, which Windows cannot rename until then. */
    static void release(JobIdentity job) {
        Map<String, FileChannel> locks = RUNNING_CLUSTERS.get(job.cluster());
        FileChannel channel = locks == null ? null : locks.remove(job.job());
        if (channel != null) {
            close(channel);
        }
    }

    /**
     * Returns whether the process of a job's embedded cluster is alive. Returns empty if the job has no lock, or the
     * lock cannot be tested from this host.
     */
    static Optional<Boolean> isAlive(StagingLayout staging, JobIdentity owner) {
        if (RUNNING_CLUSTERS.containsKey(owner.cluster())) {
            return Optional.of(true); // Do not open the file: closing any channel to it releases this process's lock.
        }
        Path file = staging.alive();
        try (FileChannel channel = RegularFiles.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                return Optional.of(true);
            }
            byte[] scope = Channels.newInputStream(channel).readNBytes(MAX_SCOPE_BYTES);
            return new String(scope, StandardCharsets.UTF_8).equals(Mounts.lockScope(file))
                    ? Optional.of(false)
                    : Optional.empty();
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
            // The lock is then released when the process exits.
        }
    }
}
