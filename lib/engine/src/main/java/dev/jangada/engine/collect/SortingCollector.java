package dev.jangada.engine.collect;

import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.nio.file.Path;

/** Collects pairs in a sort buffer. When the buffer is full, it is sorted, combined and spilled. */
public final class SortingCollector implements PairCollector {

    private final BufferPool pool = BufferPool.ofThread();
    private final SortBuffer buffer;
    private final KeyPartitioner partitioner;
    private final Combiner combiner;
    private final Spills spills;
    private final byte[] number = new byte[Long.BYTES];

    /**
     * Creates a collector whose buffer uses about {@code budget} bytes. The combiner is for the run file; spills have
     * their own.
     */
    public SortingCollector(KeyPartitioner partitioner, long budget, Combiner combiner, Spills spills) {
        this.buffer = pool.takeSortBuffer(partitioner.partitions(), budget);
        this.partitioner = partitioner;
        this.combiner = combiner;
        this.spills = spills;
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        add(
                partitioner.partition(key, keyOffset, keyLength),
                key,
                keyOffset,
                keyLength,
                value,
                valueOffset,
                valueLength);
    }

    /** Adds a pair to a partition that the caller has chosen. */
    public void add(
            int partition, byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        if (!buffer.hasRoom(keyLength, valueLength)) {
            spill();
        }
        buffer.add(partition, key, keyOffset, keyLength, value, valueOffset, valueLength);
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        KeyBytes.putWord(number, 0, value ^ Long.MIN_VALUE);
        add(key, keyOffset, keyLength, number, 0, Long.BYTES);
    }

    private void spill() throws IOException, TaskException {
        spills.add(out -> writeBuffer(out, spills.combiner()));
        buffer.clear();
    }

    private void sort() {
        spills.tally().add(Counter.SORTED_RECORDS, buffer.count());
        buffer.sort(spills.comparator());
    }

    /**
     * Returns the sorted pairs of the only partition instead of a run file. The caller closes the cursor before the
     * collector.
     */
    public RecordCursor sorted() throws IOException, TaskException {
        if (spills.isEmpty()) {
            sort();
            return buffer.cursor(0);
        } else if (buffer.count() > 0) {
            spill();
        }
        return spills.merged();
    }

    private void writeBuffer(RunWriter out, Combiner chosen) throws IOException, TaskException {
        sort();
        for (int partition = 0; partition < partitioner.partitions(); partition++) {
            chosen.copy(buffer.cursor(partition), out);
            out.endPartition();
        }
    }

    @Override
    public RunFile finish(Path target) throws IOException, TaskException {
        if (spills.isEmpty()) {
            return spills.write(target, out -> writeBuffer(out, combiner));
        }
        if (buffer.count() > 0) {
            spill();
        }
        return spills.mergeInto(target, combiner);
    }

    @Override
    public void close() throws IOException {
        pool.release(buffer);
        spills.discard();
    }
}
