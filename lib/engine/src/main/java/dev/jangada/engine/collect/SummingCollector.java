package dev.jangada.engine.collect;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.CompactSums;
import dev.jangada.planner.shuffle.SumType;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Collects the pairs of {@code sum()} in a {@link SumTable}, and spills the table when it exceeds its memory budget. If
 * keys rarely repeat, all later pairs go to a sorting collector instead.
 */
public final class SummingCollector implements PairCollector {
    /**
     * The table is faster than sorting only if it has at least {@code size >> MIN_USE_SHIFT} hits, an eighth of its
     * keys.
     */
    private static final int MIN_USE_SHIFT = 3;

    private final BufferPool pool = BufferPool.ofThread();
    private final SumTable table;
    private final KeyPartitioner partitioner;
    private final int plainBytes;
    private final PairCollector fallback;
    private final Spills spills;
    private final CounterTally tally;
    private long added;
    private boolean isTableEffective = true;
    private boolean hasFallbackRecords;

    /**
     * Creates a collector whose table uses about {@code budget} bytes.
     *
     * @param fallback receives the pairs that bypass the table; it must use the same {@code spills}
     */
    public SummingCollector(
            SumType type,
            KeyPartitioner partitioner,
            long budget,
            PairCollector fallback,
            Spills spills,
            CounterTally tally) {
        CompactSums sums = type.compactSums();
        this.table = pool.takeSums(sums, partitioner.partitions(), budget);
        this.partitioner = partitioner;
        this.plainBytes = sums.components() * Long.BYTES;
        this.fallback = fallback;
        this.spills = spills;
        this.tally = tally;
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        if (!isTableEffective || valueLength != plainBytes) {
            addToFallback(key, keyOffset, keyLength, value, valueOffset, valueLength);
            return;
        }
        added++;
        if (!table.add(key, keyOffset, keyLength, value, valueOffset, this::addToFallback)) {
            isTableEffective = added - table.size() >= table.size() >> MIN_USE_SHIFT;
            spills.add(out -> table.writeTo(out, partitioner));
            written();
        }
    }

    private void addToFallback(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        hasFallbackRecords = true;
        fallback.add(key, keyOffset, keyLength, value, valueOffset, valueLength);
    }

    private void written() {
        tally.add(Counter.COMBINE_INPUT_RECORDS, added);
        tally.add(Counter.COMBINE_OUTPUT_RECORDS, table.size());
        added = 0;
        table.clear();
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) {
        throw new IllegalStateException("a summing collector accepts only encoded values");
    }

    @Override
    public RunFile finish(Path target) throws IOException, TaskException {
        table.flush(this::addToFallback);
        if (spills.isEmpty() && !hasFallbackRecords) {
            RunFile run = spills.write(target, out -> table.writeTo(out, partitioner));
            written();
            return run;
        }
        if (table.size() > 0) {
            spills.add(out -> table.writeTo(out, partitioner));
            written();
        }
        return fallback.finish(target);
    }

    @Override
    public void close() throws IOException {
        pool.release(table);
        fallback.close();
    }
}
