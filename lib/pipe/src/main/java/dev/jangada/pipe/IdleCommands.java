package dev.jangada.pipe;

import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps commands alive between the tasks of one step, so that an interpreter loads its libraries and models once for
 * each slot. A command is either here or in use by a task, so there are no more of them than slots. Thread-safe.
 */
public final class IdleCommands implements AutoCloseable {
    /**
     * The next task of a step normally arrives within milliseconds. Until then, the command holds memory that nobody
     * counts.
     */
    private static final long MAX_IDLE_MILLIS = 5_000;

    private final Directory directory;
    private final List<Entry> entries = new ArrayList<>();
    private boolean isClosed;

    /** Creates a directory that lasts as long as the step. */
    @FunctionalInterface
    public interface Directory {
        Path create() throws IOException;
    }

    /** Each period of idleness has its own timer, which distinguishes two entries for one command. */
    private record Entry(List<Object> keys, RunningCommand command, CountDownLatch taken) {}

    /** Creates an empty set, given the place for the working directories of its commands. */
    public IdleCommands(Directory directory) {
        this.directory = directory;
    }

    Path directory() throws IOException {
        return directory.create();
    }

    /** Removes and returns a command that was kept under one of some keys. It prefers the earlier keys. */
    synchronized Optional<RunningCommand> take(List<Object> keys) {
        Optional<Entry> found = keys.stream()
                .flatMap(key -> entries.stream().filter(entry -> entry.keys().contains(key)))
                .findFirst();
        return found.filter(this::remove).map(Entry::command);
    }

    private synchronized boolean remove(Entry entry) {
        entry.taken().countDown();
        return entries.remove(entry);
    }

    /** Keeps a command for a while, and returns whether it has done so. */
    synchronized boolean keep(List<Object> keys, RunningCommand command) {
        if (!isClosed) {
            Entry entry = new Entry(keys, command, new CountDownLatch(1));
            entries.add(entry);
            DaemonThreads.start("idle-command", () -> expire(entry));
        }
        return !isClosed;
    }

    private void expire(Entry entry) {
        try {
            boolean unused = entry.taken().await(MAX_IDLE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (remove(entry)) {
            entry.command().close();
        }
    }

    /** Ends all idle commands in the background, and keeps no more. */
    @Override
    public synchronized void close() {
        isClosed = true;
        entries.forEach(entry -> entry.taken().countDown());
    }
}
