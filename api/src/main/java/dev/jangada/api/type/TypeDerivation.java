package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.EncodedBy;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.ListCodec;
import dev.jangada.api.internal.codec.MapCodec;
import dev.jangada.api.internal.codec.OptionalCodec;
import dev.jangada.api.internal.codec.RecordCodec;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives types, schemas and codecs from Java classes, and codecs from stored schemas.
 *
 * <p>A parameter named {@code isLast} says that nothing follows the value in its encoding. Variable-length values
 * then need no terminator.
 */
final class TypeDerivation {
    private TypeDerivation() {}

    /** Implements {@link Type#of}. */
    static Type<?> typeOf(Class<?> valueClass) {
        ScalarType<?> scalar = scalarType(valueClass);
        if (scalar != null) {
            return scalar;
        } else if (valueClass.isRecord()) {
            return RecordType.of(valueClass.asSubclass(Record.class));
        } else if (valueClass.isAnnotationPresent(EncodedBy.class)) {
            return (Type<?>) valueClass.getAnnotation(EncodedBy.class).value().getEnumConstants()[0];
        }
        if (Stream.of(valueClass.getAnnotations())
                .anyMatch(mark -> mark.annotationType().getName().equals("kotlin.Metadata"))) {
            throw new JobDefinitionException("there is no type for the Kotlin class " + valueClass.getTypeName()
                    + ": use a data class of your own, and mark it with @JvmRecord");
        }
        throw new JobDefinitionException("there is no type for " + valueClass.getTypeName()
                + ": make it a record, whose components may also be Lists, Maps and Optionals, or use an"
                + " enum or one of "
                + primitiveNames());
    }

    /** Returns the type of a primitive or enum class, or null for any other class. */
    private static @Nullable ScalarType<?> scalarType(Class<?> valueClass) {
        if (valueClass.isEnum()) {
            return EnumType.of(valueClass);
        }
        for (Schema.Primitive primitive : Schema.Primitive.values()) {
            if (primitive.valueClass() == valueClass || unboxed(primitive) == valueClass) {
                return (ScalarType<?>) primitive.type();
            }
        }
        return null;
    }

    private static Class<?> unboxed(Schema.Primitive primitive) {
        return MethodType.methodType(primitive.valueClass()).unwrap().returnType();
    }

    /** Lists the classes of all primitives for an error message. */
    private static String primitiveNames() {
        return String.join(
                ", ",
                Stream.of(Schema.Primitive.values())
                        .map(primitive -> unboxed(primitive).getSimpleName())
                        .toList());
    }

    /** Returns the schema of a Java type that {@link #recordCodec(Class, boolean)} has already accepted. */
    static Schema schemaOf(java.lang.reflect.Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        ScalarType<?> scalar = scalarType(raw);
        if (scalar != null) {
            return scalar.schema();
        } else if (raw.isRecord()) {
            return new Schema.Struct(Stream.of(raw.getRecordComponents())
                    .map(component -> new Schema.Field(component.getName(), schemaOf(component.getGenericType())))
                    .toList());
        }
        java.lang.reflect.Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
        Schema first = schemaOf(arguments[0]);
        if (raw == Map.class) {
            return new Schema.MapOf(first, schemaOf(arguments[1]));
        }
        return raw == List.class ? new Schema.ListOf(first) : new Schema.OptionalOf(first);
    }

    /**
     * Returns a codec that needs no user classes: it represents records as arrays, and enum constants as their names.
     */
    static FieldCodec codecOf(Schema schema, boolean isKey) {
        return codecOf(schema, isKey, true);
    }

    /** Returns the codec of a class that {@link #typeOf} supports. Its encodings can be followed by other data. */
    static FieldCodec codecOf(Class<?> values, boolean isKey) {
        if (typeOf(values) instanceof ScalarType<?> scalar) {
            return ScalarCodec.of(values.getSimpleName(), isKey ? scalar.asKey() : scalar, false);
        } else if (!values.isRecord()) {
            throw new JobDefinitionException(
                    "it does not say their class: import dev.jangada.api.type.Type, and add .returns(Type.of("
                            + values.getSimpleName() + ".class)) after that call");
        }
        return recordCodec(values, false, isKey, List.of());
    }

    private static FieldCodec codecOf(Schema schema, boolean isKey, boolean isLast) {
        if (schema instanceof Schema.Primitive primitive) {
            return ScalarCodec.of(
                    primitive.toString(),
                    (ScalarType<?>) (isKey ? primitive.type().asKey() : primitive.type()),
                    isLast);
        } else if (schema instanceof Schema.Enumeration enumeration) {
            return ScalarCodec.of("enum", EnumType.ofNames(enumeration.constants()), isLast);
        } else if (schema instanceof Schema.ListOf list) {
            return new ListCodec(list.toString(), codecOf(list.element(), isKey, false));
        } else if (schema instanceof Schema.MapOf map) {
            return mapCodec(
                    map.toString(),
                    codecOf(map.key(), true, false),
                    codecOf(map.key(), isKey, false),
                    codecOf(map.value(), isKey, false));
        } else if (schema instanceof Schema.OptionalOf optional) {
            return new OptionalCodec(codecOf(optional.element(), isKey, isLast));
        }
        List<Schema.Field> fields = ((Schema.Struct) schema).fields();
        List<FieldCodec> codecs = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            codecs.add(codecOf(fields.get(i).schema(), isKey, isLast && i == fields.size() - 1));
        }
        return RecordCodec.ofArrays(fields.stream().map(Schema.Field::name).toList(), codecs);
    }

    private static MapCodec mapCodec(String owner, FieldCodec key, FieldCodec stored, FieldCodec value) {
        boolean equalsMatchesEncoding = key instanceof ScalarCodec scalar
                && !Set.of("DOUBLE", "FLOAT", "DECIMAL").contains(scalar.type().name());
        return new MapCodec(owner, key, stored, value, equalsMatchesEncoding);
    }

    /**
     * Returns the codec of a record class.
     *
     * @throws JobDefinitionException if a component is not supported
     */
    static RecordCodec recordCodec(Class<?> record, boolean isKey) {
        return recordCodec(record, true, isKey, List.of());
    }

    private static RecordCodec recordCodec(Class<?> record, boolean isLast, boolean isKey, List<Class<?>> enclosing) {
        List<Class<?>> records = new ArrayList<>(enclosing);
        records.add(record);
        RecordComponent[] components = RecordCodec.components(record);
        List<FieldCodec> codecs = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            Component component = new Component(components[i].getName(), isKey, records);
            codecs.add(component.codec(components[i].getGenericType(), isLast && i == components.length - 1));
        }
        return RecordCodec.of(record, codecs);
    }

    /**
     * A record component whose codec is being derived.
     *
     * @param name the name of the component
     * @param isKey whether the component is part of a key
     * @param records the enclosing record classes, outermost first, which are needed to detect recursion
     */
    private record Component(String name, boolean isKey, List<Class<?>> records) {
        FieldCodec codec(java.lang.reflect.Type type, boolean isLast) {
            if (type instanceof Class<?> plain) {
                return ofClass(plain, isLast);
            } else if (type instanceof ParameterizedType generic) {
                return ofGeneric((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), isLast);
            }
            throw unsupported(type);
        }

        private FieldCodec ofGeneric(Class<?> type, java.lang.reflect.Type[] arguments, boolean isLast) {
            if (type == List.class) {
                return new ListCodec(toString(), codec(arguments[0], false));
            } else if (type == Optional.class) {
                return new OptionalCodec(codec(arguments[0], isLast));
            } else if (type == Map.class) {
                if (arguments[0] == byte[].class) {
                    throw invalid("a byte[] cannot be a Map key, because it is compared by identity: use Utf8");
                }
                return mapCodec(
                        toString(),
                        new Component(name, true, records).codec(arguments[0], false),
                        codec(arguments[0], false),
                        codec(arguments[1], false));
            }
            return ofClass(type, isLast);
        }

        private FieldCodec ofClass(Class<?> type, boolean isLast) {
            ScalarType<?> scalar = scalarType(type);
            String simpleName = type.getSimpleName();
            if (scalar != null) {
                return ScalarCodec.of(simpleName, isKey ? scalar.asKey() : scalar, isLast);
            } else if (records.contains(type)) {
                throw invalid("a " + simpleName + " cannot contain itself: store an id instead");
            } else if (type.isRecord()) {
                return recordCodec(type, isLast, isKey, records);
            } else if (type == List.class || type == Map.class || type == Optional.class) {
                throw invalid("a " + simpleName + " needs type arguments, such as "
                        + (type == Map.class ? "Map<String, Long>" : simpleName + "<String>"));
            }
            throw unsupported(type);
        }

        private JobDefinitionException unsupported(java.lang.reflect.Type type) {
            return invalid("its type " + type.getTypeName() + " is not supported: use " + primitiveNames()
                    + ", an enum, another record, or a List, Map or Optional of these");
        }

        private JobDefinitionException invalid(String reason) {
            return new JobDefinitionException(this + ": " + reason);
        }

        @Override
        public String toString() {
            return "component " + name + " of record "
                    + records.get(records.size() - 1).getName();
        }
    }
}
