package dev.jangada.tables;

import dev.jangada.api.KeyValue;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.DynamicType;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.KeyValueType;
import dev.jangada.api.internal.SchemaType;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.api.type.Type;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives shapes from record classes and their annotations. Thread-safe. */
final class RecordShapes {

    private static final int MAX_PRECISION = 500;

    private static final ClassValue<Shape.Struct> SHAPES = new ClassValue<>() {
        @Override
        protected Shape.Struct computeValue(Class<?> record) {
            return derive(record.asSubclass(Record.class));
        }
    };

    private static final ClassValue<Shape.Scalar> VALUES = new ClassValue<>() {
        @Override
        protected Shape.Scalar computeValue(Class<?> type) {
            if (type.isRecord() || type == ExactSum.class || Type.of(type) instanceof DynamicType) {
                throw new IllegalArgumentException("a " + type.getSimpleName() + " is not a single value of a column");
            }
            return scalar(type);
        }
    };

    private RecordShapes() {}

    /** Returns the shape of a class of single values. */
    static Shape.Scalar ofValues(Class<?> type) {
        return VALUES.get(type);
    }

    /** Returns the shape of a record class, or throws {@link JobDefinitionException} if a table cannot hold it. */
    static Shape.Struct of(Class<? extends Record> record) {
        return SHAPES.get(record);
    }

    /** Returns the shape of the rows for a type. A single value becomes a row with the column {@code value}. */
    static Shape.Struct ofRows(Type<?> type) {
        if (type instanceof RecordType<?> records) {
            return of(records.recordClass());
        } else if (type instanceof KeyValueType pairs) {
            return ofPairs(pairs);
        } else if (type instanceof ErasedType erased) {
            throw erased.hasNoSchema("a table");
        } else if (type instanceof SchemaType classless) {
            return (Shape.Struct) Shape.of(classless.schema());
        }
        Shape value = Shape.Scalar.of(Schema.of(type) instanceof Primitive kind ? kind : Primitive.STRING);
        return new Shape.Struct(
                "Row", List.of(Shape.Field.of("value", value)), values -> values[0], (row, index) -> row);
    }

    /** Returns the columns of the key, followed by those of the value. Such rows are only written. */
    private static Shape.Struct ofPairs(KeyValueType type) {
        Shape.Struct key = ofPart(type.keys(), "key");
        Shape.Struct value = ofPart(type.values(), "value");
        List<Shape.Field> fields =
                Stream.concat(key.fields().stream(), value.fields().stream()).toList();
        if (fields.stream().map(Shape.Field::column).distinct().count() < fields.size()) {
            throw new JobDefinitionException(
                    "the key and the value have a column of the same name: write only values(),"
                            + " or map each pair to a record");
        }
        int keys = key.fields().size();
        return new Shape.Struct(
                "KeyValue",
                fields,
                values -> values,
                (row, index) -> index < keys
                        ? key.get(((KeyValue<?, ?>) row).key(), index)
                        : value.get(((KeyValue<?, ?>) row).value(), index - keys));
    }

    private static Shape.Struct ofPart(Type<?> type, String column) {
        Shape shape;
        if (type instanceof ErasedType erased
                && erased.declared() instanceof ParameterizedType generic
                && generic.getRawType() == Optional.class
                && generic.getActualTypeArguments()[0] instanceof Class<?> content
                && !content.isRecord()) {
            shape = new Shape.Maybe(ofRows(Type.of(content)).fields().get(0).shape());
        } else {
            Shape.Struct row = ofRows(type);
            if (type instanceof RecordType<?> || row.fields().size() != 1) {
                return row;
            }
            shape = row.fields().get(0).shape();
        }
        return new Shape.Struct(
                "Row", List.of(Shape.Field.of(column, shape)), values -> values[0], (row, index) -> row);
    }

    private static <R extends Record> Shape.Struct derive(Class<R> record) {
        RecordType<R> type = Type.record(record); // Rejects the components that no job can use.
        List<Shape.Field> fields = new ArrayList<>();
        Set<String> columns = new HashSet<>();
        for (RecordComponent component : record.getRecordComponents()) {
            Column named = component.getAnnotation(Column.class);
            String column = named == null ? component.getName() : named.value();
            if (!columns.add(column)) {
                throw invalid(component, "has the same column as another component: give it its own");
            }
            fields.add(new Shape.Field(
                    component.getName(), column, shape(component.getGenericType(), component), named != null));
        }
        return new Shape.Struct(
                record.getSimpleName(),
                List.copyOf(fields),
                new Shape.Constructor(record, EngineAccess.uncheckedConstructor(type)),
                (row, index) -> type.component(record.cast(row), index));
    }

    private static Shape shape(java.lang.reflect.Type type, RecordComponent component) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        if (raw.isRecord()) {
            return of(raw.asSubclass(Record.class));
        } else if (!(type instanceof ParameterizedType)) {
            return scalar(raw, component);
        }
        java.lang.reflect.Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
        Shape first = shape(arguments[0], component);
        if (raw == List.class) {
            return new Shape.ListOf(first);
        } else if (first.isOptional() || (raw == Map.class && !(first instanceof Shape.Scalar))) {
            throw invalid(
                    component,
                    "cannot be stored in a table: the keys of a Map must be single values, and an Optional"
                            + " cannot contain another");
        }
        return raw == Map.class ? new Shape.MapOf(first, shape(arguments[1], component)) : new Shape.Maybe(first);
    }

    private static Shape.Scalar scalar(Class<?> type) {
        if (type.isEnum()) {
            Map<String, Object> constants = new LinkedHashMap<>();
            Stream.of(type.getEnumConstants())
                    .forEach(constant -> constants.put(((Enum<?>) constant).name(), constant));
            return new Shape.Scalar(Primitive.STRING, constants, 0, 0);
        }
        return Shape.Scalar.of((Primitive) Schema.of(Type.of(type)));
    }

    private static Shape.Scalar scalar(Class<?> type, RecordComponent component) {
        Primitive kind = scalar(type).kind();
        Decimal size = component.getAnnotation(Decimal.class);
        if (component.isAnnotationPresent(Nanoseconds.class) && kind != Primitive.DECIMAL) {
            return scalar(type)
                    .withForm(
                            switch (kind) {
                                case LONG -> Times.NANOSECONDS;
                                case TIME, DATE_TIME, INSTANT -> "nanos";
                                default -> "";
                            });
        }
        return size == null || kind != Primitive.DECIMAL
                ? scalar(type)
                : decimal("the @Decimal of " + component.getName(), size.precision(), size.scale());
    }

    static Shape.Scalar decimal(String owner, int precision, int scale) {
        if (precision < 1 || precision > MAX_PRECISION || scale < 0 || scale > precision) {
            throw new JobDefinitionException(owner + " has an invalid size: the precision must be from 1 to "
                    + MAX_PRECISION + ", and the scale from 0 to the precision");
        }
        return new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale);
    }

    private static JobDefinitionException invalid(RecordComponent component, String problem) {
        return new JobDefinitionException("component " + component.getName() + " of record "
                + component.getDeclaringRecord().getSimpleName() + " " + problem);
    }

    /**
     * Returns the index of the component with a name, which must hold single values. {@code method} is the user's call.
     */
    static int scalarField(Shape.Struct record, String name, String method) {
        for (int i = 0; i < record.fields().size(); i++) {
            Shape.Field field = record.fields().get(i);
            if ((field.component().equals(name) || field.column().equals(name))
                    && field.shape().content() instanceof Shape.Scalar) {
                return i;
            }
        }
        throw new JobDefinitionException(
                method + "(\"" + name + "\"): " + record.typeName() + " has no such component with"
                        + " single values; its components are "
                        + record.fields().stream().map(Shape.Field::component).collect(Collectors.joining(", ")));
    }
}
