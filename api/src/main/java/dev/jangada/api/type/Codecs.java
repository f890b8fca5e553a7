package dev.jangada.api.type;

import dev.jangada.api.internal.codec.ClassInspector;
import dev.jangada.api.internal.codec.ConvertedCodec;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.ListCodec;
import dev.jangada.api.internal.codec.NullableCodec;
import dev.jangada.api.internal.codec.OptionalCodec;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Structures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Derives codecs from descriptions, and from stored schemas. A description and its schema have the same encoding.
 * Thread-safe.
 *
 * <p>A parameter named {@code isLast} says that nothing follows the value in its encoding. Variable-length values
 * then need no terminator.
 */
final class Codecs {
    private static final Description UNKNOWN = new Description.Any(Object.class);

    /** The primitives for which an empty column is a value. */
    private static final Set<Schema> TEXTS =
            Set.of(Schema.Primitive.STRING, Schema.Primitive.TEXT, Schema.Primitive.BYTES);

    private final boolean isKey;
    private final AnyCodec any;

    /**
     * Prepares to derive codecs.
     *
     * @param isKey whether equal values get equal encodings
     * @param loaders the class loaders in which the classes of values are looked up
     */
    Codecs(Describer describer, boolean isKey, List<ClassLoader> loaders, ClassInspector inspector) {
        this.isKey = isKey;
        this.any = new AnyCodec(this, describer, isKey, loaders, inspector);
    }

    /** Returns the codec of values that are not null. */
    FieldCodec of(Description values, boolean isLast) {
        if (values instanceof Description.Scalar) {
            ScalarType<?> scalar = Types.scalar(values);
            return ScalarCodec.of(values.type().getSimpleName(), isKey ? scalar.asKey() : scalar, isLast);
        } else if (values instanceof Description.Structure structure) {
            List<FieldCodec> codecs = new ArrayList<>();
            for (Description part : structure.parts()) {
                codecs.add(ofComponent(
                        part, isLast && codecs.size() == structure.components().size() - 1));
            }
            return RecordCodec.of(structure, codecs);
        } else if (values instanceof Description.Sequence sequence) {
            FieldCodec element = of(sequence.element(), false);
            String name = values.type().isArray()
                    ? element.typeName() + "[]"
                    : values.type().getSimpleName() + "<" + element.typeName() + ">";
            return new ListCodec(name, values, element, isKey, any::load);
        } else if (values instanceof Description.Mapping map) {
            FieldCodec key = of(map.key(), false);
            FieldCodec value = of(map.value(), false);
            String name = values.type().getSimpleName() + "<" + key.typeName() + ", " + value.typeName() + ">";
            return new ListCodec(name, values, entry(key, value), isKey, any::load);
        } else if (values instanceof Description.Maybe maybe) {
            return new OptionalCodec(of(maybe.content(), isLast));
        } else if (values instanceof Description.Converted converted) {
            return new ConvertedCodec(
                    converted,
                    of(converted.stored().description(), isLast),
                    of(converted.column().description(), true),
                    isKey);
        }
        return any;
    }

    private FieldCodec ofComponent(Description component, boolean isLast) {
        FieldCodec codec = of(component, isLast);
        if (!Schemas.hasMarker(component)) {
            return codec;
        }
        return new NullableCodec(
                codec,
                component instanceof Description.Converted
                        || (component instanceof Description.Scalar
                                && !TEXTS.contains(Types.scalar(component).schema())));
    }

    private static FieldCodec entry(FieldCodec key, FieldCodec value) {
        return RecordCodec.of(
                Structures.entry(Map.Entry.class, List.of(UNKNOWN, UNKNOWN)),
                List.of(new NullableCodec(key, false), new NullableCodec(value, false)));
    }

    /**
     * Returns a codec that needs no user classes: it represents records as arrays, enum constants as their names, and
     * every collection as a list.
     */
    static FieldCodec of(Schema schema, boolean isKey, boolean isLast) {
        if (schema instanceof Schema.Primitive primitive) {
            return ScalarCodec.of(
                    primitive.toString(),
                    (ScalarType<?>) (isKey ? primitive.type().asKey() : primitive.type()),
                    isLast);
        } else if (schema instanceof Schema.Enumeration enumeration) {
            return ScalarCodec.of("enum", EnumType.ofNames(enumeration.constants()), isLast);
        } else if (schema instanceof Schema.ListOf list) {
            Description declared = new Description.Sequence(List.class, UNKNOWN);
            return new ListCodec(list.toString(), declared, of(list.element(), isKey, false), true, null);
        } else if (schema instanceof Schema.MapOf map) {
            FieldCodec entry = entry(of(map.key(), isKey, false), of(map.value(), isKey, false));
            return new ListCodec(
                    map.toString(), new Description.Mapping(Map.class, UNKNOWN, UNKNOWN), entry, true, null);
        } else if (schema instanceof Schema.OptionalOf optional) {
            return new OptionalCodec(of(optional.element(), isKey, isLast));
        }
        List<Schema.Field> fields = ((Schema.Struct) schema).fields();
        List<FieldCodec> codecs = new ArrayList<>();
        for (Schema.Field field : fields) {
            Schema part = field.schema();
            FieldCodec codec = of(part, isKey, isLast && codecs.size() == fields.size() - 1);
            codecs.add(Schemas.hasMarker(part) ? new NullableCodec(codec, false) : codec);
        }
        return RecordCodec.ofArrays(fields.stream().map(Schema.Field::name).toList(), codecs);
    }
}
