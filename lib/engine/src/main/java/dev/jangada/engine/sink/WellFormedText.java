package dev.jangada.engine.sink;

import dev.jangada.api.KeyValue;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.KeyValueType;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the strings in a record that UTF-8 cannot encode, before a user's format gets them. Such a format would
 * probably write question marks. Thread-safe.
 */
final class WellFormedText {
    private WellFormedText() {}

    /** Returns the check for the records of a type. It throws {@link IllegalArgumentException}. */
    static Consumer<Object> of(Type<?> type) {
        if (type instanceof KeyValueType pairs) {
            Consumer<Object> keys = of(pairs.keys());
            Consumer<Object> values = of(pairs.values());
            return pair -> {
                keys.accept(((KeyValue<?, ?>) pair).key());
                values.accept(((KeyValue<?, ?>) pair).value());
            };
        }
        Description known = type instanceof ErasedType erased
                ? erased.description()
                : EngineAccess.describe(type).orElse(null);
        return record -> check(record, known);
    }

    /** The components of a structure are found through its description, and everything else through its class. */
    private static void check(@Nullable Object value, @Nullable Description known) {
        List<Description> parts = known == null ? List.of() : known.parts();
        if (value instanceof String text) {
            check(text);
        } else if (known instanceof Description.Structure structure
                && structure.type().isInstance(value)) {
            structure.components().forEach(component -> check(component.get(value), component.description()));
        } else if (value instanceof Optional<?> maybe) {
            check(maybe.orElse(null), part(parts, 0));
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(element -> check(element, part(parts, 0)));
        } else if (value instanceof Object[] elements) {
            check(Arrays.asList(elements), known);
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, content) -> {
                check(key, part(parts, 0));
                check(content, part(parts, 1));
            });
        } else if (value instanceof Record && known instanceof Description.Any) {
            check(value, EngineAccess.describer().exact(value.getClass()));
        }
    }

    private static @Nullable Description part(List<Description> parts, int index) {
        return index < parts.size() ? parts.get(index) : null;
    }

    private static void check(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++))) {
                Utf8 unused = Utf8.of(text); // It throws, and says where the string probably came from.
            }
        }
    }
}
