package dev.jangada.tables;

import dev.jangada.api.KeyValue;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.KeyValueType;
import dev.jangada.tables.model.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns objects whose class the compiler has erased into {@link Row}s. An output finds the columns of those while the
 * job runs, and fails if two of them disagree. Thread-safe.
 */
final class ObjectRows implements UnaryOperator<Object> {
    private static final int MAX_LAYOUTS = 256;

    private final Describer describer;
    private final Type<Object> keys;
    private final RecordShapes shapes;
    private final boolean isPairs;

    /** These maps have an entry for each class of the job that has occurred. */
    private final Map<Class<?>, Description> descriptions = new ConcurrentHashMap<>();

    private final Map<List<Object>, Layout> layouts = new ConcurrentHashMap<>();

    private record Layout(Shape.Struct shape, RowColumns columns) {}

    private ObjectRows(Describer describer, boolean isPairs) {
        this.describer = describer;
        this.keys = ColumnForm.keys(describer);
        this.shapes = new RecordShapes(describer);
        this.isPairs = isPairs;
    }

    /** Returns the conversion of the values of a type, or empty if their columns are known already. */
    static Optional<UnaryOperator<Object>> of(Type<?> type, Describer describer) {
        Stream<Type<?>> parts =
                type instanceof KeyValueType pairs ? Stream.of(pairs.keys(), pairs.values()) : Stream.of(type);
        boolean isMap = RecordShapes.describe(type).orElse(null) instanceof Description.Mapping;
        return isMap || parts.anyMatch(ObjectRows::isUnknown)
                ? Optional.of(new ObjectRows(describer, type instanceof KeyValueType))
                : Optional.empty();
    }

    private static boolean isUnknown(Type<?> type) {
        return RecordShapes.describe(type)
                .filter(values -> values instanceof Description.Any
                        || (type instanceof ErasedType && values.contains(Description.Any.class::isInstance)))
                .isPresent();
    }

    @Override
    public Object apply(Object record) {
        if (record instanceof Row) {
            return record;
        } else if (!isPairs && record instanceof Map<?, ?> map) {
            return ofEntries(map);
        }
        List<Object> classes = new ArrayList<>();
        for (Object part : parts(record)) {
            addClasses(part, true, classes);
        }
        Layout layout = layouts.get(classes);
        if (layout == null) {
            layout = layout(record);
            if (layouts.size() < MAX_LAYOUTS) {
                layouts.put(classes, layout);
            }
        }
        return new Row(layout.columns(), (Object[]) plain(layout.shape(), record));
    }

    private List<Object> parts(Object record) {
        return isPairs && record instanceof KeyValue<?, ?> pair
                ? Arrays.asList(pair.key(), pair.value())
                : List.of(record);
    }

    /** A map is a row whose columns are its keys. */
    private Row ofEntries(Map<?, ?> map) {
        List<Shape.Field> fields = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        for (Object each : ColumnForm.inOrder(map, keys)) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
            Optional<Object> value = entry.getValue() instanceof Optional<?> maybe
                    ? maybe.map(Object.class::cast)
                    : Optional.ofNullable(entry.getValue());
            Shape.Struct column = shapes.ofPart(new Description.Maybe(column(value.orElse(null))), "");
            Shape shape = column.fields().get(0).shape();
            fields.add(Shape.Field.of(String.valueOf(entry.getKey()), shape));
            values.add(plain(shape, column.get(value, 0)));
        }
        return new Row(RowColumns.of(fields, RowColumns.Absence.WRITTEN), values.toArray());
    }

    /** Lists what {@link #resolved} depends on. */
    private void addClasses(@Nullable Object value, boolean isRow, List<Object> classes) {
        Object content = value instanceof Optional<?> maybe ? maybe.orElse(null) : value;
        classes.add(content != value);
        classes.add(content == null ? Void.class : content.getClass());
        if (isRow && content != null && content == value && describe(content) instanceof Description.Structure row) {
            for (Component each : row.components()) {
                if (isVariable(each)) {
                    addClasses(each.get(content), false, classes);
                }
            }
        }
    }

    private static boolean isVariable(Component component) {
        return component.description() instanceof Description.Any;
    }

    private Description describe(Object value) {
        return descriptions.computeIfAbsent(value.getClass(), type -> describer.ofValue(value));
    }

    private Layout layout(Object record) {
        List<Object> parts = parts(record);
        Shape.Struct shape = isPairs
                ? RecordShapes.ofPairs(
                        shapes.ofPart(resolved(parts.get(0)), "key"), shapes.ofPart(resolved(parts.get(1)), "value"))
                : shapes.ofPart(resolved(record), "value");
        return new Layout(shape, RowColumns.of(shape.fields(), RowColumns.Absence.REFUSED));
    }

    /** Describes a row. A component whose class is not declared gets that of its value. */
    private Description resolved(@Nullable Object value) {
        if (value == null || value instanceof Optional || !(describe(value) instanceof Description.Structure row)) {
            return column(value);
        }
        List<Component> components = row.components().stream()
                .map(each -> isVariable(each)
                                && each.description().type() != row.type()
                                && !each.description().type().isSealed()
                        ? new Component(each.name(), column(each.get(value)), each.getter(), each.annotations())
                        : each)
                .toList();
        return new Description.Structure(row.type(), components, row.constructor());
    }

    /** Describes a column by one value. A collection is JSON, because an empty one would not show its elements. */
    private Description column(@Nullable Object value) {
        if (value instanceof Optional<?> maybe) {
            return new Description.Maybe(column(maybe.orElse(null)));
        } else if (value == null) {
            return new Description.Any(Void.class);
        }
        Description own = describe(value);
        return own instanceof Description.Sequence || own instanceof Description.Mapping
                ? new Description.Any(Object.class)
                : own;
    }

    /** Converts a value to the classes that a row has: an array for a struct, and a name for an enum constant. */
    private static Object plain(Shape shape, Object value) {
        if (shape instanceof Shape.Maybe maybe) {
            return ((Optional<?>) value).map(content -> plain(maybe.content(), content));
        } else if (shape instanceof Shape.Struct struct) {
            Object[] values = new Object[struct.fields().size()];
            Arrays.setAll(values, i -> plain(struct.fields().get(i).shape(), struct.get(value, i)));
            return values;
        } else if (shape instanceof Shape.ListOf list) {
            return ((List<?>) value)
                    .stream().map(each -> plain(list.element(), each)).toList();
        } else if (shape instanceof Shape.MapOf map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, each) -> entries.put(plain(map.key(), key), plain(map.value(), each)));
            return entries;
        }
        return value instanceof Enum<?> constant ? constant.name() : value;
    }
}
