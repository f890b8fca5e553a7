package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.ListCodec;
import dev.jangada.api.internal.codec.MapCodec;
import dev.jangada.api.internal.codec.OptionalCodec;
import dev.jangada.api.internal.codec.RecordCodec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Names a component of a record, and chooses by its declared type how it is encoded.
 *
 * @param name its name
 * @param records the class of the record after those that it is in itself: none may contain itself
 */
public record ComponentCodecs(String name, List<Class<?>> records) {

    /** How the component is encoded; {@code isLast} says that nothing comes after it. */
    public static FieldCodec coding(RecordComponent component, List<Class<?>> records, boolean isLast) {
        return new ComponentCodecs(component.getName(), records).coding(component.getGenericType(), isLast);
    }

    private FieldCodec coding(java.lang.reflect.Type type, boolean isLast) {
        if (type instanceof Class<?> plain) {
            return ofClass(plain, isLast);
        } else if (type instanceof ParameterizedType generic) {
            return ofGeneric((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), isLast);
        }
        throw unknown(type);
    }

    private FieldCodec ofGeneric(Class<?> type, java.lang.reflect.Type[] arguments, boolean isLast) {
        if (type == List.class) {
            return new ListCodec(this, coding(arguments[0], false));
        } else if (type == Optional.class) {
            return new OptionalCodec(coding(arguments[0], isLast));
        } else if (type == Map.class) {
            if (arguments[0] == byte[].class) {
                throw refused("a byte[] equals only itself, so that nobody finds it in a Map: use Utf8 for its keys");
            }
            return new MapCodec(this, coding(arguments[0], false), coding(arguments[1], false));
        }
        return ofClass(type, isLast);
    }

    private FieldCodec ofClass(Class<?> type, boolean isLast) {
        ScalarType<?> single = PrimitiveTypes.single(type);
        if (single != null) {
            return ScalarCodec.of(type.getSimpleName(), single, isLast);
        } else if (records.contains(type)) {
            throw refused("a " + type.getSimpleName()
                    + " would contain others without end: keep what names them instead, such as their numbers");
        } else if (type.isRecord()) {
            return RecordCodec.of(type, isLast, records);
        } else if (type == List.class || type == Map.class || type == Optional.class) {
            throw refused("a " + type.getSimpleName() + " has to say of what it is, such as "
                    + (type == Map.class ? "Map<String, Long>" : type.getSimpleName() + "<String>"));
        }
        throw unknown(type);
    }

    private JobDefinitionException unknown(java.lang.reflect.Type type) {
        return refused("its type " + type.getTypeName()
                + " has no order that is known: use String, Utf8, byte[], long, int, double, boolean, Instant, an enum,"
                + " another record, or a List, Map or Optional of these");
    }

    private JobDefinitionException refused(String why) {
        return new JobDefinitionException(this + ": " + why);
    }

    /** What is in the component, unless it is null. */
    public Object present(@Nullable Object element) {
        if (element == null) {
            throw new IllegalArgumentException(this + " has null in it");
        }
        return element;
    }

    /** As messages show it. */
    @Override
    public String toString() {
        return "component " + name + " of record "
                + records.get(records.size() - 1).getName();
    }
}
