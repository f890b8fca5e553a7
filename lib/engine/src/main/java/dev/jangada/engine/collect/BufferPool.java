package dev.jangada.engine.collect;

import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * Reuses the sort buffer of a task thread across attempts, because allocating and zeroing it can cost more than a short
 * task. There is one pool for each thread. The buffer is held by a soft reference, and is shrunk to the budget of the
 * attempt that takes it.
 */
final class BufferPool {
    private static final ThreadLocal<BufferPool> OF_THREAD = ThreadLocal.withInitial(BufferPool::new);

    private @Nullable SoftReference<SortBuffer> sortBuffer;

    private BufferPool() {}

    static BufferPool ofThread() {
        return OF_THREAD.get();
    }

    /** Returns an empty sort buffer. The caller owns it until it is released. */
    SortBuffer takeSortBuffer(int partitions, long budget) {
        SortBuffer cached = sortBuffer == null ? null : sortBuffer.get();
        sortBuffer = null;
        SortBuffer taken = cached == null ? new SortBuffer() : cached;
        taken.reset(partitions, budget);
        return taken;
    }

    void release(SortBuffer buffer) {
        sortBuffer = new SoftReference<>(buffer);
    }
}
