package dev.jangada.pipe;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Moves blocks to and from a process in two threads, so that the task's thread never blocks on a pipe. It can therefore
 * always take output, which rules out a deadlock, and it can be interrupted. All state is guarded by this object.
 */
final class BlockExchange {
    /** The default capacity of a pipe on Linux. */
    static final int BLOCK_BYTES = 64 << 10;

    /** The number of blocks that may wait in each direction. */
    private static final int MAX_BLOCKS = 4;

    private final Deque<byte[]> input = new ArrayDeque<>();
    private final Deque<byte[]> output = new ArrayDeque<>();
    private boolean isInputComplete;
    private boolean isInputDone;
    private boolean isInputBroken;
    private boolean isOutputDone;
    private boolean isOutputBroken;
    private boolean isAbandoned;

    /** Counts the changes of state, so that a waiting thread cannot miss one. */
    private long version;

    /** The body of the thread that writes to the process. */
    void writeTo(OutputStream process) {
        boolean isBroken = true;
        try (process) {
            for (byte[] block = nextInput(); block != null; block = nextInput()) {
                process.write(block);
                process.flush();
            }
            isBroken = false;
        } catch (IOException | InterruptedException e) {
            // The process has stopped reading. Its exit code says more than "broken pipe".
        } finally {
            inputEnded(isBroken);
        }
    }

    private synchronized byte @Nullable [] nextInput() throws InterruptedException {
        while (input.isEmpty() && !isInputComplete && !isAbandoned) {
            wait();
        }
        changed();
        return isAbandoned ? null : input.poll();
    }

    private synchronized void inputEnded(boolean isBroken) {
        isInputDone = true;
        isInputBroken = isBroken;
        input.clear();
        changed();
    }

    /** The body of the thread that reads from the process. */
    void readFrom(InputStream process) {
        boolean isBroken = true;
        try (process) {
            byte[] buffer = new byte[BLOCK_BYTES];
            int count = process.read(buffer);
            while (count >= 0 && addOutput(Arrays.copyOf(buffer, count))) {
                count = process.read(buffer);
            }
            isBroken = count >= 0;
        } catch (IOException | InterruptedException e) {
            // The task's thread reports that the output is incomplete.
        } finally {
            outputEnded(isBroken);
        }
    }

    private synchronized boolean addOutput(byte[] block) throws InterruptedException {
        while (output.size() == MAX_BLOCKS && !isAbandoned) {
            wait();
        }
        output.add(block);
        changed();
        return !isAbandoned;
    }

    private synchronized void outputEnded(boolean isBroken) {
        isOutputDone = true;
        isOutputBroken = isBroken;
        changed();
    }

    /** Returns whether {@link #send} may be called. */
    synchronized boolean hasRoom() {
        return input.size() < MAX_BLOCKS;
    }

    /** Queues a block. It is dropped if the process has stopped reading. */
    synchronized void send(byte[] block) {
        if (!isInputDone) {
            input.add(block);
            changed();
        }
    }

    /** Closes the input of the process once the queued blocks are written. */
    synchronized void endInput() {
        isInputComplete = true;
        changed();
    }

    /** Returns the next block of output, or null if none is waiting. */
    synchronized byte @Nullable [] receive() {
        byte[] block = output.poll();
        if (block != null) {
            changed();
        }
        return block;
    }

    /** Returns whether both directions have ended and all output was received. */
    synchronized boolean isDone() {
        return isInputDone && isOutputDone && output.isEmpty();
    }

    synchronized boolean isInputBroken() {
        return isInputBroken;
    }

    synchronized boolean isOutputBroken() {
        return isOutputBroken;
    }

    /** Ends both threads. Kill the process first, so that it cannot mistake this for the end of its input. */
    synchronized void abandon() {
        isAbandoned = true;
        changed();
    }

    synchronized long version() {
        return version;
    }

    /** Wakes up all waiting threads. */
    synchronized void changed() {
        version++;
        notifyAll();
    }

    /** Waits for a change since {@code seen}, and returns whether there was one. */
    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    synchronized boolean awaitChange(long seen, long millis) throws InterruptedException {
        if (version == seen) {
            wait(millis);
        }
        return version != seen;
    }
}
