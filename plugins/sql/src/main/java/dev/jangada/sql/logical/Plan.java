package dev.jangada.sql.logical;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.table.Table;
import dev.jangada.sql.table.TableAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A relational operator. Each column has a name that is unique in the query, and passes through all operators that do
 * not group their input. The consumer says which columns it needs. Immutable.
 */
public sealed interface Plan {
    /**
     * A column that a {@link Call} can read, although its input lacks it. It increases from each row of a group or
     * partition to the next.
     */
    Column ROW_NUMBER = new Column("__number", SqlType.BIGINT);

    /** Some columns of an operator, in order. A column may occur twice. */
    record Output(Plan plan, List<Column> columns) {}

    /**
     * The rows of a table, with a column for each of its own.
     *
     */
    record Read(Table table, List<Column> columns) implements Plan {}

    /** Adds columns. If it unnests lists, each of them affects the number of rows. */
    record Compute(Plan input, Map<Column, Expression> values, boolean unnests) implements Plan {}

    /**
     * Keeps the rows that satisfy a condition.
     *
     * @param implied deterministic conditions that follow from it
     * @param bounds ranges of columns that follow from it
     */
    record Filter(Plan input, Expression condition, List<Expression> implied, List<TableAccess.Bound> bounds)
            implements Plan {}

    /**
     * Joins two inputs. DuckDB expects the right one to be smaller.
     *
     * @param leftColumns the columns that come from the left input
     * @param keys the equalities by which both inputs may be partitioned
     * @param mark the result of a {@link JoinKind#MARK} join
     */
    record Join(
            JoinKind kind,
            Plan left,
            Plan right,
            Set<Column> leftColumns,
            Expression condition,
            List<Key> keys,
            Column mark)
            implements Plan {}

    /** An equality of two columns of the same type. */
    record Key(Column left, String operator, Column right) {}

    /**
     * Joins each row with the rows that a table function returns for it.
     *
     * @param function the call, as it would appear in a {@code FROM} clause
     * @param ordinal the result that increases from each row of a call to the next
     */
    record Lateral(Plan input, Expression function, List<Column> results, Column ordinal) implements Plan {}

    /**
     * Groups rows. Without keys, the result has exactly one row.
     *
     * @param isDistinct whether it only removes duplicates, so that the remaining rows can keep their order
     */
    record Aggregate(Plan input, List<Column> keys, List<Call> calls, boolean isDistinct) implements Plan {}

    /**
     * Adds the results of window functions with the same partitions.
     *
     * @param order the order of the result within a partition, by columns of the input or of the calls
     * @param keepsOrder whether the calls have neither {@code PARTITION BY} nor {@code ORDER BY}
     */
    record Window(Plan input, List<Column> keys, List<Call> calls, List<SortKey> order, boolean keepsOrder)
            implements Plan {}

    /**
     * A call of an aggregate or a window function.
     *
     * @param merge the aggregate that combines partial results, if there is one
     * @param dependsOnOrder whether another order of the rows could give another result
     */
    record Call(Column result, Expression expression, Optional<String> merge, boolean dependsOnOrder) {}

    /** Sorts rows. */
    record Sort(Plan input, List<SortKey> keys) implements Plan {}

    /** A column with a direction such as {@code ASC NULLS LAST}. */
    record SortKey(Column column, String direction) {
        public static SortKey ascending(Column column) {
            return new SortKey(column, "ASC NULLS LAST");
        }

        public String sql() {
            return column.sql() + " " + direction;
        }
    }

    /** Keeps some rows. Both numbers are at most {@link #NONE}, so that their sum is a valid limit. */
    record Limit(Plan input, long count, long offset) implements Plan {
        public static final long NONE = 1L << 60;
    }

    /** Concatenates inputs that have the same columns. */
    record Union(List<Plan> inputs) implements Plan {}

    /** An {@code INTERSECT} or {@code EXCEPT} of inputs that have the same columns. */
    record SetOperation(String operator, Plan left, Plan right, List<Column> columns) implements Plan {}

    /** A result that is computed once for several consumers. Compare it by identity. */
    record Shared(Output output) implements Plan {}

    /**
     * A query that runs unchanged in one task.
     *
     * @param inputs what it reads, by the heading of a common table expression, such as {@code t(a, b)}
     * @param reason why it is not distributed; empty for constants
     */
    record Opaque(String sql, Map<String, Output> inputs, List<Column> columns, String reason) implements Plan {}
}
