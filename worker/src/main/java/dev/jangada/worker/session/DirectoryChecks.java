package dev.jangada.worker.session;

import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Checks that this host has the shared directories of jobs. The checks run on their own threads, because a mount may
 * hang. Thread-safe; its monitor guards its state.
 */
final class DirectoryChecks {
    /** Bounds the threads that hang. A directory has at most one check at a time. */
    private static final int MAX_RUNNING = 256;

    private static final Executor THREADS = Executors.newCachedThreadPool(DaemonThreads.named("directory-check"));

    private final Map<SharedDirectory, CompletableFuture<String>> running = new HashMap<>();

    /** Returns why this host cannot use a directory, or an empty string if it can. The future may never complete. */
    synchronized CompletableFuture<String> problem(SharedDirectory directory) {
        running.values().removeIf(CompletableFuture::isDone);
        if (running.size() == MAX_RUNNING && !running.containsKey(directory)) {
            return CompletableFuture.completedFuture("too many other directories do not answer");
        }
        return running.computeIfAbsent(directory, key -> CompletableFuture.supplyAsync(() -> check(key), THREADS))
                .copy();
    }

    private static String check(SharedDirectory directory) {
        try {
            DirectoryFingerprint here = DirectoryFingerprint.of(directory.getPath());
            if (!here.exists()) {
                return "it does not exist there";
            } else if (here.inode() != directory.getInode()) {
                return here.isEmpty() ? "it is an empty directory there" : "it is a different directory there";
            }
            return directory.getWritten() && !DirectoryFingerprint.isWritable(directory.getPath())
                    ? "it is not writable there"
                    : "";
        } catch (StorageException | RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
