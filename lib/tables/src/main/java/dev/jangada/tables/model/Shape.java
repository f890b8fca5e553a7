package dev.jangada.tables.model;

import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Schema.Primitive;
import java.lang.invoke.MethodType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes the values that a reader creates or a writer receives. Shapes are immutable.
 *
 * <p>A shape is a {@link Schema} bound to Java classes and to the columns of a table. It adds constructors, accessors,
 * enum constants, column names and the sizes of decimals. A schema must not have these, because data sets store it and
 * compare it by its text.
 */
public sealed interface Shape {

    /** Returns the shape of the values of a {@link dev.jangada.common.type.SchemaType}. */
    static Shape of(Schema schema) {
        if (schema instanceof Primitive kind) {
            return Scalar.of(kind);
        } else if (schema instanceof Schema.Enumeration enumeration) {
            Map<String, Object> constants = new LinkedHashMap<>();
            enumeration.constants().forEach(name -> constants.put(name, name));
            return new Scalar(Primitive.STRING, constants, 0, 0);
        } else if (schema instanceof Schema.ListOf list) {
            return new ListOf(of(list.element()));
        } else if (schema instanceof Schema.MapOf map) {
            return new MapOf(of(map.key()), of(map.value()));
        } else if (schema instanceof Schema.OptionalOf optional) {
            return new Maybe(of(optional.element()));
        }
        return Struct.ofArrays(((Schema.Struct) schema)
                .fields().stream()
                        .map(field -> Field.of(field.name(), of(field.schema())))
                        .toList());
    }

    /** Returns the shape of a value that is present. */
    default Shape content() {
        return this;
    }

    /** Returns whether the value may be missing, in which case it is an {@code Optional}. */
    default boolean isOptional() {
        return false;
    }

    /** Returns the Java type, for messages and generated code. */
    String typeName();

    /**
     * A single value.
     *
     * @param kind the class of the value; {@code STRING} for an enum
     * @param constants the constants of an enum by name, in declaration order; empty for any other class
     * @param precision the declared number of digits of a decimal, or 0 if it is not declared
     * @param scale the declared number of digits after the point
     * @param form how a file stores the values if the kind does not say that, such as {@code uint_8}, {@code millis} or
     *     {@code fixed 16}; otherwise empty. A writer uses the forms that its format has
     */
    record Scalar(Primitive kind, Map<String, Object> constants, int precision, int scale, String form)
            implements Shape {

        /** The prefix of a form if the file's Arrow schema adds a time zone or an order of categories. */
        public static final String ARROW = "Arrow(";

        private static final String ARROW_END = ") ";

        public Scalar(Primitive kind, Map<String, Object> constants, int precision, int scale) {
            this(kind, constants, precision, scale, "");
        }

        public Scalar withForm(String other) {
            return new Scalar(kind, constants, precision, scale, other);
        }

        /** Returns this shape with what an Arrow schema adds: a time zone, or with an empty one, an order. */
        public Scalar withArrow(String zone) {
            return withForm(ARROW + zone + ARROW_END + form);
        }

        public Scalar withoutArrow() {
            return form.startsWith(ARROW)
                    ? withForm(form.substring(form.lastIndexOf(ARROW_END) + ARROW_END.length()))
                    : this;
        }

        /** Returns the time zone in which pyarrow shows these instants, or an empty string for UTC. */
        public String zone() {
            return form.startsWith(ARROW) ? form.substring(ARROW.length(), form.lastIndexOf(ARROW_END)) : "";
        }

        public static Scalar of(Primitive kind) {
            return new Scalar(kind, Map.of(), 0, 0);
        }

        /** Returns whether an empty text is a value of this shape. */
        public boolean isText() {
            return constants.isEmpty()
                    && (kind == Primitive.STRING || kind == Primitive.TEXT || kind == Primitive.BYTES);
        }

        /** Returns whether a {@linkplain Markers marker} in CSV is a missing value of this shape. */
        public boolean readsMarkers() {
            return (constants.isEmpty() && !isText() && kind != Primitive.JSON)
                    || form.equals(DetectedValues.WITH_OFFSET);
        }

        @Override
        public String typeName() {
            return constants.isEmpty()
                    ? MethodType.methodType(kind.valueClass())
                            .unwrap()
                            .returnType()
                            .getSimpleName()
                    : "enum";
        }
    }

    /** An {@code Optional}. It also stands for a reference that may be null. */
    record Maybe(Shape content) implements Shape {

        @Override
        public boolean isOptional() {
            return true;
        }

        @Override
        public String typeName() {
            return "Optional";
        }
    }

    /** A {@code List}. */
    record ListOf(Shape element) implements Shape {

        @Override
        public String typeName() {
            return "List";
        }
    }

    /** A {@code Map}. Unless it {@code isOrdered}, its entries are written in the order of their keys. */
    record MapOf(Shape key, Shape value, boolean isOrdered) implements Shape {

        public MapOf(Shape key, Shape value) {
            this(key, value, false);
        }

        @Override
        public String typeName() {
            return "Map";
        }
    }

    /**
     * A record.
     *
     * @param typeName the name of the class
     * @param fields the components
     * @param constructor creates a record from one value for each field, and does not keep the array
     * @param accessor returns the value of the field with an index
     */
    record Struct(
            String typeName,
            List<Field> fields,
            Function<Object[], Object> constructor,
            BiFunction<Object, Integer, Object> accessor)
            implements Shape {

        /** Returns the shape of records that have no class and are represented as arrays. */
        public static Struct ofArrays(List<Field> fields) {
            return new Struct("record", fields, Object[]::clone, (record, index) -> ((Object[]) record)[index]);
        }

        public Object get(Object record, int index) {
            return accessor.apply(record, index);
        }
    }

    /** The constructor of a {@link Struct} whose fields are the components of a record class, and are single values. */
    record Constructor(Class<?> record, Function<Object[], Object> function) implements Function<Object[], Object> {

        @Override
        public Object apply(Object[] values) {
            return function.apply(values);
        }
    }

    /**
     * A component of a record.
     *
     * @param component the name in Java
     * @param column the name in files
     * @param shape the shape of its values
     * @param isExact whether the user has named the column, so that a similar name does not match
     */
    record Field(String component, String column, Shape shape, boolean isExact) {

        public Field(String component, String column, Shape shape) {
            this(component, column, shape, false);
        }

        public static Field of(String column, Shape shape) {
            return new Field(column, column, shape);
        }
    }
}
