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
 * Run files with their footers read, the last ones kept: each partition of a file is asked for in turn, and often those of
 * a thousand files one after the other. Thread-safe.
 */
public final class RunFileCache {

    /** Stands for a whole file where a partition is asked for: a checkpoint copies all of it. */
    public static final int WHOLE = Integer.MAX_VALUE;

    /** What the kept files have together; each takes about 50 bytes. */
    private static final int MAX_PARTITIONS_KEPT = 1 << 18;

    /** The one used last at the end. */
    private final Map<Path, RunFile> cached = new LinkedHashMap<>(16, 0.75f, true);

    private long cachedPartitions;

    /**
     * Where a partition lies in a file.
     *
     * @throws FetchException when the file is missing, corrupt or has no such partition
     * @throws IOException when it cannot be read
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

    /** Forgets files below a directory that is about to go. */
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
