package dev.jangada.engine.collect;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.FixedAggregate;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Collects the pairs of a built-in aggregate or of {@code sum()} in a hash table, and spills the table when it exceeds its
 * memory budget. If keys rarely repeat, all later pairs go to a sorting collector instead.
 */
public final class AggregatingCollector implements PairCollector {
    /** The table is faster than sorting only if it has {@code size >> MIN_USE_SHIFT} hits, an eighth of its keys. */
    private static final int MIN_USE_SHIFT = 3;

    private final BufferPool pool = BufferPool.ofThread();
    private final AggregationTable table;
    private final KeyPartitioner partitioner;
    private final int valueBytes;
    private final @Nullable PairCollector fallback;
    private final Spills spills;
    private final CounterTally tally;
    private long added;
    private boolean isTableEffective = true;
    private boolean hasFallbackRecords;

    /** Creates a collector of longs whose table uses about {@code budget} bytes. All pairs go to the table. */
    public AggregatingCollector(
            Aggregator aggregator, KeyPartitioner partitioner, long budget, Spills spills, CounterTally tally) {
        this(aggregator, partitioner, budget, null, spills, tally);
    }

    /**
     * Creates a collector whose table uses about {@code budget} bytes.
     *
     * @param fallback receives the pairs that bypass the table; it must use the same {@code spills}
     */
    AggregatingCollector(
            FixedAggregate aggregate,
            KeyPartitioner partitioner,
            long budget,
            @Nullable PairCollector fallback,
            Spills spills,
            CounterTally tally) {
        this.table = pool.takeTable(aggregate, this::addToFallback, partitioner.partitions(), budget);
        this.partitioner = partitioner;
        this.valueBytes = aggregate.valueLength() * Long.BYTES;
        this.fallback = fallback;
        this.spills = spills;
        this.tally = tally;
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        if (!isTableEffective || valueLength != valueBytes) {
            addToFallback(key, keyOffset, keyLength, value, valueOffset, valueLength);
            return;
        }
        added++;
        try {
            if (!table.add(key, keyOffset, keyLength, value, valueOffset)) {
                spill();
            }
        } catch (ArithmeticException e) {
            throw JobContractException.sumTooLarge("a key");
        }
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        added++;
        try {
            if (!table.add(key, keyOffset, keyLength, value)) {
                spill();
            }
        } catch (ArithmeticException e) {
            throw JobContractException.sumTooLarge("a key");
        }
    }

    private void addToFallback(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        if (fallback == null) {
            throw new IllegalArgumentException("a value is " + valueBytes + " bytes long, not " + valueLength);
        }
        hasFallbackRecords = true;
        fallback.add(key, keyOffset, keyLength, value, valueOffset, valueLength);
    }

    private void spill() throws IOException, TaskException {
        isTableEffective = fallback == null || added - table.size() >= table.size() >> MIN_USE_SHIFT;
        spills.add(out -> table.writeTo(out, partitioner));
        written();
    }

    private void written() {
        tally.add(Counter.COMBINE_INPUT_RECORDS, added);
        tally.add(Counter.COMBINE_OUTPUT_RECORDS, table.size());
        added = 0;
        table.clear();
    }

    @Override
    public RunFile finish(Path target) throws IOException, TaskException {
        try {
            table.flush();
        } catch (ArithmeticException e) {
            throw JobContractException.sumTooLarge("a key");
        }
        if (spills.isEmpty() && !hasFallbackRecords) {
            RunFile run = spills.write(target, out -> table.writeTo(out, partitioner));
            written();
            return run;
        }
        if (table.size() > 0) {
            spill();
        }
        return fallback == null ? spills.mergeInto(target) : fallback.finish(target);
    }

    @Override
    public void close() throws IOException {
        pool.release(table);
        if (fallback == null) {
            spills.discard();
        } else {
            fallback.close();
        }
    }
}
