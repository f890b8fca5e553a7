package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ClassInspector;
import dev.jangada.api.internal.codec.EncodedBy;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.KeyInspector;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.JobTypes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the types of classes from their descriptions, and caches them. Thread-safe. */
final class Types {
    private static final Set<Class<?>> WITH_KEY_ENCODING = Set.of(BigDecimal.class, Double.class, Float.class);

    /** One instance per class, so that all tasks share the code that a {@code RecordCodec} generates. */
    private static final ClassValue<Type<?>> WITHOUT_CONVERSIONS = new ClassValue<>() {
        @Override
        protected Type<?> computeValue(Class<?> values) {
            return create(values);
        }
    };

    private Types() {}

    /** Implements {@link Type#of}. */
    static Type<?> of(Class<?> values) {
        JobTypes job = JobTypes.current();
        if (!job.conversions().isEmpty()) {
            return (Type<?>) job.types().computeIfAbsent(values, Types::create);
        }
        // A shared class, such as List, must not keep the classes of one job's elements.
        boolean mayHoldAnyClass = values.getTypeParameters().length > 0
                || values.isInterface()
                || values == Object.class
                || values == Object[].class;
        return mayHoldAnyClass ? create(values) : WITHOUT_CONVERSIONS.get(values);
    }

    private static Type<?> create(Class<?> values) {
        if (values.isAnnotationPresent(EncodedBy.class)) {
            return (Type<?>) values.getAnnotation(EncodedBy.class).value().getEnumConstants()[0];
        }
        Describer describer = describer();
        Description description = describer.describe(values);
        if (description instanceof Description.Scalar) {
            return scalar(description);
        }
        List<ClassLoader> loaders = Stream.ofNullable(values.getClassLoader()).toList();
        FieldCodec codec = codec(describer, description, false, loaders, ClassInspector.NONE);
        FieldCodec keys = description.contains(Types::differsAsKey)
                ? codec(describer, description, true, loaders, new KeyInspector(describer))
                : null;
        return description instanceof Description.Structure structure
                ? new RecordType<>(structure, codec, keys)
                : new DescribedType(description, codec, keys);
    }

    private static boolean differsAsKey(Description values) {
        return values instanceof Description.Scalar
                ? WITH_KEY_ENCODING.contains(values.boxed())
                : values instanceof Description.Any
                        || (values instanceof Description.Converted converted && converted.canonical() != null)
                        || values instanceof Description.Mapping
                        || (values instanceof Description.Sequence
                                && !values.type().isArray());
    }

    /** Returns the describer with the conversions of the current job. Called through {@code EngineAccess}. */
    static Describer describer() {
        return new Describer(type -> primitive(type) != null, JobTypes.current().conversions());
    }

    /** Returns the codec of whole values. Called through {@code EngineAccess}. */
    static FieldCodec codec(
            Describer describer,
            Description values,
            boolean isKey,
            List<ClassLoader> loaders,
            ClassInspector inspector) {
        return new Codecs(describer, isKey, loaders, inspector).of(values, true);
    }

    /** Called through {@code EngineAccess}. */
    static FieldCodec schemaCodec(Schema schema, boolean isKey, boolean isLast) {
        return Codecs.of(schema, isKey, isLast);
    }

    /** Returns the description of a built-in type, or null. Called through {@code EngineAccess}. */
    static @Nullable Description description(Type<?> type) {
        if (type instanceof RecordType<?> record) {
            return record.description();
        } else if (type instanceof EnumType<?> constants) {
            return new Description.Scalar(constants.enumClass());
        } else if (type instanceof ScalarType<?> scalar) {
            return new Description.Scalar(((Schema.Primitive) scalar.schema()).valueClass());
        }
        return (Object) type instanceof DescribedType other ? other.description() : null;
    }

    /**
     * Returns the codec of a type whose values may have several columns, or null. Called through {@code EngineAccess}.
     */
    static @Nullable FieldCodec codecOf(Type<?> type) {
        if (type instanceof RecordType<?> record) {
            return record.codec();
        }
        return (Object) type instanceof DescribedType other ? other.codec() : null;
    }

    /** Returns the type of a {@link Description.Scalar}. */
    static ScalarType<?> scalar(Description values) {
        return values.type().isEnum()
                ? EnumType.of(values.type())
                : (ScalarType<?>)
                        Objects.requireNonNull(primitive(values.boxed())).type();
    }

    private static Schema.@Nullable Primitive primitive(Class<?> boxed) {
        for (Schema.Primitive primitive : Schema.Primitive.values()) {
            if (primitive.valueClass() == boxed) {
                return primitive;
            }
        }
        return null;
    }

    /** Implements {@link Type#record}. */
    static <R> RecordType<R> record(Class<R> values) {
        if (Type.of(values) instanceof RecordType<R> record) {
            return record;
        }
        throw new JobDefinitionException(values.getName()
                + " has no components of its own: use a record, or a class with fields and without subclasses");
    }
}
