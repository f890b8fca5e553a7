package dev.jangada.engine.collect;

import dev.jangada.api.internal.RecordComparisons;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the groups of a few key objects by {@code hashCode} and {@code equals}, so that they need not be encoded. It
 * takes only immutable keys of which equal ones are certain to have equal encodings. A search has a bounded length,
 * even if all hash codes collide. Owned by one thread.
 */
final class KnownKeys {
    /** The result for a key that is not known. */
    static final int NONE = -1;

    /** With more keys, the objects no longer stay in the processor's cache, and the encoded keys are found faster. */
    static final int MAX_KEYS = 1 << 11;

    private static final int SLOT_BITS = 13;
    private static final int MAX_PROBES = 32;

    /** 2<sup>32</sup> divided by the golden ratio. */
    private static final int MIX = 0x9E3779B9;

    private static final Object NULL_KEY = new Object();

    private static final Set<Class<?>> VALUES = Set.of(
            String.class,
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Character.class,
            Boolean.class,
            Double.class,
            Float.class,
            UUID.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class);

    private static final ClassValue<Boolean> IS_PLAIN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isValue(type)
                    || (RecordComparisons.hasStandardEquals(type)
                            && Stream.of(type.getRecordComponents()).allMatch(part -> isValue(part.getType())));
        }
    };

    /** The last slots are reached only by probing. */
    private final @Nullable Object[] keys = new Object[(1 << SLOT_BITS) + MAX_PROBES];

    private final int[] groups = new int[keys.length];
    private boolean isEmpty = true;

    private static boolean isValue(Class<?> type) {
        return type.isPrimitive() || VALUES.contains(type) || Enum.class.isAssignableFrom(type);
    }

    private static int home(Object key) {
        return (key.hashCode() * MIX) >>> (Integer.SIZE - SLOT_BITS);
    }

    /** Returns the group of a key, or {@link #NONE}. */
    int find(@Nullable Object given) {
        Object key = given == null ? NULL_KEY : given;
        int first = isEmpty ? 0 : home(key); // The key may be of a class that is not accepted.
        for (int slot = first; ; slot++) {
            Object known = keys[slot];
            if (known == null) {
                return NONE;
            } else if (known == key || known.equals(key)) {
                return groups[slot];
            } else if (slot == first + MAX_PROBES) {
                return NONE;
            }
        }
    }

    /** Returns whether a key with an encoding of {@code length} bytes can be remembered. */
    static boolean accepts(@Nullable Object key, int length) {
        Object content = key instanceof Optional<?> maybe ? maybe.orElse(null) : key;
        return length <= AggregationTable.MAX_KNOWN_KEY_BYTES && (content == null || IS_PLAIN.get(content.getClass()));
    }

    /** Remembers the group of an {@linkplain #accepts accepted} key, unless its search would be too long. */
    void put(@Nullable Object given, int group) {
        Object key = given == null ? NULL_KEY : given;
        isEmpty = false;
        int first = home(key);
        for (int slot = first; slot <= first + MAX_PROBES; slot++) {
            if (keys[slot] == null) {
                keys[slot] = key;
                groups[slot] = group;
                return;
            }
        }
    }
}
