package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Container;
import dev.jangada.api.internal.model.Containers;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.type.Type;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ValueOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The shape of a column, with the conversions between the user's objects and the values that readers and writers know:
 * single values, lists, maps, structs and {@code Optional}s. Thread-safe.
 */
record ColumnForm(Shape shape, Converter toColumn, Converter fromColumn) {
    static final Converter SAME = value -> value;

    /** Converts a value. Only the converters of a {@linkplain #nullable nullable} form receive or return null. */
    interface Converter extends UnaryOperator<Object> {}

    static ColumnForm of(Shape shape) {
        return new ColumnForm(shape, SAME, SAME);
    }

    /** Returns the form in which null is a missing value. */
    @SuppressWarnings("NullAway") // See Converter.
    ColumnForm nullable() {
        if (shape.isOptional()) {
            return new ColumnForm(shape, value -> value == null ? Optional.empty() : toColumn.apply(value), fromColumn);
        }
        Shape maybe = new Shape.Maybe(shape);
        if (toColumn == SAME && fromColumn == SAME) {
            return new ColumnForm(maybe, Optional::ofNullable, value -> ((Optional<?>) value).orElse(null));
        }
        return new ColumnForm(
                maybe,
                value -> Optional.ofNullable(value).map(toColumn),
                value -> ((Optional<?>) value).map(fromColumn).orElse(null));
    }

    /** Returns the form of a value that must be present. */
    ColumnForm required(String what) {
        return new ColumnForm(
                shape,
                value -> {
                    if (value == null) {
                        throw new JobDefinitionException(what + " is null, which its column cannot hold");
                    }
                    return toColumn.apply(value);
                },
                fromColumn);
    }

    ColumnForm optional() {
        return new ColumnForm(
                new Shape.Maybe(shape),
                toColumn == SAME ? SAME : value -> ((Optional<?>) value).map(toColumn),
                fromColumn == SAME ? SAME : value -> ((Optional<?>) value).map(fromColumn));
    }

    /** Returns the form of a class that is converted to this one. */
    ColumnForm converted(Description.Form form) {
        return new ColumnForm(
                shape,
                value -> toColumn.apply(form.to().apply(value)),
                value -> form.from().apply(fromColumn.apply(value)));
    }

    /** Returns the form of an array or a collection of these values. */
    ColumnForm sequence(Description declared, Type<Object> keys) {
        return new ColumnForm(
                new Shape.ListOf(shape),
                value -> convert(inOrder(value, keys), toColumn),
                value -> Containers.create(declared, convert((List<?>) value, fromColumn)));
    }

    private static List<Object> convert(List<?> elements, Converter converter) {
        List<Object> converted = new ArrayList<>(elements.size());
        elements.forEach(each -> converted.add(converter.apply(each)));
        return converted;
    }

    /** Returns the form of a map with these keys. */
    ColumnForm mapping(Description declared, ColumnForm values, Type<Object> keys) {
        return new ColumnForm(
                new Shape.MapOf(shape, values.shape, true),
                value -> {
                    Map<Object, Object> entries = new LinkedHashMap<>();
                    for (Object each : inOrder(value, keys)) {
                        Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
                        entries.put(toColumn.apply(entry.getKey()), values.toColumn.apply(entry.getValue()));
                    }
                    if (entries.size() < ((Map<?, ?>) value).size()) {
                        throw new JobDefinitionException("two keys of a Map are equal in a table: convert them first");
                    }
                    return entries;
                },
                value -> {
                    Map<Object, Object> entries = new LinkedHashMap<>();
                    ((Map<?, ?>) value)
                            .forEach((key, each) -> entries.put(fromColumn.apply(key), values.fromColumn.apply(each)));
                    return Containers.create(declared, new ArrayList<>(entries.entrySet()));
                });
    }

    /** Returns the type by which {@link #inOrder} sorts values of any class. */
    static Type<Object> keys(Describer describer) {
        return ErasedType.ofAnyClass(describer).asKey();
    }

    /**
     * Returns the elements or entries in their own order. A hash table is sorted, so that every run writes the same.
     */
    static List<?> inOrder(Object container, Type<Object> keys) {
        if (container instanceof List<?> list) {
            return list;
        }
        List<Object> elements = new ArrayList<>(Containers.elements(container));
        if (!container.getClass().isArray() && !Container.isOrdered(container)) {
            Comparator<@Nullable Object> order =
                    Comparator.nullsFirst((left, right) -> ValueOrder.compareAny(left, right, keys));
            elements.sort(
                    container instanceof Map
                            ? Comparator.comparing(entry -> ((Map.Entry<?, ?>) entry).getKey(), order)
                            : order);
        }
        return elements;
    }
}
