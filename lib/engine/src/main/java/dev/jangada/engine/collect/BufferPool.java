package dev.jangada.engine.collect;

import dev.jangada.planner.aggregate.GroupStates;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * Reuses the large buffers of a task thread across attempts, because allocating and zeroing them can cost more than a
 * short task. There is one pool for each thread. Buffers are held by soft references and are shrunk to the budget of
 * the attempt that takes them. The other buffer is dropped then, unless it is small.
 */
final class BufferPool {
    private static final ThreadLocal<BufferPool> OF_THREAD = ThreadLocal.withInitial(BufferPool::new);

    private @Nullable SoftReference<SortBuffer> sortBuffer;
    private @Nullable SoftReference<AggregationTable> table;

    private BufferPool() {}

    static BufferPool ofThread() {
        return OF_THREAD.get();
    }

    /** Returns an empty sort buffer. The caller owns it until it is released. */
    SortBuffer takeSortBuffer(int partitions, long budget) {
        SortBuffer cached = sortBuffer == null ? null : sortBuffer.get();
        sortBuffer = null;
        AggregationTable other = table == null ? null : table.get();
        table = other != null && other.retainedBytes() > budget / 4 ? null : table;
        SortBuffer taken = cached == null ? new SortBuffer() : cached;
        taken.reset(partitions, budget);
        return taken;
    }

    void release(SortBuffer buffer) {
        sortBuffer = new SoftReference<>(buffer);
    }

    /** Returns an empty aggregation table. The caller owns it until it is released. */
    AggregationTable takeTable(GroupStates states, int partitions, long budget) {
        AggregationTable cached = table == null ? null : table.get();
        table = null;
        SortBuffer other = sortBuffer == null ? null : sortBuffer.get();
        sortBuffer = other != null && other.retainedBytes() > budget / 4 ? null : sortBuffer;
        AggregationTable taken = cached == null ? new AggregationTable() : cached;
        taken.reset(states, partitions, budget);
        return taken;
    }

    void release(AggregationTable given) {
        table = new SoftReference<>(given);
    }
}
