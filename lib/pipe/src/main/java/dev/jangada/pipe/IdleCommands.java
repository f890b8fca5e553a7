package dev.jangada.pipe;

import dev.jangada.common.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps commands alive between the tasks of one step, so that an interpreter loads its libraries and models once for
 * each slot. A command is either here or in use by a task, so there are no more of them than slots. Afterwards, a
 * {@link ForkServer} waits for a later step or job in another set of this kind, the <i>spares</i>. Thread-safe.
 */
public final class IdleCommands implements AutoCloseable {
    /**
     * The next task of a step normally arrives within milliseconds. Until then, the command holds memory that nobody
     * counts.
     */
    private static final Duration MAX_IDLE = Duration.ofSeconds(5);

    /** A person may think this long between two actions of a session. A spare holds only its libraries. */
    private static final Duration MAX_SPARE = Duration.ofMinutes(15);

    private final Duration maxIdle;
    private final int capacity;
    private final Optional<IdleCommands> spares;
    private final Set<IdleCommands> steps = ConcurrentHashMap.newKeySet();
    private final List<Entry> entries = new ArrayList<>();
    private boolean isClosed;

    /** Each period of idleness has its own timer, which distinguishes two entries for one command. */
    private record Entry(List<Object> keys, RunningCommand command, CountDownLatch taken) {}

    private IdleCommands(Duration maxIdle, int capacity, Optional<IdleCommands> spares) {
        this.maxIdle = maxIdle;
        this.capacity = capacity;
        this.spares = spares;
    }

    /** Creates the spares of an executor. Steps that overlap may need more servers than there are slots. */
    public static IdleCommands spares(int slots) {
        return new IdleCommands(MAX_SPARE, 2 * slots, Optional.empty());
    }

    /** Creates the set of a step, which passes its fork servers on to this one. */
    public IdleCommands newStep() {
        IdleCommands step = new IdleCommands(MAX_IDLE, Integer.MAX_VALUE, Optional.of(this));
        steps.add(step);
        return step;
    }

    /** Removes and returns a fork server without a child: a spare, or else one that another step can do without. */
    Optional<RunningCommand> takeForkServer(Object key) {
        return spares.flatMap(all -> all.take(List.of(key))
                .filter(RunningCommand::closeUnlessQuiet)
                .or(() -> all.steps.stream()
                        .flatMap(step -> step.take(List.of(key)).stream())
                        .filter(command -> command.closeUnlessQuiet() && command.endChildOrClose())
                        .findFirst()));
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

    /** Keeps a command for a while, and returns whether it has done so. It may replace the one that is oldest. */
    synchronized boolean keep(List<Object> keys, RunningCommand command) {
        if (!isClosed) {
            entries.reversed().stream()
                    .skip(capacity - 1)
                    .forEach(old -> old.taken().countDown());
            Entry entry = new Entry(keys, command, new CountDownLatch(1));
            entries.add(entry);
            DaemonThreads.start("idle-command", () -> expire(entry));
        }
        return !isClosed;
    }

    private void expire(Entry entry) {
        try {
            boolean unused = entry.taken().await(maxIdle.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (remove(entry)) {
            spares.ifPresentOrElse(entry.command()::becomeSpare, entry.command()::close);
        }
    }

    /** Ends or passes on all idle commands in the background, and keeps no more. */
    @Override
    public synchronized void close() {
        isClosed = true;
        spares.ifPresent(all -> all.steps.remove(this));
        entries.forEach(entry -> entry.taken().countDown());
    }
}
