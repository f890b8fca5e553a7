package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.shuffle.Aggregator;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Collects the pairs of a built-in aggregate in a hash table, and spills the table when it exceeds its memory budget.
 */
public final class AggregatingCollector implements PairCollector {

    private final BufferPool pool = BufferPool.ofThread();
    private final AggregationTable table;
    private final KeyPartitioner partitioner;
    private final Spills spills;
    private final CounterTally tally;
    private long added;

    /** Creates a collector whose table uses about {@code budget} bytes. */
    public AggregatingCollector(
            Aggregator aggregator, KeyPartitioner partitioner, long budget, Spills spills, CounterTally tally) {
        this.table = pool.takeTable(aggregator, partitioner.partitions(), budget);
        this.partitioner = partitioner;
        this.spills = spills;
        this.tally = tally;
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        if (valueLength != Long.BYTES) {
            throw new IllegalArgumentException("a LONG is 8 bytes long, not " + valueLength);
        }
        addLong(key, keyOffset, keyLength, KeyBytes.word(value, valueOffset, Long.BYTES) ^ Long.MIN_VALUE);
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        added++;
        try {
            if (table.add(key, keyOffset, keyLength, value)) {
                return;
            }
            table.flush();
        } catch (ArithmeticException e) {
            throw JobContractException.sumTooLarge("a key");
        }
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
        if (spills.isEmpty()) {
            RunFile run = spills.write(target, out -> table.writeTo(out, partitioner));
            written();
            return run;
        }
        if (table.size() > 0) {
            spills.add(out -> table.writeTo(out, partitioner));
            written();
        }
        return spills.mergeInto(target);
    }

    @Override
    public void close() throws IOException {
        pool.release(table);
        spills.discard();
    }
}
