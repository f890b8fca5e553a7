package dev.jangada.worker.attempt;

import dev.jangada.common.DaemonThreads;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskCancelledException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a running attempt and tracks its liveness. An attempt checks for cancellation at every record, group or
 * block. One that stops checking is hung, most likely in user code. Thread-safe.
 */
public final class AttemptControl implements CancellationCheck {

    /** Well below the interval at which executors sample the pulse. */
    private static final long WAIT_PULSE_MILLIS = 100;

    private final CountDownLatch commitRight = new CountDownLatch(1);
    private final AtomicLong asked = new AtomicLong();
    private final AtomicBoolean isInterrupting = new AtomicBoolean();
    private volatile boolean stopped;
    private volatile @Nullable Thread runner;

    /** Registers the calling thread as the attempt's thread. */
    public synchronized void enter() {
        runner = Thread.currentThread();
    }

    /** Unregisters the calling thread. */
    public synchronized void leave() {
        runner = null;
        boolean ignored = Thread.interrupted(); // A late interrupt must not affect the next attempt.
    }

    /**
     * Cancels the attempt and interrupts its thread. Never blocks. A separate thread delivers the interrupt, because an
     * interrupt closes the file in use, and that blocks if the storage is hung.
     */
    public void stop() {
        stopped = true;
        if (runner != null && isInterrupting.compareAndSet(false, true)) {
            DaemonThreads.start("attempt-stop", this::interrupt);
        }
    }

    private synchronized void interrupt() {
        Thread current = runner;
        if (current != null) {
            current.interrupt();
        }
        isInterrupting.set(false);
    }

    /** Records that the attempt holds the right to commit. Never blocks. */
    public void grantCommit() {
        commitRight.countDown();
    }

    /**
     * Blocks until the attempt holds the right to commit. Call {@link AttemptListener#requestsCommit} first. The
     * attempt counts as alive while it waits.
     *
     * @throws TaskCancelledException if the attempt is stopped, even if it was granted the right before
     */
    public void awaitCommitRight() throws TaskCancelledException {
        boolean isGranted = false;
        while (!isGranted) {
            try {
                isGranted = commitRight.await(WAIT_PULSE_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                // The check below tells a cancellation from an interrupt that user code left behind.
            }
            check();
        }
    }

    /** Records that the storage has completed an operation for the attempt. Any thread may call this. */
    public void progressed() {
        asked.incrementAndGet();
    }

    /** Returns the thread that is running the attempt, if any. */
    public Optional<Thread> thread() {
        return Optional.ofNullable(runner);
    }

    /** Returns whether the given thread is running the attempt. */
    public boolean isRunBy(Thread thread) {
        return thread.equals(runner);
    }

    /** Returns whether the attempt has been cancelled. */
    public boolean isStopped() {
        return stopped;
    }

    /** Returns an approximate count of cancellation checks. It keeps changing while the attempt is alive. */
    public long pulse() {
        return asked.getOpaque();
    }

    @Override
    public void check() throws TaskCancelledException {
        asked.setOpaque(asked.getPlain() + 1); // As cheap as a plain write; a lost update is harmless.
        // Clear an interrupt that user code left behind, which would close the next file that is read. A real
        // cancellation sets the stopped flag before it interrupts.
        boolean ignored = Thread.interrupted();
        if (stopped) {
            throw cancelled();
        }
    }

    /**
     * A separate method, because the JIT compiler inlines {@link #check()} only if it has at most 35 bytes of bytecode.
     */
    private static TaskCancelledException cancelled() {
        return new TaskCancelledException("stopped on request");
    }
}
