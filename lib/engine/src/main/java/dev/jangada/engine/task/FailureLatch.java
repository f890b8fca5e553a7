package dev.jangada.engine.task;

import dev.jangada.api.text.Utf8;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Guards the way between the engine and the user code that it calls. Emitters, counters and values ask it whether the thread that
 * uses them may do so: the one that made the latch, until that ends it. And it carries failures of the engine through user code,
 * which may catch what is thrown at it: the first one is kept here, and whoever called the user code asks for it afterwards.
 *
 * <p>A latch made while another one of the thread is open, as for the combiner within an {@code emit}, suspends that one.
 */
public final class FailureLatch implements AutoCloseable {

    private static final ThreadLocal<@Nullable FailureLatch> OF_THREAD = new ThreadLocal<>();

    /** The thread that may use what this latch guards; null when there is none. Others see an old value or null, never themselves. */
    private @Nullable Thread owner = Thread.currentThread();

    private final @Nullable FailureLatch enclosing = OF_THREAD.get();
    private final @Nullable Thread enclosingOwner = enclosing == null ? null : enclosing.owner;

    private volatile @Nullable Exception failure;
    private boolean closed;

    /** A latch for the functions that this thread is about to call. */
    public FailureLatch() {
        if (enclosing == null) {
            Utf8.takeMisuse(); // of an earlier attempt
        } else {
            enclosing.owner = null;
        }
        OF_THREAD.set(this);
    }

    /** Throws unless the thread at hand is the one whose calls this latch guards, and they go on. Asked for each pair. */
    public void checkThread() {
        if (Thread.currentThread() != owner) {
            throw reject(Thread.currentThread());
        }
    }

    private EngineFailure reject(Thread thread) {
        FailureLatch current = OF_THREAD.get();
        if (current == null) {
            return record(new JobContractException(
                    "the job's code used an emitter, a counter or the"
+ " values of a key from another thread ("
                            + thread.getName()
                            + "): return the results from that thread, and emit them"
+ " in the thread that called the function"));
        }
        return current.record(new JobContractException(
                "the job's code used an emitter, a counter or values from an"
+ " earlier call or attempt: use only the objects passed to the"
+ " current call, and do not store them in a static field"));
    }

    /** Keeps a failure, unless there is one already, and returns what to throw at user code. */
    public EngineFailure record(IOException thrown) {
        return recordFirst(thrown);
    }

    /** Keeps a failure, unless there is one already, and returns what to throw at user code. */
    public EngineFailure record(TaskException thrown) {
        return recordFirst(thrown);
    }

    private synchronized EngineFailure recordFirst(Exception thrown) {
        if (failure == null && !closed) {
            failure = thrown;
        }
        return new EngineFailure(thrown);
    }

    /** Whether there was a failure. */
    public boolean isSet() {
        return failure != null;
    }

    /** Throws the failure if there was one. */
    public void check() throws IOException, TaskException {
        Exception kept = failure;
        if (kept instanceof IOException io) {
            throw io;
        } else if (kept instanceof TaskException task) {
            throw task;
        }
    }

    /** Ends all use of what this latch guards, and throws the failure if there was one until now. */
    public void end() throws IOException, TaskException {
        IllegalStateException misuse = Utf8.takeMisuse();
        if (misuse != null) {
            recordFirst(new JobContractException(
                    "the job's code caught and ignored a fatal exception: " + misuse.getMessage()));
        }
        close();
        check();
    }

    /** Ends all use of what this latch guards. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        owner = null;
        if (enclosing == null) {
            OF_THREAD.remove();
        } else {
            enclosing.owner = enclosingOwner;
            OF_THREAD.set(enclosing);
        }
    }

    /** Unwinds user code; the latch that made it has the failure. */
    public static final class EngineFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private EngineFailure(Exception cause) {
            super("the task failed in the engine: " + cause.getMessage(), cause);
        }
    }
}
