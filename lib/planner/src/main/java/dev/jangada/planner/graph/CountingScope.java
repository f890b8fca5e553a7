package dev.jangada.planner.graph;

import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Routes additions to user counters to the task that runs on the current thread.
 *
 * <p>A counter holds no sum of its own. It adds to the scope of the calling thread. A counter in a static field
 * therefore counts for the calling task, whichever call of {@code define} created it. On a thread without a scope the
 * counter throws, and the task's scope records the failure in case user code catches the exception.
 *
 * <p>One thread opens and closes a scope. Any thread may record a failure.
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
     * Opens a scope for the calling thread. Adds 0 to each counter among {@code values}, so that unused counters are
     * reported too.
     *
     * @param sink receives a name and an amount, and throws {@link IllegalArgumentException} to reject them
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

    /**
     * Adds to a counter of the calling thread's task. {@code taskScope} is the last scope opened for the counter's
     * graph.
     */
    static void add(String name, long n, @Nullable CountingScope taskScope) {
        CountingScope scope = OF_THREAD.get();
        if (scope != null) {
            try {
                scope.sink.accept(name, n);
            } catch (IllegalArgumentException e) {
                throw scope.fail(String.valueOf(e.getMessage()));
            }
        } else if (taskScope != null && !taskScope.closed) {
            throw taskScope.fail("the job's code used counter '" + name + "' from another thread ("
                    + Thread.currentThread().getName()
                    + "): return the results from that thread, and count"
                    + " them in the thread that called the function");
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

    /**
     * Returns the reason why an addition was rejected. If present, the counters are incomplete and the task must fail.
     */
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
