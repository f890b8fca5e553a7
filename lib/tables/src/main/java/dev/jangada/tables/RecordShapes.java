package dev.jangada.tables;

import dev.jangada.api.KeyValue;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.internal.model.Structures;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.KeyValueType;
import dev.jangada.common.type.SchemaType;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the columns of a table from the description of a class and its annotations. Thread-safe.
 *
 * @param describer describes the values whose class is not declared
 */
record RecordShapes(Describer describer) {

    private static final int MAX_PRECISION = 500;

    /** The most digits that Spark and DuckDB support in a decimal. */
    private static final int WHOLE_PRECISION = 38;

    private static final ClassValue<Shape.Scalar> VALUES = new ClassValue<>() {
        @Override
        protected Shape.Scalar computeValue(Class<?> type) {
            if (type == ExactSum.class
                    || !(EngineAccess.describe(Type.of(type)).orElse(null) instanceof Description.Scalar)) {
                throw new IllegalArgumentException("a " + type.getSimpleName() + " is not a single value of a column");
            }
            return scalar(type);
        }
    };

    /** Returns the shape of a class of single values. */
    static Shape.Scalar ofValues(Class<?> type) {
        return VALUES.get(type);
    }

    /** Returns the shape of a class with components, or throws {@link JobDefinitionException} if there is none. */
    static Shape.Struct of(Class<?> record) {
        Describer describer = EngineAccess.describer();
        if (!(describer.exact(record) instanceof Description.Structure structure)) {
            throw new JobDefinitionException("a " + record.getSimpleName()
                    + " has no components for the columns of a table: use a record or a bean, or rows()");
        }
        return new RecordShapes(describer).struct(structure);
    }

    /** Returns the description of the values of a type, or empty if it is not built in. */
    static Optional<Description> describe(Type<?> type) {
        return type instanceof ErasedType erased ? Optional.of(erased.description()) : EngineAccess.describe(type);
    }

    /** Returns the shape of the rows for a type. A single value becomes a row with the column {@code value}. */
    Shape.Struct ofRows(Type<?> type) {
        if (type instanceof KeyValueType pairs) {
            return ofPairs(ofPart(pairs.keys(), "key"), ofPart(pairs.values(), "value"));
        } else if (type instanceof SchemaType classless) {
            return (Shape.Struct) Shape.of(classless.schema());
        }
        return ofPart(type, "value");
    }

    private Shape.Struct ofPart(Type<?> type, String column) {
        if (type instanceof SchemaType classless) {
            Shape shape = Shape.of(classless.schema());
            return shape instanceof Shape.Struct row && row.fields().size() != 1
                    ? row
                    : single(column, ColumnForm.of(shape));
        }
        if ((Object) type instanceof NullableKeyType) {
            return single(column, form(describe(type).orElseThrow(), null).nullable());
        }
        return ofPart(
                describe(type)
                        .orElseThrow(() -> new JobDefinitionException("the custom type " + type.name()
                                + " has no columns: map it to a record, or register a conversion with job.type(...)")),
                column);
    }

    /** Returns the columns of a structure, or one column for any other value. */
    Shape.Struct ofPart(Description values, String column) {
        return values instanceof Description.Structure structure
                ? struct(structure)
                : single(column, form(values, null));
    }

    private static Shape.Struct single(String column, ColumnForm form) {
        return new Shape.Struct(
                "Row",
                List.of(Shape.Field.of(column, form.shape())),
                values -> values[0],
                (row, index) -> form.toColumn().apply(row));
    }

    /** Returns the columns of the key, followed by those of the value. Such rows are only written. */
    static Shape.Struct ofPairs(Shape.Struct key, Shape.Struct value) {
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

    @SuppressWarnings("NullAway") // The converter of a component takes null.
    private Shape.Struct struct(Description.Structure structure) {
        String name = structure.type().getSimpleName();
        List<Shape.Field> fields = new ArrayList<>();
        List<ColumnForm> all = new ArrayList<>();
        Set<String> columns = new HashSet<>();
        for (Component component : structure.components()) {
            Optional<Column> named = component.annotation(Column.class);
            String column = named.map(Column::value).orElse(component.name());
            if (!columns.add(column)) {
                throw new JobDefinitionException("component " + component.name() + " of record " + name
                        + " has the same column as another component: give it its own");
            }
            all.add(ofComponent(component, name));
            fields.add(new Shape.Field(
                    component.name(), column, all.get(all.size() - 1).shape(), named.isPresent()));
        }
        if (fields.isEmpty()) {
            throw new JobDefinitionException(name + " has no components, so a table would have no column for it");
        }
        ColumnForm[] forms = all.toArray(ColumnForm[]::new);
        Component[] components = structure.components().toArray(Component[]::new);
        boolean isDirect = structure.type().isRecord()
                && structure.parts().stream()
                        .allMatch(part -> (part instanceof Description.Maybe maybe ? maybe.content() : part)
                                instanceof Description.Scalar);
        Function<Object[], Object> constructor = constructor(structure, forms);
        return new Shape.Struct(
                name,
                List.copyOf(fields),
                isDirect ? new Shape.Constructor(structure.type(), constructor) : constructor,
                (row, index) -> {
                    if (row.getClass() != structure.type() && !structure.type().isInterface()) {
                        throw new JobDefinitionException("a " + row.getClass().getSimpleName()
                                + " would be written as a " + name + " and lose its other fields: map it to a record");
                    }
                    return forms[index].toColumn().apply(components[index].get(row));
                });
    }

    private Function<Object[], Object> constructor(Description.Structure structure, ColumnForm[] forms) {
        Function<Object[], Object> create = Structures.beanConstructor(structure)
                .or(() -> EngineAccess.compiledConstructor(structure))
                .orElseGet(() -> spread(structure.constructor()));
        if (Stream.of(forms).allMatch(form -> form.fromColumn() == ColumnForm.SAME)) {
            return create;
        }
        return values -> {
            Object[] arguments = new Object[forms.length];
            for (int i = 0; i < arguments.length; i++) {
                ColumnForm.Converter converter = forms[i].fromColumn();
                arguments[i] = converter == ColumnForm.SAME ? values[i] : converter.apply(values[i]);
            }
            return create.apply(arguments);
        };
    }

    private static Function<Object[], Object> spread(MethodHandle constructor) {
        MethodHandle spread = constructor
                .asSpreader(Object[].class, constructor.type().parameterCount())
                .asType(MethodType.methodType(Object.class, Object[].class));
        return values -> {
            try {
                return (Object) spread.invokeExact(values);
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalArgumentException(e);
            }
        };
    }

    private ColumnForm ofComponent(Component component, String owner) {
        Description values = component.description();
        ColumnForm form = form(values, component);
        if (values.type().isPrimitive() || values.type() == JsonValue.class) {
            return present(form, values);
        }
        return component.isMarked("NonNull", "Nonnull", "NotNull")
                        && !form.shape().isOptional()
                ? form.required("component " + component.name() + " of " + owner)
                : form.nullable();
    }

    /** Returns the form of values that are not null. The annotations of a component apply to all its values. */
    private ColumnForm form(Description values, @Nullable Component component) {
        if (values instanceof Description.Scalar) {
            return ColumnForm.of(component == null ? scalar(values.type()) : scalar(values.type(), component));
        } else if (values instanceof Description.Structure structure) {
            return ColumnForm.of(struct(structure));
        } else if (values instanceof Description.Sequence sequence) {
            return ofElement(sequence.element(), component).sequence(values, ColumnForm.keys(describer));
        } else if (values instanceof Description.Mapping map) {
            ColumnForm key = map.key() instanceof Description.Any
                    ? new ColumnForm(Shape.Scalar.of(Primitive.STRING), new JsonBinding(describer)::name, name -> name)
                    : form(map.key(), component);
            if (!(key.shape() instanceof Shape.Scalar)) {
                throw unstorable(component, "the keys of a Map must be single values");
            }
            return key.required("a key of a Map")
                    .mapping(values, ofElement(map.value(), component), ColumnForm.keys(describer));
        } else if (values instanceof Description.Maybe maybe) {
            ColumnForm content = form(maybe.content(), component);
            if (content.shape().isOptional()) {
                throw unstorable(component, "an Optional cannot contain another");
            }
            return content.optional();
        } else if (values instanceof Description.Converted converted) {
            ColumnForm column = form(converted.column().description(), component);
            boolean needsSize = values.type() == BigInteger.class && ((Shape.Scalar) column.shape()).precision() == 0;
            return (needsSize ? ColumnForm.of(decimal("a BigInteger", WHOLE_PRECISION, 0)) : column)
                    .converted(converted.column());
        }
        if (values.type() == Void.class) {
            return ColumnForm.of(RowSurvey.NULL);
        }
        JsonBinding binding = new JsonBinding(describer);
        binding.requireDistinctMembers(values.type());
        return new ColumnForm(
                Shape.Scalar.of(Primitive.JSON), binding::write, json -> binding.read(values, (JsonValue) json));
    }

    private ColumnForm ofElement(Description element, @Nullable Component component) {
        ColumnForm form = form(element, component);
        return element.type().isPrimitive() || element.type() == JsonValue.class
                ? present(form, element)
                : form.nullable();
    }

    /** A {@link JsonValue} has a null of its own, and is never missing. */
    private static ColumnForm present(ColumnForm form, Description values) {
        return values.type().isPrimitive()
                ? form
                : new ColumnForm(form.shape(), value -> value == null ? JsonValue.NULL : value, ColumnForm.SAME);
    }

    private static JobDefinitionException unstorable(@Nullable Component component, String reason) {
        return new JobDefinitionException((component == null ? "a value" : "component " + component.name())
                + " cannot be stored in a table: " + reason);
    }

    static Shape.Scalar scalar(Class<?> type) {
        if (type.isEnum()) {
            Map<String, Object> constants = new LinkedHashMap<>();
            Stream.of(type.getEnumConstants())
                    .forEach(constant -> constants.put(((Enum<?>) constant).name(), constant));
            return new Shape.Scalar(Primitive.STRING, constants, 0, 0);
        }
        return Shape.Scalar.of((Primitive) Schema.of(Type.of(type)));
    }

    private static Shape.Scalar scalar(Class<?> type, Component component) {
        Shape.Scalar plain = scalar(type);
        Primitive kind = plain.kind();
        if (component.annotation(Nanoseconds.class).isPresent() && kind != Primitive.DECIMAL) {
            return plain.withForm(
                    switch (kind) {
                        case LONG -> Times.NANOSECONDS;
                        case TIME, DATE_TIME, INSTANT -> "nanos";
                        default -> "";
                    });
        }
        return component
                .annotation(Decimal.class)
                .filter(size -> kind == Primitive.DECIMAL)
                .map(size -> decimal("the @Decimal of " + component.name(), size.precision(), size.scale()))
                .orElse(plain);
    }

    static Shape.Scalar decimal(String owner, int precision, int scale) {
        if (precision < 1 || precision > MAX_PRECISION || scale < 0 || scale > precision) {
            throw new JobDefinitionException(owner + " has an invalid size: the precision must be from 1 to "
                    + MAX_PRECISION + ", and the scale from 0 to the precision");
        }
        return new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale);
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
