package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import dev.jangada.planner.transform.StageClasses;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes all aggregates of an {@link Aggregation} for many groups. The caller keeps the state of each group in
 * {@link #width} longs, which start as zeros. It stages the records of a batch, finds their groups, and then calls
 * {@link #update}. Owned by one thread.
 */
public final class GroupStates {
    /** The most rows of a batch. The cache misses of their groups overlap. */
    public static final int BATCH = 1 << 8;

    private final List<AggregateColumn> columns;
    private final Accumulator[] accumulators;

    /** The position of each accumulator's state, and then the width. */
    private final int[] offsets;

    /** For each column, the index of its accumulator. If the column is counted, the count follows. */
    private final int[] firsts;

    private final AccumulatorInput input;
    private final int batch;

    /** Creates the accumulators. With {@code defers}, a user's aggregate keeps its only value instead of adding it. */
    GroupStates(List<AggregateColumn> columns, boolean defers) {
        this.columns = columns;
        this.firsts = new int[columns.size()];
        List<Accumulator> all = new ArrayList<>();
        List<NumberAccumulator.Count> counts = new ArrayList<>();
        for (AggregateColumn column : columns) {
            firsts[counts.size()] = all.size();
            all.add(column.accumulator(defers));
            counts.add(new NumberAccumulator.Count());
            if (column.isCounted()) {
                all.add(counts.get(counts.size() - 1));
            }
        }
        AccumulatorInput chain = AccumulatorInput.NONE;
        for (int i = columns.size() - 1; i >= 0; i--) {
            AggregateColumn column = columns.get(i);
            chain = StageClasses.create(
                    AccumulateStage.class,
                    column.condition(),
                    column.value(),
                    all.get(firsts[i]),
                    counts.get(i),
                    column.skipsMissing(),
                    chain);
        }
        this.input = chain;
        this.accumulators = all.toArray(Accumulator[]::new);
        this.offsets = new int[all.size() + 1];
        for (int i = 0; i < accumulators.length; i++) {
            offsets[i + 1] = offsets[i] + accumulators[i].width;
        }
        this.batch = all.stream().anyMatch(ObjectAccumulator.class::isInstance) ? 1 : BATCH;
    }

    /** Returns the number of longs in the state of a group. */
    public int width() {
        return offsets[accumulators.length];
    }

    /** Returns the most rows that may be staged before {@link #update}. */
    public int batch() {
        return batch;
    }

    /** Calls the user's functions for a record, and notes their results. */
    public void stage(Object record, int row) throws Exception {
        input.stage(record, row);
    }

    /** Returns the array in which the rows are staged if the aggregation {@link Aggregation#takesLongs takes longs}. */
    public long[] longs() {
        return accumulators[0] instanceof NumberAccumulator numbers && !(numbers instanceof NumberAccumulator.Count)
                ? numbers.words
                : new long[BATCH];
    }

    /** Adds each staged row to the state that starts at {@code groups[row] + offset}. */
    public void update(long[] states, int[] groups, int offset, int rows) throws Exception {
        for (int i = 0; i < accumulators.length; i++) {
            accumulators[i].update(states, groups, offset + offsets[i], rows);
        }
    }

    /**
     * Encodes a state as a partial result. Returns true if the state is so large that the rest needs another call. It
     * cannot be used in any other way afterwards.
     */
    public boolean write(long[] states, int at, ByteSink out) throws Exception {
        for (int i = 0; i < accumulators.length; i++) {
            accumulators[i].write(states, at + offsets[i], out);
        }
        return accumulators[0].hasMore(states, at);
    }

    void merge(long[] state, PartialResult partial) throws Exception {
        for (int i = 0; i < accumulators.length; i++) {
            accumulators[i].merge(state, offsets[i], partial);
        }
    }

    /** Returns whether a column has had a value. */
    boolean hasValues(long[] state, int column) {
        return !columns.get(column).isCounted() || state[offsets[firsts[column] + 1]] > 0;
    }

    /**
     * Returns the result of a column as an instance of a class that {@link AggregateColumn#fits fits}, or null if there
     * were no values to compute it from. A sum of no values is 0.
     */
    @Nullable
    Object result(long[] state, int column, Class<?> component) throws Exception {
        AggregateColumn.Kind kind = columns.get(column).kind();
        if (kind != AggregateColumn.Kind.SUM && !hasValues(state, column)) {
            return null;
        }
        long divisor = kind == AggregateColumn.Kind.AVERAGE ? state[offsets[firsts[column] + 1]] : 0;
        return accumulators[firsts[column]].result(state, offsets[firsts[column]], divisor, component);
    }

    /** Returns an average that is rounded once, half up, from the exact sum. It is null if there were no values. */
    @Nullable
    BigDecimal average(long[] state, int column, int scale) throws Exception {
        int first = firsts[column];
        long count = state[offsets[first + 1]];
        if (count == 0) {
            return null;
        }
        BigDecimal sum = (BigDecimal) accumulators[first].result(state, offsets[first], 0, BigDecimal.class);
        return sum.divide(BigDecimal.valueOf(count), scale, RoundingMode.HALF_UP);
    }

    /** Returns the estimated memory of the states that are objects, in bytes. */
    public long objectBytes() {
        long bytes = 0;
        for (Accumulator each : accumulators) {
            bytes += each.objectBytes;
        }
        return bytes;
    }

    /** Forgets the objects of all groups. The caller must reset their states. */
    public void clear() {
        for (Accumulator each : accumulators) {
            each.clear();
        }
    }
}
