package dev.jangada.planner.column;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.planner.join.JoinFilter;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.TaggedValue;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.component.ComponentUse;
import dev.jangada.usercode.component.PlainRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What the first transforms of a map task do to the columns of a table.
 *
 * @param filters the pure filters with which the transforms start
 * @param understood the number of transforms that the other components describe, together with the filters
 * @param key the key after these transforms, if they produce pairs
 * @param value the record or the value after them, without its tag
 * @param order set if the value is tagged with its sort key
 */
public record ColumnPlan(
        List<Filter> filters, int understood, Optional<Key> key, ColumnValue value, Optional<SortOrder<?>> order) {

    /** A pure condition on the record of a row, which reads some columns. */
    public record Filter(FilterFunction<Object> condition, long columns) {}

    /**
     * The key of the pairs.
     *
     * @param acceptsNull whether null is a key, and no failure
     * @param dropsMissing whether the pairs with a {@linkplain MissingValues missing} key are left out
     * @param filter then drops further pairs
     */
    public record Key(
            ColumnValue value, BooleanSupplier acceptsNull, boolean dropsMissing, Optional<JoinFilter> filter) {
        /** Returns whether all pairs are kept. */
        public boolean keepsAll() {
            return !dropsMissing && filter.isEmpty();
        }
    }

    /** Analyzes the transforms for the records of a class. The result is empty unless the class is plain. */
    public static Optional<ColumnPlan> of(Class<?> record, List<Transform> transforms) {
        if (!PlainRecords.isPlain(record)) {
            return Optional.empty();
        }
        List<Filter> filters = new ArrayList<>();
        for (Transform transform : transforms) {
            Optional<Filter> next = transform instanceof Transform.Filter filter
                    ? ComponentUse.of(filter.condition(), 0, record)
                            .filter(ComponentUse::isPure)
                            .map(use -> new Filter(filter.condition(), use.components()))
                    : Optional.empty();
            if (next.isEmpty()) {
                break;
            }
            filters.add(next.get());
        }
        ColumnPlan plan =
                new ColumnPlan(filters, filters.size(), Optional.empty(), ColumnValue.row(record), Optional.empty());
        for (Transform transform : transforms.subList(filters.size(), transforms.size())) {
            Optional<ColumnPlan> longer = plan.then(transform);
            if (longer.isEmpty()) {
                break;
            }
            plan = longer.get();
        }
        return Optional.of(plan);
    }

    private ColumnPlan next(Optional<Key> nextKey, ColumnValue nextValue, Optional<SortOrder<?>> nextOrder) {
        return new ColumnPlan(filters, understood + 1, nextKey, nextValue, nextOrder);
    }

    private Optional<ColumnPlan> then(Transform transform) {
        if (transform instanceof Transform.Map map && map.function() instanceof TaggedValue.Tagging tagging) {
            return (Object) tagging.function() instanceof SortOrder<?> keys && order.isEmpty()
                    ? Optional.of(next(key, value, Optional.of(keys)))
                    : Optional.empty();
        } else if (transform instanceof Transform.Map map && key.isEmpty()) {
            return mapped(map.function());
        } else if (transform instanceof Transform.MapValues map) {
            return mapped(map.function());
        } else if (transform instanceof Transform.KeyBy keyBy && key.isEmpty()) {
            return value.then(keyBy.function())
                    .filter(found -> order.isEmpty() || keyBy.function() instanceof KnownFunctions.Constant)
                    .map(found -> new Key(found, keyBy.keyType()::acceptsNull, false, Optional.empty()))
                    .map(found -> next(Optional.of(found), value, order));
        } else if (transform instanceof Transform.Filter filter && !(value instanceof ColumnValue.Computed)) {
            return key.flatMap(known -> filtered(known, filter.condition()))
                    .map(known -> next(Optional.of(known), value, order));
        }
        return Optional.empty();
    }

    private Optional<ColumnPlan> mapped(MapFunction<Object, Object> function) {
        return value.then(function).filter(result -> order.isEmpty()).map(result -> next(key, result, order));
    }

    private static Optional<Key> filtered(Key key, FilterFunction<Object> condition) {
        if (condition == KnownFunctions.HAS_KEY && key.filter.isEmpty()) {
            return Optional.of(new Key(key.value, key.acceptsNull, true, key.filter));
        }
        return condition instanceof JoinFilter filter && key.filter.isEmpty()
                ? Optional.of(new Key(key.value, key.acceptsNull, key.dropsMissing, Optional.of(filter)))
                : Optional.empty();
    }

    /** Returns the plan for the pairs that a function emits for each record or pair, if that is understood. */
    public Optional<ColumnPlan> emittedBy(PairFlatMapFunction<Object, Object, Object> function) {
        if (function == KnownFunctions.COUNT_ONCE && key.isEmpty() && order.isEmpty()) {
            Key itself = new Key(value, () -> false, false, Optional.empty());
            return Optional.of(next(Optional.of(itself), new ColumnValue.Constant(1L), order));
        }
        return Optional.of(this).filter(plan -> function == Pair.EMIT && key.isPresent());
    }
}
