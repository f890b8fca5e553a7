package dev.jangada.sql.logical;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns grouping sets into a plain grouping: each row is repeated for each set, with nulls for the keys that the set
 * lacks. Immutable.
 */
final class GroupingSets {
    private final Columns columns;
    private final List<List<Integer>> sets;

    /** The number of a row's set, from 1. */
    private final Column set;

    GroupingSets(Columns columns, SyntaxNode sets) {
        this.columns = columns;
        this.sets = sets.children().stream().map(SyntaxNode::keyIndexes).toList();
        this.set = columns.create(SqlType.INTEGER, "");
    }

    /** Returns the input of the plain grouping, and changes the keys and the calls into its own. */
    Plan expand(Plan input, List<Column> keys, List<SyntaxNode> calls) {
        Column isReal = columns.create(SqlType.BOOLEAN, "");
        Plan rows = new Plan.Compute(input, Map.of(set, Expression.of("unnest(" + numbers(each -> true) + ")")), true);
        if (sets.contains(List.of())) {
            // The empty set has a result even without input. It gets an extra row of nulls, which the filter of each
            // call rejects.
            calls.stream()
                    .filter(call -> call.get(Part.FILTER).isNull())
                    .forEach(call -> call.set(Part.FILTER, SyntaxNode.reference(isReal)));
            Map<Column, Expression> nulls = new LinkedHashMap<>();
            Stream.concat(keys.stream(), calls.stream().flatMap(call -> columns.readBy(call).stream()))
                    .forEach(column -> nulls.put(column, Expression.of(column.cast("NULL"))));
            Plan extra = new Plan.Opaque("SELECT unnest(" + numbers(List::isEmpty) + ")", Map.of(), List.of(set), "");
            rows = new Plan.Union(List.of(
                    new Plan.Compute(rows, Map.of(isReal, Expression.of("true")), false),
                    new Plan.Compute(extra, nulls, false)));
        }
        Map<Column, Expression> masked = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            int index = i;
            Column key = keys.get(i);
            keys.set(i, columns.create(key.type(), key.collation()));
            masked.put(
                    keys.get(i),
                    Expression.of(
                            "CASE WHEN " + set.sql() + " IN " + numbers(each -> each.contains(index)) + " THEN "
                                    + key.sql() + " END",
                            set,
                            key));
        }
        keys.add(set);
        return new Plan.Compute(rows, masked, false);
    }

    private List<Integer> numbers(Predicate<List<Integer>> condition) {
        return IntStream.rangeClosed(1, sets.size())
                .filter(number -> condition.test(sets.get(number - 1)))
                .boxed()
                .toList();
    }

    /** Returns the value of {@code GROUPING} for the keys with these indexes. */
    Expression grouping(List<Integer> keys) throws NotDistributable {
        NotDistributable.unless(!keys.contains(-1) && !keys.isEmpty(), "this use of GROUPING");
        List<Long> bits = sets.stream()
                .map(each -> keys.stream()
                        .mapToLong(key -> each.contains(key) ? 0 : 1)
                        .reduce(0, (high, low) -> 2 * high + low))
                .toList();
        return Expression.of("CAST(" + bits + "[" + set.sql() + "] AS BIGINT)", set);
    }
}
