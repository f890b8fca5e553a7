package dev.jangada.planner.join;

import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.transform.Pair;
import java.util.Optional;
import java.util.Set;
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
        return EngineAccess.describe(type).flatMap(TextLength::ofDescribed);
    }

    private static Optional<TextLength> ofDescribed(Description values) {
        Class<?> plain = values.type();
        if (values instanceof Description.Maybe optional) {
            return ofDescribed(optional.content())
                    .map(content -> value -> value instanceof Optional<?> maybe ? content.of(maybe.orElse(null)) : 0);
        } else if (values instanceof Description.Structure structure && plain.isRecord()) {
            return ofRecord(structure);
        } else if (!(values instanceof Description.Scalar)
                || Set.of(Utf8.class, byte[].class, ExactSum.class).contains(plain)) {
            return Optional.empty();
        } else if (plain == String.class || plain == JsonValue.class) {
            return Optional.of(value -> value == null ? 0 : value.toString().length());
        }
        return Optional.of(ZERO);
    }

    private static Optional<TextLength> ofRecord(Description.Structure record) {
        TextLength sum = ZERO;
        for (Description.Component component : record.components()) {
            TextLength own = ofDescribed(component.description()).orElse(null);
            if (own == null) {
                return Optional.empty();
            } else if (own != ZERO) {
                TextLength before = sum;
                sum = value -> value != null && record.type().isInstance(value)
                        ? before.of(value) + own.of(component.get(value))
                        : 0;
            }
        }
        return Optional.of(sum);
    }
}
