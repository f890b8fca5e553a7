package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.WorkerToken;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A worker's directory for finished map outputs in a memory file system. All of the worker's JVMs share it, and the
 * file system does the accounting. Outputs that do not fit stay on disk.
 */
public final class MapOutputMemory {

    /** Keeps all outputs on disk. */
    public static final MapOutputMemory NONE = new MapOutputMemory("", false);

    /** 1/N of the file system, and 1/N of the host's memory, are kept free. */
    private static final int RESERVED_SHARE = 4;

    /** The absolute path; empty if all outputs stay on disk. */
    private final String directory;

    /** Whether all jobs use it, or only jobs that request it. */
    private final boolean isForAll;

    public MapOutputMemory(String directory, boolean isForAll) {
        this.directory = directory;
        this.isForAll = isForAll;
    }

    public String directory() {
        return directory;
    }

    public boolean isForAll() {
        return isForAll;
    }

    /**
     * Moves a finished run file into memory if there is space.
     *
     * @param holder this worker
     * @return the file's new path; empty if it stays on disk
     */
    public Optional<Path> take(Path runFile, WorkerToken holder, AttemptRef map) {
        if (directory.isEmpty()) {
            return Optional.empty();
        }
        try {
            if (!hasRoom(Files.size(runFile), HostMemory.now())) {
                return Optional.empty();
            }
            JobDirectory job = JobDirectory.of(Path.of(directory), holder.getEpoch(), map.getJob());
            return Optional.of(job.keep(runFile, map));
        } catch (IOException e) {
            return Optional.empty(); // A failed move leaves the file on disk, where it is still usable.
        }
    }

    private boolean hasRoom(long bytes, HostMemory hostId) {
        File store = new File(directory);
        return leavesPart(store.getUsableSpace(), store.getTotalSpace(), bytes)
                && leavesPart(hostId.availableBytes(), hostId.totalBytes(), bytes);
    }

    /** Returns whether the reserved share of {@code total} stays free after using {@code taken} bytes. */
    static boolean leavesPart(long free, long total, long taken) {
        return free - total / RESERVED_SHARE >= taken;
    }
}
