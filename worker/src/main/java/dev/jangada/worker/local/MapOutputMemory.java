package dev.jangada.worker.local;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.WorkerToken;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Memory for finished map outputs: a directory of the worker in a memory file system, which all its JVMs fill. The file
 * system counts what is in it, so nobody else has to. What does not fit stays on disk.
 *
 * @param directory the directory's absolute path; empty if outputs stay on disk
 * @param isForAll whether all jobs use it, or only those that ask
 */
public record MapOutputMemory(String directory, boolean isForAll) {

    /** None. */
    public static final MapOutputMemory NONE = new MapOutputMemory("", false);

    /** Of the file system and of the machine's memory, one part in so many is left to others. */
    private static final int RESERVED_SHARE = 4;

    /**
     * Moves a finished run file into memory.
     *
     * @param holder this worker
     * @return where it is now; empty if it stays where it was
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
            return Optional.empty(); // a move that fails leaves the file where it was, and there it is as good
        }
    }

    private boolean hasRoom(long bytes, HostMemory machine) {
        File store = new File(directory);
        return leavesPart(store.getUsableSpace(), store.getTotalSpace(), bytes)
                && leavesPart(machine.availableBytes(), machine.totalBytes(), bytes);
    }

    /** Whether others still have their part of the total when so many of the free bytes are taken. */
    static boolean leavesPart(long free, long total, long taken) {
        return free - total / RESERVED_SHARE >= taken;
    }
}
