package dev.jangada.planner.graph;

import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives what the counters of {@code job.counter(name)} are given in one thread, while that thread runs a task.
 *
 * <p>A counter holds no sum of its own. It adds to the scope of the calling thread, so a counter in a static field counts for the
 * task that calls it, whichever call of {@code define} made it. In a thread without a scope it throws, and its task's scope records
 * the failure in case the program catches the exception. Opened and closed by one thread; failures may come from any.
 */
public final class CountingScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable CountingScope> OF_THREAD = new ThreadLocal<>();

    private final ObjLongConsumer<String> sink;
    private final @Nullable CountingScope enclosing = OF_THREAD.get();
    private volatile boolean closed;
    private volatile @Nullable String failure;

    private CountingScope(ObjLongConsumer<String> sink) {
        this.sink = sink;
    }

    /**
     * Opens a scope for the calling thread, and adds 0 to each counter of the graph so that all of them are reported.
     *
     * @param sink takes a name and an amount; throws {@link IllegalArgumentException} to refuse them
     */
    public static CountingScope open(List<BroadcastValue<?>> values, ObjLongConsumer<String> sink) {
        CountingScope scope = new CountingScope(sink);
        for (BroadcastValue<?> value : values) {
            if (value instanceof BroadcastValue.JobCounter counter) {
                counter.reportFailuresTo(scope);
                sink.accept(counter.name(), 0);
            }
        }
        OF_THREAD.set(scope);
        return scope;
    }

    /** Adds to a counter for the task of the calling thread; {@code home} is the last scope opened for the counter's graph. */
    static void add(String name, long n, @Nullable CountingScope home) {
        CountingScope scope = OF_THREAD.get();
        if (scope != null) {
            try {
                scope.sink.accept(name, n);
            } catch (IllegalArgumentException e) {
                throw scope.fail(String.valueOf(e.getMessage()));
            }
        } else if (home != null && !home.closed) {
            throw home.fail("the job's code used counter '" + name + "' in a thread of its own ("
                    + Thread.currentThread().getName()
                    + "): let such threads return what they find, wait for them, and count it in the thread that called"
                    + " the function");
        } else {
            throw new IllegalStateException("counter '" + name + "' can be added to only while a function processes"
                    + " records, in the thread that called it, and not in define");
        }
    }

    private IllegalStateException fail(String message) {
        if (failure == null) {
            failure = message;
        }
        return new IllegalStateException(message);
    }

    /** Says why an addition was refused. If one was, the counts are incomplete and the task must fail. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void close() {
        closed = true;
        if (enclosing == null) {
            OF_THREAD.remove();
        } else {
            OF_THREAD.set(enclosing);
        }
    }
}
