package dev.jangada.api.type;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Describes the structure of a {@link Type} as a tree, without reference to Java classes. A format uses a schema
 * to read or write records of any class. A named data set stores its schemas, so that tools can display its
 * contents and jobs cannot misread them.
 *
 * <pre>{@code
 * record Visit(String user, List<Long> times) {}
 *
 * Schema.Struct schema = Type.record(Visit.class).schema(); // record(user:string,times:list(long))
 * for (Schema.Field field : schema.fields()) {
 *     if (field.schema() instanceof Schema.ListOf list) {
 *         System.out.println(field.name() + " is a list of " + list.element());
 *     }
 * }
 * }</pre>
 *
 * <p>{@code toString()} returns the text form of a schema, and {@link #parse} reads it:
 *
 * <pre>{@code
 * S = string | long | ...      (the name of a primitive in lower case)
 *   | enum(A,B) | list(S) | map(S,S) | optional(S) | record(name:S,name:S)
 * }</pre>
 *
 * <p>Schemas are immutable, and equal if their text forms are equal.
 *
 * <p>Primitives may be added in any release. The text form is stable.
 */
@Experimental
public sealed interface Schema {
    /**
     * Returns the schema of a type.
     *
     * @param type a built-in type, or a type returned by {@link Type#of}
     * @return the schema
     * @throws JobDefinitionException if the type is a custom implementation of {@link Type}, or has values of an
     *     interface, an abstract class or a class that contains itself
     */
    static Schema of(Type<?> type) {
        Description description = Types.description(type);
        if (description != null) {
            return type instanceof ScalarType<?> scalar ? scalar.schema() : Schemas.of(description);
        }
        throw new JobDefinitionException("the custom type " + type.name()
                + " has no schema, so other programs could not read it: use a record, text or a number");
    }

    /**
     * Tests whether this schema is one of some primitives, or has one at any depth.
     *
     * @param wanted the primitives
     * @return whether one of them occurs
     */
    default boolean contains(Set<Primitive> wanted) {
        if (this instanceof Struct struct) {
            return struct.fields().stream().anyMatch(field -> field.schema().contains(wanted));
        } else if (this instanceof ListOf list) {
            return list.element().contains(wanted);
        } else if (this instanceof MapOf map) {
            return map.key().contains(wanted) || map.value().contains(wanted);
        } else if (this instanceof OptionalOf optional) {
            return optional.element().contains(wanted);
        }
        return this instanceof Primitive primitive && wanted.contains(primitive);
    }

    /**
     * Parses the text form of a schema.
     *
     * @param text the text form, without spaces
     * @return the schema
     * @throws IllegalArgumentException if the text is not a valid schema
     */
    static Schema parse(String text) {
        return SchemaParser.parse(text);
    }

    /**
     * The built-in types of single values. This is the only list of them: type derivation, the schema parser and error
     * messages all use it.
     */
    enum Primitive implements Schema {
        /** A {@code String}; see {@link Type#STRING}. */
        STRING(Type.STRING, String.class),
        /** A {@link Utf8}; see {@link Type#TEXT}. */
        TEXT(Type.TEXT, Utf8.class),
        /** A {@code byte[]}; see {@link Type#BYTES}. */
        BYTES(Type.BYTES, byte[].class),
        /** A {@code long} or {@code Long}; see {@link Type#LONG}. */
        LONG(Type.LONG, Long.class),
        /** An {@code int} or {@code Integer}, encoded like a {@code long}. */
        INT(new IntegerType<>("INT", "an int", value -> (int) value), Integer.class),
        /** A {@code double} or {@code Double}; see {@link Type#DOUBLE}. */
        DOUBLE(Type.DOUBLE, Double.class),
        /** A {@code boolean} or {@code Boolean}, encoded as one byte. False sorts before true. */
        BOOLEAN(new BooleanType(), Boolean.class),
        /** An {@link Instant}, encoded as 12 bytes and rendered like {@code 2026-01-31T23:59:59Z}. */
        INSTANT(new InstantType(), Instant.class),
        /** An {@link ExactSum}, rendered as its rounded value. */
        EXACT_SUM(new ExactSumType(), ExactSum.class),
        /** A {@code short} or {@code Short}, encoded like a {@code long}. */
        SHORT(new IntegerType<>("SHORT", "a short", value -> (short) value), Short.class),
        /** A {@code byte} or {@code Byte}, encoded like a {@code long}. */
        BYTE(new IntegerType<>("BYTE", "a byte", value -> (byte) value), Byte.class),
        /** A {@code float} or {@code Float}, encoded like a {@code double}. */
        FLOAT(new FloatType(), Float.class),
        /**
         * A {@link BigDecimal} of at most 1,000 digits, rendered without an exponent. A value keeps its scale; a
         * {@linkplain Type#asKey() key} loses its trailing zeros.
         */
        DECIMAL(new DecimalType(), BigDecimal.class),
        /** A {@link LocalDate}, rendered like {@code 2026-01-31}. */
        DATE(new LocalType.OfDate(), LocalDate.class),
        /** A {@link LocalTime}, rendered like {@code 23:59:59}. */
        TIME(new LocalType.OfTime(), LocalTime.class),
        /** A {@link LocalDateTime}, rendered like {@code 2026-01-31T23:59:59}. */
        DATE_TIME(new LocalType.OfDateTime(), LocalDateTime.class),
        /** A {@link java.util.UUID}, sorted like its text form. */
        UUID(new UuidType(), java.util.UUID.class),
        /** A {@link JsonValue}, encoded, rendered and sorted as its compact text. */
        JSON(new JsonType(), JsonValue.class);

        @SuppressWarnings("ImmutableEnumChecker") // Types are stateless.
        private final ScalarType<?> type;

        private final Class<?> valueClass;

        <T> Primitive(Type<T> type, Class<T> valueClass) {
            this.type = (ScalarType<T>) type;
            this.valueClass = valueClass;
        }

        /**
         * Returns the type that encodes and renders values of this primitive.
         *
         * @return the type
         */
        public Type<?> type() {
            return type;
        }

        /**
         * Returns the class of the values.
         *
         * @return the class; for a Java primitive, its wrapper class
         */
        public Class<?> valueClass() {
            return valueClass;
        }

        /**
         * Parses a value from its text form, as {@code readTsv} and the table formats do for one column.
         *
         * @param text the text, which is not retained
         * @return an instance of {@link #valueClass()}
         * @throws IllegalArgumentException if the text is not a valid value. The message has no subject, as in "is not
         *     a number", so that the caller can name the column
         */
        public Object parseValue(Utf8 text) {
            return type.parse(text);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The schema of a Java enum.
     *
     * @param constants the names of the constants, in declaration order, which is also their sort order
     */
    record Enumeration(List<String> constants) implements Schema {
        /**
         * Creates the schema.
         *
         * @param constants the names of the constants, which are copied
         */
        public Enumeration {
            constants = List.copyOf(constants);
        }

        @Override
        public String toString() {
            return "enum(" + String.join(",", constants) + ")";
        }
    }

    /**
     * The schema of a Java record. The name of the record class is not part of it.
     *
     * @param fields one field for each record component, in declaration order
     */
    record Struct(List<Field> fields) implements Schema {
        /**
         * Creates the schema.
         *
         * @param fields the fields, which are copied
         */
        public Struct {
            fields = List.copyOf(fields);
        }

        @Override
        public String toString() {
            return "record("
                    + String.join(",", fields.stream().map(Field::toString).toList()) + ")";
        }
    }

    /**
     * One field of a {@link Struct}.
     *
     * @param name the name of the record component
     * @param schema the schema of its values
     */
    record Field(String name, Schema schema) {
        @Override
        public String toString() {
            return name + ":" + schema;
        }
    }

    /**
     * The schema of a collection or an array.
     *
     * @param element the schema of the elements
     */
    record ListOf(Schema element) implements Schema {
        @Override
        public String toString() {
            return "list(" + element + ")";
        }
    }

    /**
     * The schema of a {@code Map}.
     *
     * @param key the schema of the keys
     * @param value the schema of the values
     */
    record MapOf(Schema key, Schema value) implements Schema {
        @Override
        public String toString() {
            return "map(" + key + "," + value + ")";
        }
    }

    /**
     * The schema of an {@code Optional}.
     *
     * @param element the schema of the value, if present
     */
    record OptionalOf(Schema element) implements Schema {
        @Override
        public String toString() {
            return "optional(" + element + ")";
        }
    }
}
