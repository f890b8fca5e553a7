package dev.jangada.sql.physical;

import static dev.jangada.sql.duck.SqlText.list;

import dev.jangada.sql.duck.Column;
import java.util.List;

/**
 * The query that each task of a stage runs. Immutable.
 *
 * @param tasks the number of tasks; an estimate if the branch has a scan
 * @param exchange how the result is divided
 */
public record Fragment(Branch branch, int tasks, List<Column> columns, Exchange exchange) {
    /** The call that returns the index of the task. */
    public static final String TASK = "__task()";

    /**
     * Assigns rows to buckets.
     *
     * @param key an expression for the bucket; with {@code bounds}, for a sort key
     * @param bounds a query for the ascending sort keys at which the buckets after the first start, or an empty string
     */
    public record Exchange(int buckets, String key, String bounds) {
        static final Exchange NONE = new Exchange(1, "", "");

        /** Gives the rows to the buckets in turn. The rows must be ordered, so that each attempt does the same. */
        static Exchange inTurn(int buckets) {
            return new Exchange(buckets, "row_number() OVER () % " + buckets, "");
        }

        /**
         * Hashes twice, because DuckDB's hash tables use the high bits of the first hash, which must not be equal
         * within a task.
         */
        static Exchange byHash(List<Column> keys, int buckets) {
            return new Exchange(
                    buckets, "((hash(hash(" + list(keys, Column::sql) + ")) >> 32) * " + buckets + ") >> 32", "");
        }
    }

    /** Returns the stages whose results this fragment reads in some ways. */
    public List<Integer> reads(Channel.Share... shares) {
        return branch.channels().stream()
                .filter(channel -> List.of(shares).contains(channel.share()))
                .flatMap(channel -> channel.stages().stream())
                .distinct()
                .toList();
    }
}
