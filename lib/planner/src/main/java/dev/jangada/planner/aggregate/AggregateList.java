package dev.jangada.planner.aggregate;

import dev.jangada.api.Aggregates;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.usercode.loader.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Implements {@link Aggregates} as an immutable list.
 *
 * @param <T> the record type
 * @param columns the aggregates in the order of the calls
 * @param isChecked says after {@code define} whether user-defined aggregates are checked
 */
public record AggregateList<T>(List<AggregateColumn> columns, BooleanSupplier isChecked) implements Aggregates<T> {

    /** Calls the user's function with an empty list, and returns the aggregates that it adds. */
    public static <T> List<AggregateColumn> of(UnaryOperator<Aggregates<T>> definition, BooleanSupplier isChecked) {
        List<AggregateColumn> columns =
                ((AggregateList<T>) definition.apply(new AggregateList<>(List.of(), isChecked))).columns();
        if (columns.isEmpty()) {
            throw new JobDefinitionException("aggregate(...) has no aggregates: return one, as in all -> all.count()");
        }
        return columns;
    }

    private AggregateList<T> with(AggregateColumn.Kind kind, MapFunction<?, ?> value, LazyType type) {
        AggregateColumn column = AggregateColumn.of(kind, Erasure.erase(value), type.type());
        boolean isExtreme = kind == AggregateColumn.Kind.MIN || kind == AggregateColumn.Kind.MAX;
        return with(isExtreme && !Signatures.returnsPrimitive(value) ? column.orEmpty() : column);
    }

    private AggregateList<T> with(AggregateColumn column) {
        List<AggregateColumn> longer = new ArrayList<>(columns);
        longer.add(column);
        return new AggregateList<>(longer, isChecked);
    }

    @Override
    public Aggregates<T> count() {
        return with(AggregateColumn.Kind.COUNT, KnownFunctions.TRUE, LazyType.of(Type.LONG));
    }

    @Override
    public Aggregates<T> count(MapFunction<? super T, ?> value) {
        return with(AggregateColumn.Kind.COUNT, value, LazyType.of(Type.LONG));
    }

    @Override
    public <C> Aggregates<T> countDistinct(MapFunction<? super T, ? extends C> value) {
        return with(AggregateColumn.Kind.COUNT_DISTINCT, value, LazyType.resultOf(value));
    }

    @Override
    public <C> Aggregates<T> apply(MapFunction<? super T, ? extends C> value, AggregateFunction<C, ?, ?> function) {
        return with(
                AggregateColumn.of(Erasure.erase(function), Erasure.erase(value), LazyType.resultOf(value), isChecked));
    }

    @Override
    public <N> Aggregates<T> sum(MapFunction<? super T, ? extends N> number) {
        return with(AggregateColumn.Kind.SUM, number, LazyType.resultOf(number));
    }

    @Override
    public <N> Aggregates<T> average(MapFunction<? super T, ? extends N> number) {
        return with(AggregateColumn.Kind.AVERAGE, number, LazyType.resultOf(number));
    }

    @Override
    public <C> Aggregates<T> min(MapFunction<? super T, ? extends C> value) {
        return with(AggregateColumn.Kind.MIN, value, LazyType.resultOf(value));
    }

    @Override
    public <C> Aggregates<T> max(MapFunction<? super T, ? extends C> value) {
        return with(AggregateColumn.Kind.MAX, value, LazyType.resultOf(value));
    }

    @Override
    public Aggregates<T> where(FilterFunction<? super T> condition) {
        if (columns.isEmpty()) {
            throw new JobDefinitionException(
                    "where(...) restricts the aggregate before it: call it after one, as in count().where(...)");
        }
        List<AggregateColumn> changed = new ArrayList<>(columns);
        changed.add(changed.remove(changed.size() - 1).where(Erasure.erase(condition)));
        return new AggregateList<>(changed, isChecked);
    }
}
