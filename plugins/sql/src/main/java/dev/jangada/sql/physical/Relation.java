package dev.jangada.sql.physical;

import static dev.jangada.sql.duck.SqlText.list;

import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.logical.Plan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows of an operator, and where they are. Immutable.
 *
 * @param branches the queries whose results follow each other; there are several only after a union
 * @param keys the keys whose hash chooses the task of a row, each as the columns that have its value; empty if rows are
 *     anywhere
 * @param size the measured size if the rows are stored, and otherwise an estimate that ignores filters
 * @param isStored whether the only branch does no more than read a channel
 */
record Relation(List<Branch> branches, List<Column> columns, List<Set<Column>> keys, Size size, boolean isStored) {

    static Relation of(Branch branch, List<Column> columns, Size size) {
        return new Relation(List.of(branch), columns, List.of(), size, false);
    }

    Branch only() {
        if (branches.size() != 1) {
            throw new IllegalStateException("the relation has " + branches.size() + " branches");
        }
        return branches.get(0);
    }

    /** Returns the number of tasks of all branches. */
    int tasks(Sizing sizing) {
        return branches.stream().mapToInt(branch -> branch.tasks(sizing)).sum();
    }

    Relation map(UnaryOperator<Branch> change) {
        return new Relation(branches.stream().map(change).toList(), columns, keys, size, isStored);
    }

    Relation withKeys(List<Set<Column>> other) {
        return new Relation(branches, columns, other, size, isStored);
    }

    Relation withRows(long rows) {
        return new Relation(
                branches,
                columns,
                keys,
                new Size(rows, (long) ((double) size.bytes() * rows / Math.max(1, size.rows()))),
                false);
    }

    /**
     * Applies a query block in each task.
     *
     * @param values the expressions of the columns that are new
     * @param clauses the text after the {@code FROM} clause
     */
    Relation select(List<Column> result, Map<Column, String> values, String clauses) {
        if (result.equals(columns) && values.isEmpty() && clauses.isEmpty()) {
            return this;
        }
        String list = Column.select(result, column -> values.getOrDefault(column, column.sql()));
        List<Branch> changed = branches.stream()
                .map(each -> each.with("SELECT " + list + " FROM (" + each.sql() + ") " + clauses, each.ordered()))
                .toList();
        Set<String> names = columns.stream().map(Column::sql).collect(Collectors.toSet());
        boolean onlyRenames = clauses.isEmpty() && names.containsAll(values.values());
        long bytes = (long) ((double) size.bytes() * Column.width(result) / Column.width(columns));
        // Dropping columns must not make a measured side look small: a broadcast would still move all of them.
        return new Relation(
                changed,
                result,
                keys,
                isStored && onlyRenames ? size : new Size(size.rows(), bytes),
                isStored && onlyRenames);
    }

    Relation select(List<Column> result) {
        return select(result, Map.of(), "");
    }

    Relation unordered() {
        return map(each -> each.with(each.sql(), false));
    }

    /** Sorts the rows of each task by some keys, and then by all columns. */
    Relation sorted(List<Plan.SortKey> first, String limit) {
        return select(columns, Map.of(), orderBy(first) + limit).map(each -> each.with(each.sql(), true));
    }

    private String orderBy(List<Plan.SortKey> first) {
        return columns.isEmpty()
                ? ""
                : "ORDER BY "
                        + String.join(
                                ", ",
                                Stream.concat(
                                                first.stream().map(Plan.SortKey::sql),
                                                columns.stream().map(Column::totalOrder))
                                        .toList());
    }

    /** Gives the branches that have no order a repeatable one. */
    Relation ordered() {
        return branches.stream().allMatch(Branch::ordered)
                ? this
                : withRows(size.rows())
                        .map(each -> each.ordered()
                                ? each
                                : each.with("FROM (" + each.sql() + ") " + orderBy(List.of()), true));
    }

    /** Returns whether a user may rely on something about the order. The inputs of a union keep theirs. */
    boolean hasOrder() {
        return branches.size() > 1 || branches.stream().anyMatch(Branch::ordered);
    }

    /** Returns the index in {@code candidates} of each key, or an empty list unless all keys are among them. */
    List<Integer> keysAmong(List<Column> candidates) {
        List<Integer> found = keys.stream()
                .flatMap(key -> IntStream.range(0, candidates.size())
                        .filter(i -> key.contains(candidates.get(i)))
                        .limit(1)
                        .boxed())
                .toList();
        return found.size() == keys.size() ? found : List.of();
    }

    boolean isHashedBy(List<Column> exactly) {
        return keys.size() == exactly.size()
                && IntStream.range(0, keys.size()).allMatch(i -> keys.get(i).contains(exactly.get(i)));
    }
}
