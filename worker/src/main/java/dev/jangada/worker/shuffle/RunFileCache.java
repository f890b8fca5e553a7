package dev.jangada.worker.shuffle;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CorruptSegmentException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A least-recently-used cache of run file footers. Each partition of a file is requested separately, often interleaved
 * with a thousand other files. Thread-safe.
 */
public final class RunFileCache {

    /** The partition number that means the whole file, which a checkpoint copies. */
    public static final int WHOLE = Integer.MAX_VALUE;

    /** The limit on the total number of cached partition entries, each about 50 bytes. */
    private static final int MAX_PARTITIONS_KEPT = 1 << 18;

    /** The files in access order. */
    private final Map<Path, RunFile> cached = new LinkedHashMap<>(16, 0.75f, true);

    private long cachedPartitions;

    /**
     * Returns the position of a partition in a file.
     *
     * @throws FetchException if the file is missing or corrupt, or has no such partition
     * @throws IOException if it cannot be read
     */
    public Extent extent(Path file, int partition) throws IOException {
        RunFile run = known(file);
        if (run == null) {
            run = open(file);
            keep(run);
        }
        if (partition == WHOLE) {
            return new Extent(0, run.bytes(), run.records(), 0);
        }
        if (partition < 0 || partition >= run.partitions()) {
            throw FetchException.gone(file + " has no partition " + partition, null);
        }
        return run.extent(partition);
    }

    private synchronized @Nullable RunFile known(Path file) {
        return cached.get(file);
    }

    private synchronized void keep(RunFile run) {
        if (cached.put(run.path(), run) == null) {
            cachedPartitions += run.partitions();
        }
        Iterator<RunFile> eldest = cached.values().iterator();
        while (cachedPartitions > MAX_PARTITIONS_KEPT && eldest.hasNext()) {
            cachedPartitions -= eldest.next().partitions();
            eldest.remove();
        }
    }

    /** Evicts the files below a directory that is about to be deleted. */
    public synchronized void forget(Path directory) {
        cached.keySet().removeIf(file -> file.startsWith(directory));
        cachedPartitions =
                cached.values().stream().mapToLong(RunFile::partitions).sum();
    }

    private static RunFile open(Path file) throws IOException {
        try {
            return RunFile.open(file);
        } catch (NoSuchFileException e) {
            throw FetchException.missing(e);
        } catch (CorruptSegmentException e) {
            throw FetchException.gone(String.valueOf(e.getMessage()), e);
        }
    }
}
