package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.model.Containers;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.internal.model.Structures;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values that have no fixed columns to JSON and back: those of {@code Object}, of a sealed interface, and
 * of a class that contains itself. The JSON does not name classes. A reader takes the subclass that has exactly the
 * members of an object. Thread-safe.
 */
final class JsonBinding {
    private static final Description UNKNOWN = new Description.Any(Object.class);

    /** A {@code double} is never written with more digits. */
    private static final int MAX_DOUBLE_DIGITS = 17;

    private final Describer describer;
    private final Type<Object> keys;

    /** It has an entry for each class of the job that has occurred. */
    private final Map<Class<?>, Description> descriptions = new ConcurrentHashMap<>();

    private final Map<Class<?>, Optional<Function<Object[], Object>>> beans = new ConcurrentHashMap<>();

    JsonBinding(Describer describer) {
        this.describer = describer;
        this.keys = ColumnForm.keys(describer);
    }

    JsonValue write(Object value) {
        return JsonValue.parse(json(value));
    }

    private Description describe(Object value) {
        return descriptions.computeIfAbsent(value.getClass(), type -> describer.ofValue(value));
    }

    private String json(@Nullable Object value) {
        if (value == null || value instanceof JsonValue) {
            return String.valueOf(value);
        }
        Description description = describe(value);
        if (description instanceof Description.Converted converted) {
            return json(converted.column().to().apply(value));
        } else if (value instanceof Optional<?> maybe) {
            return json(maybe.orElse(null));
        } else if (description instanceof Description.Sequence) {
            return ColumnForm.inOrder(value, keys).stream().map(this::json).collect(Collectors.joining(",", "[", "]"));
        } else if (description instanceof Description.Scalar) {
            Shape.Scalar shape = RecordShapes.scalar(description.type());
            String text = TextValues.format(shape, value);
            boolean isNumber = Conversions.isNumber(shape.kind()) && Character.isDigit(text.charAt(text.length() - 1));
            return isNumber || value instanceof Boolean
                    ? text
                    : JsonValue.ofString(text).toString();
        }
        StringJoiner members = new StringJoiner(",", "{", "}");
        if (description instanceof Description.Structure structure) {
            structure.components().forEach(each -> members.add(member(column(each), each.get(value))));
        } else {
            for (Object each : ColumnForm.inOrder(value, keys)) {
                members.add(member(name(((Map.Entry<?, ?>) each).getKey()), ((Map.Entry<?, ?>) each).getValue()));
            }
        }
        return members.toString();
    }

    private String member(String name, @Nullable Object value) {
        return JsonValue.ofString(name) + ":" + json(value);
    }

    /** Returns the text of the key of a map. */
    String name(Object key) {
        JsonValue json = write(key);
        return json.kind() == JsonValue.Kind.STRING ? json.text() : json.toString();
    }

    private static String column(Component component) {
        return component.annotation(Column.class).map(Column::value).orElse(component.name());
    }

    /** Creates a value. Throws a {@code RuntimeException} if the JSON does not fit, which makes the row a bad row. */
    @SuppressWarnings("NullAway") // A JSON null is null in a list, a map or a component.
    Object read(Description wanted, JsonValue json) {
        if (wanted instanceof Description.Maybe maybe) {
            return Optional.ofNullable(read(maybe.content(), json));
        } else if (wanted.type() == JsonValue.class) {
            return json;
        } else if (json.kind() == JsonValue.Kind.NULL) {
            return null;
        } else if (wanted instanceof Description.Scalar) {
            return wanted.type() == byte[].class
                    ? Base64.getDecoder().decode(json.text())
                    : TextValues.parser(RecordShapes.scalar(wanted.type()), Optional.empty())
                            .apply(Utf8.of(json.text()));
        } else if (wanted instanceof Description.Converted converted) {
            return converted.column().from().apply(read(converted.column().description(), json));
        } else if (wanted instanceof Description.Structure structure) {
            return construct(structure, json.members());
        }
        List<Object> elements = new ArrayList<>();
        if (wanted instanceof Description.Sequence sequence) {
            json.elements().forEach(each -> elements.add(read(sequence.element(), each)));
        } else if (wanted instanceof Description.Mapping map) {
            json.members()
                    .forEach((name, each) -> elements.add(new AbstractMap.SimpleEntry<>(
                            read(map.key(), JsonValue.ofString(name)), read(map.value(), each))));
        } else {
            return read(choose(wanted.type(), json), json);
        }
        return Containers.create(wanted, elements);
    }

    private Object construct(Description.Structure structure, Map<String, JsonValue> members) {
        List<Object> arguments = new ArrayList<>();
        for (Component each : structure.components()) {
            arguments.add(read(each.description(), members.getOrDefault(column(each), JsonValue.NULL)));
        }
        try {
            Optional<Function<Object[], Object>> bean =
                    beans.computeIfAbsent(structure.type(), type -> Structures.beanConstructor(structure));
            return bean.isPresent()
                    ? bean.get().apply(arguments.toArray())
                    : structure.constructor().invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalArgumentException(
                    "an object is not a " + structure.type().getSimpleName() + ": " + e, e);
        }
    }

    private Description choose(Class<?> declared, JsonValue json) {
        if (declared == Object.class) {
            return switch (json.kind()) {
                case OBJECT -> new Description.Mapping(Map.class, exact(String.class), UNKNOWN);
                case ARRAY -> new Description.Sequence(List.class, UNKNOWN);
                case BOOLEAN -> exact(Boolean.class);
                case NUMBER -> exact(numberClass(json.text()));
                case STRING, NULL -> exact(String.class);
            };
        } else if (!declared.isSealed()) {
            return exact(declared);
        }
        List<Description> fitting = leaves(declared)
                .map(this::exact)
                .filter(each -> json.kind() == JsonValue.Kind.OBJECT
                        ? each instanceof Description.Structure structure
                                && columns(structure).equals(json.members().keySet())
                        : each instanceof Description.Scalar)
                .toList();
        if (fitting.isEmpty() && json.kind() == JsonValue.Kind.OBJECT) {
            // An object may leave out the members that are missing.
            fitting = leaves(declared)
                    .map(this::exact)
                    .filter(each -> each instanceof Description.Structure structure
                            && columns(structure).containsAll(json.members().keySet()))
                    .toList();
        }
        if (fitting.size() != 1) {
            throw new IllegalArgumentException(fitting.size() + " of the classes that " + declared.getSimpleName()
                    + " permits have exactly the members of " + json + ": read it as a JsonValue, and convert it");
        }
        return fitting.get(0);
    }

    /** Refuses a sealed class that has two subclasses with the same members, because the JSON would not say which. */
    void requireDistinctMembers(Class<?> declared) {
        Map<Set<String>, Class<?>> byMembers = new HashMap<>();
        for (Class<?> leaf : declared.isSealed() ? leaves(declared).toList() : List.<Class<?>>of()) {
            if (!Modifier.isAbstract(leaf.getModifiers()) && exact(leaf) instanceof Description.Structure structure) {
                Class<?> other = byMembers.put(columns(structure), leaf);
                if (other != null && other != leaf) {
                    throw new JobDefinitionException(other.getSimpleName() + " and " + leaf.getSimpleName()
                            + " have the same components, so a table could not tell them apart: map the "
                            + declared.getSimpleName() + " to a record with a component for its kind");
                }
            }
        }
    }

    private static Class<?> numberClass(String number) {
        if (number.chars().anyMatch(each -> each == '.' || each == 'e' || each == 'E')) {
            double nearest = Double.parseDouble(number);
            boolean fits = new BigDecimal(number).stripTrailingZeros().precision() <= MAX_DOUBLE_DIGITS;
            return fits && Double.isFinite(nearest) ? Double.class : BigDecimal.class;
        }
        return new BigInteger(number).bitLength() < Long.SIZE ? Long.class : BigDecimal.class;
    }

    private static Set<String> columns(Description.Structure structure) {
        return structure.components().stream().map(JsonBinding::column).collect(Collectors.toSet());
    }

    private static Stream<Class<?>> leaves(Class<?> type) {
        return type.isSealed() && !type.isEnum()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(JsonBinding::leaves)
                : Stream.of(type);
    }

    private Description exact(Class<?> type) {
        return descriptions.computeIfAbsent(type, describer::exact);
    }
}
