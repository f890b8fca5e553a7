package dev.jangada.core;

import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Computes a 64-bit hash of an immutable value that is the same on every machine and Java version. It is used to
 * compare replicas and is not cryptographic. The mixing and finalization steps are those of MurmurHash3 x64 (public
 * domain). Thread-safe.
 *
 * <p>The hash is derived from the components of records, so no field can be forgotten. As in Protocol Buffers, a
 * component that has its default value adds nothing. The defaults are zero, false, an empty string, blob, list, map or
 * optional, and a record of defaults. A release can therefore add a field, and still agree with the previous release on
 * every state that does not use it. Renaming a component, an enum constant or a case of a sealed type changes the hash.
 */
public final class StableHash {
    private static final long DEFAULT = 0;
    private static final long FIRST = 0x87c37b91114253d5L;
    private static final long SECOND = 0x4cf5ad432745937fL;

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return new Layout(type);
        }
    };

    private StableHash() {}

    /**
     * Returns the hash of a record, enum constant, string, int, long, boolean or {@link Blob}, or of a list, sorted map
     * or optional of these. The time is proportional to the size of the value.
     *
     * @throws InvariantViolation if the value contains any other type, such as a map without a defined order
     */
    public static long of(Object value) {
        long hash = walk(value);
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return hash ^ hash >>> 33;
    }

    private static long walk(Object value) {
        if (value instanceof Record record) {
            return LAYOUTS.get(record.getClass()).walk(record);
        } else if (value instanceof String text) {
            return walk(text);
        } else if (value instanceof Enum<?> constant) {
            return walk(constant.name());
        } else if (value instanceof Optional<?> optional) {
            return optional.isEmpty() ? DEFAULT : mix(1, walk(optional.get()));
        } else if (value instanceof Long || value instanceof Integer) {
            return ((Number) value).longValue();
        } else if (value instanceof Boolean isSet) {
            return isSet ? 1 : DEFAULT;
        } else if (value instanceof Blob blob) {
            return walk(blob);
        } else if (value instanceof List<?> list) {
            long hash = list.size();
            for (Object element : list) {
                hash = mix(hash, walk(element));
            }
            return hash;
        } else if (value instanceof SortedMap<?, ?> map) {
            long hash = map.size();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash = mix(mix(hash, walk(entry.getKey())), walk(entry.getValue()));
            }
            return hash;
        }
        throw new InvariantViolation(
                "the replicated state cannot contain a " + value.getClass().getName());
    }

    private static long walk(String text) {
        int length = text.length();
        long hash = length;
        long packed = 0;
        for (int i = 0; i < length; i++) {
            packed = packed << Character.SIZE | text.charAt(i);
            if ((i & 3) == 3 || i == length - 1) {
                hash = mix(hash, packed);
            }
        }
        return hash;
    }

    private static long walk(Blob blob) {
        int length = blob.size();
        long hash = length;
        long packed = 0;
        for (int i = 0; i < length; i++) {
            packed = packed << Byte.SIZE | (blob.byteAt(i) & 0xff);
            if ((i & 7) == 7 || i == length - 1) {
                hash = mix(hash, packed);
            }
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        return Long.rotateLeft(hash ^ Long.rotateLeft(value * FIRST, 31) * SECOND, 27) * 5 + 0x52dce729L;
    }

    /** The components of a record type, in the order of their declaration. */
    private static final class Layout {
        private final Field[] fields;
        private final long[] names;
        /** Tells the cases of a sealed type apart, which may have equal components. */
        private final long caseName;

        Layout(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            fields = new Field[components.length];
            names = new long[components.length];
            for (int i = 0; i < components.length; i++) {
                try {
                    fields[i] = type.getDeclaredField(components[i].getName());
                } catch (NoSuchFieldException e) {
                    throw new LinkageError(e.getMessage(), e);
                }
                fields[i].setAccessible(true);
                names[i] = StableHash.walk(components[i].getName());
            }
            boolean isCase = List.of(type.getInterfaces()).stream().anyMatch(Class::isSealed);
            caseName = isCase ? StableHash.walk(type.getSimpleName()) : DEFAULT;
        }

        long walk(Record record) {
            long hash = caseName;
            try {
                for (int i = 0; i < fields.length; i++) {
                    Field field = fields[i];
                    boolean isNumber = field.getType() == long.class || field.getType() == int.class;
                    long value = isNumber ? field.getLong(record) : StableHash.walk(field.get(record));
                    hash = value == DEFAULT ? hash : mix(mix(hash, names[i]), value);
                }
            } catch (IllegalAccessException e) {
                throw new LinkageError(e.getMessage(), e);
            }
            return hash;
        }
    }
}
