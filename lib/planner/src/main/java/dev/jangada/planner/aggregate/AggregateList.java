package dev.jangada.planner.aggregate;

import dev.jangada.api.Aggregates;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Implements {@link Aggregates} as an immutable list.
 *
 * @param <T> the record type
 * @param columns the aggregates in the order of the calls
 */
@SuppressWarnings("unchecked") // The N... and C... arrays only carry a class.
public record AggregateList<T>(List<AggregateColumn> columns) implements Aggregates<T> {

    /** Calls the user's function with an empty list, and returns the aggregates that it adds. */
    public static <T> List<AggregateColumn> of(UnaryOperator<Aggregates<T>> definition) {
        List<AggregateColumn> columns = ((AggregateList<T>) definition.apply(new AggregateList<>(List.of()))).columns();
        if (columns.isEmpty()) {
            throw new JobDefinitionException("aggregate(...) has no aggregates: return one, as in all -> all.count()");
        }
        return columns;
    }

    private AggregateList<T> with(AggregateColumn.Kind kind, MapFunction<?, ?> value, LazyType type) {
        List<AggregateColumn> longer = new ArrayList<>(columns);
        longer.add(AggregateColumn.of(kind, Erasure.erase(value), type.type()));
        return new AggregateList<>(longer);
    }

    @Override
    public Aggregates<T> count() {
        return with(AggregateColumn.Kind.COUNT, record -> record, LazyType.of(Type.LONG));
    }

    @Override
    public <N extends Number> Aggregates<T> sum(MapFunction<? super T, ? extends N> number, N... type) {
        return with(AggregateColumn.Kind.SUM, number, LazyType.inferred(type));
    }

    @Override
    public <N extends Number> Aggregates<T> average(MapFunction<? super T, ? extends N> number, N... type) {
        return with(AggregateColumn.Kind.AVERAGE, number, LazyType.inferred(type));
    }

    @Override
    public <C> Aggregates<T> min(MapFunction<? super T, ? extends C> value, C... type) {
        return with(AggregateColumn.Kind.MIN, value, LazyType.inferred(type));
    }

    @Override
    public <C> Aggregates<T> max(MapFunction<? super T, ? extends C> value, C... type) {
        return with(AggregateColumn.Kind.MAX, value, LazyType.inferred(type));
    }

    @Override
    public Aggregates<T> where(FilterFunction<? super T> condition) {
        if (columns.isEmpty()) {
            throw new JobDefinitionException(
                    "where(...) restricts the aggregate before it: call it after one, as in count().where(...)");
        }
        List<AggregateColumn> changed = new ArrayList<>(columns);
        changed.add(changed.remove(changed.size() - 1).where(Erasure.erase(condition)));
        return new AggregateList<>(changed);
    }
}
