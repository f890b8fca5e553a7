package dev.jangada.worker.attempt;

import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskCancelledException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * By which a running attempt is told to stop, and by which it shows that it lives: it asks whether to go on with every
 * record, group of values, or block of data, so an attempt that asks no more hangs, most likely in user code. Thread-safe.
 */
public final class AttemptControl implements CancellationCheck {

    private final AtomicLong asked = new AtomicLong();
    private final AtomicBoolean isInterrupting = new AtomicBoolean();
    private volatile boolean stopped;
    private volatile @Nullable Thread runner;

    /** The calling thread runs the attempt from now on. */
    public synchronized void enter() {
        runner = Thread.currentThread();
    }

    /** The calling thread does something else from now on. */
    public synchronized void leave() {
        runner = null;
        boolean ignored = Thread.interrupted(); // a late interrupt was meant for this attempt, not for the next one
    }

    /**
     * Tells the attempt to stop, and wakes it if it waits. Never blocks. An interrupt closes the file that the attempt is
     * using, which waits as long as its storage hangs, so another thread delivers it.
     */
    public void stop() {
        stopped = true;
        if (runner != null && isInterrupting.compareAndSet(false, true)) {
            Thread interrupter = new Thread(this::interrupt, "attempt-stop");
            interrupter.setDaemon(true);
            interrupter.start();
        }
    }

    private synchronized void interrupt() {
        Thread current = runner;
        if (current != null) {
            current.interrupt();
        }
        isInterrupting.set(false);
    }

    /** The storage has completed an operation for the attempt. Any thread may call this. */
    public void progressed() {
        asked.incrementAndGet();
    }

    /** Whether a thread runs the attempt now. */
    public boolean isRunBy(Thread thread) {
        return thread.equals(runner);
    }

    /** Whether it was told to stop. */
    public boolean isStopped() {
        return stopped;
    }

    /** How often the attempt has asked whether to go on; a rough count. */
    public long pulse() {
        return asked.getOpaque();
    }

    @Override
    public void check() throws TaskCancelledException {
        asked.setOpaque(asked.getPlain() + 1); // by one thread, and as cheap as a plain write
        // User code may have left the flag set, with which the next file would be closed under its reader. Whoever
        // stops the
        // attempt says so before it interrupts.
        boolean ignored = Thread.interrupted();
        if (stopped) {
            throw cancelled();
        }
    }

    /** Apart, since the compiler takes {@link #check()} into the loops that ask it only if it has at most 35 bytes of bytecode. */
    private static TaskCancelledException cancelled() {
        return new TaskCancelledException("stopped as it was told to");
    }
}
