package dev.jangada.engine.collect;

import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the pairs of a task in a hash table, and spills the table when it exceeds its memory budget. The run file
 * has one partial result for each key, and its content does not depend on the budget.
 *
 * <p>After a spill, the remaining values are sorted instead if keys rarely repeat. They are also sorted if the
 * aggregation is not {@link Aggregation#isExact exact}, and are then added in their order during the last merge.
 */
public final class AggregatingCollector implements PairCollector {
    /** The table is faster than sorting only if it has {@code size >> MIN_USE_SHIFT} hits, an eighth of its keys. */
    private static final int MIN_USE_SHIFT = 3;

    private final BufferPool pool = BufferPool.ofThread();
    private final ShuffleSpec spec;
    private final Aggregation aggregation;
    private final GroupStates states;
    private final long[] longs;
    private final KeyPartitioner partitioner;
    private final long budget;
    private final Combiner combiner;
    private final Spills spills;
    private final CounterTally tally;
    private final ByteSink encoded = new ByteSink(64);
    private AggregationTable table;
    private long added;

    /** Replaces the table once it is set. */
    private @Nullable SortingCollector sorter;

    /** Creates a collector that uses about {@code budget} bytes, and spills into a directory. */
    public AggregatingCollector(
            Shuffle shuffle,
            KeyPartitioner partitioner,
            long budget,
            Path directory,
            CancellationCheck cancellation,
            CounterTally tally) {
        this.spec = shuffle.spec();
        this.aggregation = (Aggregation) spec.valueType();
        this.states = aggregation.newStates();
        this.longs = states.longs();
        this.partitioner = partitioner;
        this.budget = budget;
        this.combiner = Combiners.of(shuffle, tally, cancellation);
        Combiner early = aggregation.isExact() ? combiner : Combiners.none(cancellation);
        this.spills = new Spills(directory, partitioner.partitions(), early, tally);
        this.tally = tally;
        this.table = pool.takeTable(states, partitioner.partitions(), budget);
    }

    /** Adds an encoded partial result. */
    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        SortingCollector target = sorter == null ? startSorting() : sorter;
        target.add(key, keyOffset, keyLength, value, valueOffset, valueLength);
    }

    @Override
    public void addValue(byte[] key, int keyOffset, int keyLength, Object value) throws Exception {
        if (sorter != null || Aggregation.isPartial(value)) {
            encoded.clear();
            aggregation.encode(value, encoded);
            add(key, keyOffset, keyLength, encoded.bytes(), 0, encoded.length());
        } else {
            states.stage(value, table.nextRow());
            addKey(key, keyOffset, keyLength);
        }
    }

    /** Adds a value to an aggregation that {@link Aggregation#takesLongs takes longs}. */
    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        if (sorter == null) {
            longs[table.nextRow()] = value;
            addKey(key, keyOffset, keyLength);
        } else {
            encoded.clear();
            aggregation.encode(value, encoded);
            add(key, keyOffset, keyLength, encoded.bytes(), 0, encoded.length());
        }
    }

    private void addKey(byte[] key, int offset, int length) throws IOException, TaskException {
        if (!table.add(key, offset, length) && !flush(key, offset, length)) {
            if (aggregation.isExact() && added - table.size() >= table.size() >> MIN_USE_SHIFT) {
                spill();
            } else {
                startSorting();
            }
        }
    }

    /** A user's aggregate gets batches of one row, so its failure belongs to the last key. */
    private boolean flush(byte[] key, int offset, int length) throws TaskException {
        added += table.nextRow();
        try {
            return table.flush(states);
        } catch (Throwable e) {
            String group =
                    states.batch() == 1 ? spec.describeGroup(KeyText.of(spec.keyType(), key, offset, length)) : "a key";
            throw UserCodeException.of(spec.combineFailurePrefix() + " " + group, e);
        }
    }

    private SortingCollector startSorting() throws IOException, TaskException {
        flush(encoded.bytes(), 0, 0);
        spill();
        table = new AggregationTable(); // The sort buffer gets the memory.
        sorter = new SortingCollector(partitioner, budget, combiner, spills);
        return sorter;
    }

    private void spill() throws IOException, TaskException {
        if (table.size() > 0) {
            spills.add(this::writeTable);
        }
    }

    private void writeTable(RunWriter out) throws IOException, TaskException {
        table.writeTo(out, partitioner, states);
        tally.add(Counter.COMBINE_INPUT_RECORDS, added);
        tally.add(Counter.COMBINE_OUTPUT_RECORDS, table.size());
        added = 0;
        table.clear();
        states.clear();
    }

    @Override
    public RunFile finish(Path target) throws IOException, TaskException {
        if (sorter != null) {
            return sorter.finish(target);
        }
        flush(encoded.bytes(), 0, 0);
        if (spills.isEmpty()) {
            return spills.write(target, this::writeTable);
        }
        spill();
        return spills.mergeInto(target, combiner);
    }

    @Override
    public void close() throws IOException {
        pool.release(table);
        if (sorter == null) {
            spills.discard();
        } else {
            sorter.close();
        }
    }
}
