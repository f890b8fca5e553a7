package dev.jangada.engine.collect;

import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.CompactSums;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * The large buffers of a slot, which its attempts use one after the other: allocated and zeroed anew for each of them they
 * would cost more than what is done in them. One a thread, as an attempt has one thread. They are let go when the heap is
 * needed otherwise, and never exceed the budget of the attempt that takes them.
 */
final class BufferPool {
    private static final ThreadLocal<BufferPool> OF_THREAD = ThreadLocal.withInitial(BufferPool::new);

    private @Nullable SoftReference<SortBuffer> sortBuffer;
    private @Nullable SoftReference<AggregationTable> table;

    private @Nullable SoftReference<SumTable> sums;

    private BufferPool() {}

    static BufferPool ofThread() {
        return OF_THREAD.get();
    }

    /** An empty buffer, the caller's until it is given back. */
    SortBuffer takeSortBuffer(int partitions, long budget) {
        SortBuffer kept = sortBuffer == null ? null : sortBuffer.get();
        sortBuffer = null;
        SortBuffer taken = kept == null ? new SortBuffer() : kept;
        taken.reset(partitions, budget);
        return taken;
    }

    void release(SortBuffer buffer) {
        sortBuffer = new SoftReference<>(buffer);
    }

    /** An empty table, the caller's until it is given back. */
    AggregationTable takeTable(Aggregator aggregator, int partitions, long budget) {
        AggregationTable kept = table == null ? null : table.get();
        table = null;
        AggregationTable taken = kept == null ? new AggregationTable() : kept;
        taken.reset(aggregator, partitions, budget);
        return taken;
    }

    /** An empty table of sums, the caller's until it is given back. */
    SumTable takeSums(CompactSums type, int partitions, long budget) {
        SumTable kept = sums == null ? null : sums.get();
        sums = null;
        SumTable taken = kept == null ? new SumTable(type) : kept;
        taken.reset(type, partitions, budget);
        return taken;
    }

    void release(SumTable given) {
        sums = new SoftReference<>(given);
    }

    void release(AggregationTable given) {
        table = new SoftReference<>(given);
    }
}
