package dev.jangada.worker.job;

import dev.jangada.data.PartCache;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.local.LogDirectory;
import dev.jangada.worker.local.MapOutputMemory;
import dev.jangada.worker.local.WorkerDirectory;
import java.nio.file.Path;
import java.util.List;

/**
 * The identity and settings of the worker in which an executor runs attempts.
 *
 * @param worker the worker's id and current epoch
 * @param hostId the host id
 * @param directory the worker's directory
 * @param slots the number of attempts that run concurrently
 * @param attemptMemoryBytes the approximate heap that one attempt's buffers may use
 * @param memory the memory directory for finished map outputs
 * @param cacheBytes the disk space for caching named data sets
 * @param disks the directories on additional disks for the files of attempts; empty to use {@code directory}
 */
public record ExecutorContext(
        WorkerToken worker,
        String hostId,
        Path directory,
        int slots,
        long attemptMemoryBytes,
        MapOutputMemory memory,
        long cacheBytes,
        List<Path> disks) {

    /** Creates a context with all map outputs on disk and no data set cache. */
    public ExecutorContext(WorkerToken worker, String hostId, Path directory, int slots, long attemptMemoryBytes) {
        this(worker, hostId, directory, slots, attemptMemoryBytes, MapOutputMemory.NONE, 0, List.of());
    }

    /** Returns the log directory. */
    public LogDirectory logs() {
        return new LogDirectory(directory.resolve("logs"));
    }

    /** Returns the cache for parts of named data sets. */
    public PartCache cache() {
        return new PartCache(directory.resolve(WorkerDirectory.CACHE), cacheBytes);
    }
}
