package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.type.Selection;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.RowFunction;
import dev.jangada.planner.transform.StageClasses;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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

    /** For each column, the count of its values. It has a state only if the column is counted. */
    private final List<NumberAccumulator.Count> counts = new ArrayList<>();

    private final AccumulatorInput input;
    private final int batch;

    /** Tells which tagged values cannot be among the best of their group. */
    public interface Ranking {
        /** Returns what is combined by exclusive or with the first 8 bytes of a tag, to give its <i>rank</i>. */
        long rankMask();

        /** Returns a number such that a value with a smaller rank would not change a state. */
        long threshold(long[] states, int at);
    }

    /** Stages the values of one aggregate without records. */
    public interface VectorInput {
        /**
         * Stages the selected rows at {@code count} indexes, from the row {@code at} of the batch on. If it fails, the
         * selection has moved to the row that is to blame.
         */
        void stage(Selection selection, int from, int count, int at) throws Exception;
    }

    /** Creates the accumulators. With {@code defers}, a user's aggregate keeps its only value instead of adding it. */
    GroupStates(List<AggregateColumn> columns, boolean defers) {
        this.columns = columns;
        this.firsts = new int[columns.size()];
        List<Accumulator> all = new ArrayList<>();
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
        this.batch = all.stream().allMatch(Accumulator::takesBatches) ? BATCH : 1;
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

    /** Returns the input of an aggregate that includes all rows, and whose function returns a constant. */
    public VectorInput constantInput(int aggregate, Object value) {
        return accumulators[firsts[aggregate]] instanceof NumberAccumulator.Count count
                ? (selection, from, rows, at) -> Arrays.fill(count.words, at, at + rows, 1)
                : objectInput(aggregate, (vectors, row) -> value);
    }

    /** Returns the input of an aggregate that includes all rows, and whose function returns a column of a class. */
    public VectorInput columnInput(int aggregate, int column, Class<?> type) {
        Accumulator accumulator = accumulators[firsts[aggregate]];
        Optional<NumberAccumulator.WordForm> form = type.isPrimitive() ? accumulator.wordForm(type) : Optional.empty();
        if (form.isEmpty()) {
            return objectInput(aggregate, (vectors, row) -> vectors.get(column, row));
        }
        long[] ones = counts.get(aggregate).words;
        return (selection, from, rows, at) -> {
            ((NumberAccumulator) accumulator)
                    .stage(form.get(), selection.vectors().words(column), selection.rows(), from, rows, at);
            Arrays.fill(ones, at, at + rows, 1);
        };
    }

    private VectorInput objectInput(int aggregate, RowFunction value) {
        AccumulatorInput stage = StageClasses.create(
                AccumulateStage.class,
                KnownFunctions.ALWAYS,
                KnownFunctions.ITSELF,
                accumulators[firsts[aggregate]],
                counts.get(aggregate),
                columns.get(aggregate).skipsMissing(),
                AccumulatorInput.NONE);
        return StageClasses.create(RowsStage.class, value, stage, false);
    }

    /** Returns the input of all aggregates. It fails for a value that is null, as an emitter does. */
    public VectorInput valueInput(RowFunction value) {
        return StageClasses.create(RowsStage.class, value, input, true);
    }

    /** Returns the ranking if the only aggregate keeps the best values. */
    public Optional<Ranking> ranking() {
        return accumulators.length == 1 && accumulators[0] instanceof Ranking ranking
                ? Optional.of(ranking)
                : Optional.empty();
    }

    /** Returns the row for which {@link #update} has failed, or -1 if it is not known. */
    public int failedRow() {
        return Stream.of(accumulators).mapToInt(each -> each.failedRow).max().orElse(-1);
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
