package dev.jangada.worker.job;

import dev.jangada.data.PartCache;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.local.LogDirectory;
import dev.jangada.worker.local.MapOutputMemory;
import dev.jangada.worker.local.WorkerDirectory;
import java.nio.file.Path;

/**
 * Provides attempts with the place where they run.
 *
 * @param worker the worker in its present epoch
 * @param machine the name of the machine, as workers compare it
 * @param directory the worker's directory
 * @param slots how many attempts run at once
 * @param attemptMemoryBytes about how much heap the buffers of an attempt may take
 * @param memory what finished map outputs may take of the machine's memory
 * @param cacheBytes what copies of named data sets may take of the disk
 */
public record ExecutorContext(
        WorkerToken worker,
        String machine,
        Path directory,
        int slots,
        long attemptMemoryBytes,
        MapOutputMemory memory,
        long cacheBytes) {

    /** Keeps map outputs in the worker's directory. */
    public ExecutorContext(WorkerToken worker, String machine, Path directory, int slots, long attemptMemoryBytes) {
        this(worker, machine, directory, slots, attemptMemoryBytes, MapOutputMemory.NONE, 0);
    }

    /** Where attempts log. */
    public LogDirectory logs() {
        return new LogDirectory(directory.resolve("logs"));
    }

    /** Where parts of named data sets are kept. */
    public PartCache cache() {
        return new PartCache(directory.resolve(WorkerDirectory.CACHE), cacheBytes);
    }
}
