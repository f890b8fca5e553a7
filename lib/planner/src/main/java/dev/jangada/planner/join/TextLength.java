package dev.jangada.planner.join;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Pair;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the characters of the strings in an immutable value. All its other parts are small, so the count bounds the
 * memory of a batch. There is no instance for a value that may change or expire while it waits, such as a list or a
 * {@code Utf8}.
 */
@FunctionalInterface
public interface TextLength {
    /** For values without strings. */
    TextLength ZERO = value -> 0;

    long of(@Nullable Object value) throws ReflectiveOperationException;

    /**
     * Returns the instance for {@link Pair pairs}, or empty if their keys or values are not certain to be immutable.
     */
    static Optional<TextLength> ofPairs(ElementTypes types) {
        Optional<TextLength> values = ofType(types.valueType());
        return ofType(types.keyType().orElseThrow())
                .flatMap(key -> values.map(value -> key == ZERO && value == ZERO
                        ? ZERO
                        : pair -> pair instanceof Pair both ? key.of(both.key()) + value.of(both.value()) : 0));
    }

    private static Optional<TextLength> ofType(Type<?> type) {
        if (type instanceof RecordType<?> record) {
            return ofDeclared(record.recordClass());
        }
        return Stream.of(Schema.Primitive.values())
                .filter(primitive ->
                        primitive.type() == type || primitive.type().asKey() == type)
                .findFirst()
                .flatMap(primitive -> ofDeclared(primitive.valueClass()));
    }

    /** Takes the type of a record component, which {@link RecordType} has checked. */
    private static Optional<TextLength> ofDeclared(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            return ofDeclared(generic.getActualTypeArguments()[0])
                    .map(content -> value -> value instanceof Optional<?> maybe ? content.of(maybe.orElse(null)) : 0);
        }
        if (!(type instanceof Class<?> plain)
                || Set.of(Utf8.class, byte[].class, ExactSum.class).contains(plain)) {
            return Optional.empty();
        } else if (plain == String.class || plain == JsonValue.class) {
            return Optional.of(value -> value == null ? 0 : value.toString().length());
        }
        return plain.isRecord() ? ofRecord(plain) : Optional.of(ZERO);
    }

    private static Optional<TextLength> ofRecord(Class<?> record) {
        TextLength sum = ZERO;
        for (RecordComponent component : record.getRecordComponents()) {
            TextLength own = ofDeclared(component.getGenericType()).orElse(null);
            Method accessor = component.getAccessor();
            if (own == null || !accessor.trySetAccessible()) {
                return Optional.empty();
            } else if (own != ZERO) {
                TextLength before = sum;
                sum = value -> record.isInstance(value) ? before.of(value) + own.of(accessor.invoke(value)) : 0;
            }
        }
        return Optional.of(sum);
    }
}
