package dev.jangada.engine.task;

import dev.jangada.api.internal.EngineAccess;
import dev.jangada.planner.transform.Throwables;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Guards the boundary between the engine and user code. It has two purposes.
 *
 * <p>First, it confines emitters, counters and value iterators to the thread that created the latch, until the latch is
 * closed. Second, it records the first engine failure that unwinds through user code. User code may catch that
 * exception, so the engine checks the latch after every call.
 *
 * <p>A latch that is created while another one is open on the same thread suspends the outer one. This happens when an
 * {@code emit} triggers a combiner.
 */
public final class FailureLatch implements AutoCloseable {

    private static final ThreadLocal<@Nullable FailureLatch> OF_THREAD = new ThreadLocal<>();

    /**
     * The thread that may use the guarded objects, or null. Other threads may read a stale value, but never themselves.
     */
    private @Nullable Thread owner = Thread.currentThread();

    private final @Nullable FailureLatch enclosing = OF_THREAD.get();
    private final @Nullable Thread enclosingOwner = enclosing == null ? null : enclosing.owner;

    private volatile @Nullable Exception failure;
    private @Nullable Throwable emitFailure;
    private boolean closed;

    /** Opens a latch for the user functions that this thread is about to call. */
    public FailureLatch() {
        if (enclosing == null) {
            EngineAccess.takeMisuse(); // Discard any misuse from an earlier attempt.
        } else {
            enclosing.owner = null;
        }
        OF_THREAD.set(this);
    }

    /** Throws unless the latch is active and the current thread owns it. Called for every pair. */
    public void checkThread() {
        if (Thread.currentThread() != owner) {
            throw reject(Thread.currentThread());
        }
    }

    private EngineFailure reject(Thread thread) {
        FailureLatch current = OF_THREAD.get();
        if (current == null) {
            return record(new JobContractException("the job's code used an emitter, a counter or the"
                    + " values of a key from another thread ("
                    + thread.getName()
                    + "): return the results from that thread, and emit them"
                    + " in the thread that called the function"));
        }
        return current.record(new JobContractException("the job's code used an emitter, a counter or values from an"
                + " earlier call or attempt: use only the objects passed to the"
                + " current call, and do not store them in a static field"));
    }

    /** Records a failure unless one is already recorded. Returns the exception to throw through user code. */
    public EngineFailure record(IOException thrown) {
        return recordFirst(thrown);
    }

    /** Records a failure unless one is already recorded. Returns the exception to throw through user code. */
    public EngineFailure record(TaskException thrown) {
        return recordFirst(thrown);
    }

    private synchronized EngineFailure recordFirst(Exception thrown) {
        if (failure == null && !closed) {
            failure = thrown;
        }
        return new EngineFailure(thrown);
    }

    /**
     * Notes an exception that {@code emit} is about to throw, and returns it. Normally it ends the attempt, and is
     * attributed to the current record. If the attempt reaches {@link #end}, user code has caught it.
     */
    public <T extends Throwable> T thrownByEmit(T thrown) {
        emitFailure = emitFailure == null ? thrown : emitFailure;
        return thrown;
    }

    /** Returns whether a failure has been recorded. */
    public boolean isSet() {
        return failure != null;
    }

    /** Throws the recorded failure, if there is one. */
    public void check() throws IOException, TaskException {
        Exception kept = failure;
        if (kept instanceof IOException io) {
            throw io;
        } else if (kept instanceof TaskException task) {
            throw task;
        }
    }

    /**
     * Closes the latch and throws the recorded failure, if there is one. Use of an expired text view counts as a
     * failure.
     */
    public void end() throws IOException, TaskException {
        IllegalStateException misuse = EngineAccess.takeMisuse();
        if (misuse != null) {
            recordFirst(new JobContractException(
                    "the job's code caught and ignored a fatal exception: " + misuse.getMessage()));
        }
        if (emitFailure != null) {
            recordFirst(new JobContractException(Throwables.caughtFromEmit(emitFailure)));
        }
        close();
        check();
    }

    /** Closes the latch. Any later use of the guarded objects fails. */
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

    /** Unwinds user code after an engine failure. The latch holds the original exception. */
    public static final class EngineFailure extends RuntimeException {
        private EngineFailure(Exception cause) {
            super("the task failed in the engine: " + cause.getMessage(), cause);
        }
    }
}
