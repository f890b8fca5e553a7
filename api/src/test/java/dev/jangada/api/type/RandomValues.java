package dev.jangada.api.type;

import dev.jangada.api.text.Utf8;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Generates values of declared types from small domains, and compares them in the documented order without encoding
 * them.
 */
final class RandomValues {
    private static final byte[] ALPHABET = {0, 1, 2, 'a', '\t', (byte) 0xfe, (byte) 0xff};
    private static final String[] CHARACTERS = {"\0", "\1", "a", "\u00ff", "\u20ac", "\ud83d\ude00", "\t", "\r"};
    private static final long[] NUMBERS = {Long.MIN_VALUE, -256, -1, 0, 1, 255, Long.MAX_VALUE};
    private static final double[] REALS = {Double.NEGATIVE_INFINITY, -1.5, 0.0, 1e-300, 1e300, Double.NaN};
    private static final int SIZE_BOUND = 3;

    private final Random random;

    RandomValues(Random random) {
        this.random = random;
    }

    Object any(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic) {
            java.lang.reflect.Type[] of = generic.getActualTypeArguments();
            if (generic.getRawType() == Optional.class) {
                return random.nextBoolean() ? Optional.empty() : Optional.of(any(of[0]));
            }
            return generic.getRawType() == List.class ? list(of[0]) : map(of[0], of[1]);
        }
        Class<?> plain = (Class<?>) type;
        return plain.isRecord() ? like(plain, Optional.empty()) : single(plain);
    }

    /** Returns a record that shares most of its components with another record. */
    Object like(Class<?> type, Optional<Object> other) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            boolean isSame = other.isPresent() && random.nextInt(4) > 0;
            values[i] = isSame ? get(components[i], other.get()) : any(components[i].getGenericType());
        }
        try {
            Class<?>[] types =
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("can't make a " + type, e);
        }
    }

    private static Object get(RecordComponent component, Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("can't read " + component, e);
        }
    }

    private List<Object> list(java.lang.reflect.Type of) {
        List<Object> list = new ArrayList<>();
        for (int i = random.nextInt(SIZE_BOUND); i > 0; i--) {
            list.add(any(of));
        }
        return list;
    }

    private Map<Object, Object> map(java.lang.reflect.Type key, java.lang.reflect.Type value) {
        Map<Object, Object> map = new HashMap<>();
        for (int i = random.nextInt(SIZE_BOUND); i > 0; i--) {
            map.put(any(key), any(value));
        }
        return map;
    }

    private Object single(Class<?> type) {
        if (type == String.class) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(SIZE_BOUND); i > 0; i--) {
                text.append(CHARACTERS[random.nextInt(CHARACTERS.length)]);
            }
            return text.toString();
        } else if (type == Utf8.class) {
            return Utf8.wrap(bytes());
        } else if (type == byte[].class) {
            return bytes();
        } else if (type == long.class || type == Long.class) {
            return NUMBERS[random.nextInt(NUMBERS.length)];
        } else if (type == int.class || type == Integer.class) {
            return (int) NUMBERS[random.nextInt(NUMBERS.length)];
        } else if (type == double.class || type == Double.class) {
            return REALS[random.nextInt(REALS.length)];
        } else if (type == boolean.class || type == Boolean.class) {
            return random.nextBoolean();
        } else if (type == Instant.class) {
            return Instant.ofEpochSecond(random.nextInt(3) - 1, random.nextInt(2) * 256L);
        }
        return type.getEnumConstants()[random.nextInt(type.getEnumConstants().length)];
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(SIZE_BOUND)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        return bytes;
    }

    private static int compareRecords(Class<?> type, Object a, Object b) {
        int order = 0;
        for (RecordComponent component : type.getRecordComponents()) {
            order = order != 0 ? order : compare(component.getGenericType(), get(component, a), get(component, b));
        }
        return order;
    }

    static int compare(java.lang.reflect.Type type, Object a, Object b) {
        if (type instanceof ParameterizedType generic) {
            java.lang.reflect.Type[] of = generic.getActualTypeArguments();
            if (generic.getRawType() == Map.class) {
                return compareEntries(of, sorted(of[0], a), sorted(of[0], b));
            }
            return compareLists(of[0], elements(a), elements(b));
        } else if (a instanceof Record) {
            return compareRecords((Class<?>) type, a, b);
        } else if (a instanceof String || a instanceof Utf8 || a instanceof byte[]) {
            return Arrays.compareUnsigned(toBytes(a), toBytes(b));
        }
        return compareNaturally(a, b);
    }

    @SuppressWarnings("unchecked")
    private static int compareNaturally(Object a, Object b) {
        return ((Comparable<Object>) a).compareTo(b);
    }

    private static byte[] toBytes(Object text) {
        if (text instanceof Utf8 view) {
            return view.toByteArray();
        }
        return text instanceof byte[] bytes ? bytes : ((String) text).getBytes(StandardCharsets.UTF_8);
    }

    private static List<?> elements(Object of) {
        return of instanceof Optional<?> optional ? optional.stream().toList() : (List<?>) of;
    }

    private static List<Map.Entry<?, ?>> sorted(java.lang.reflect.Type key, Object map) {
        List<Map.Entry<?, ?>> entries = new ArrayList<>(((Map<?, ?>) map).entrySet());
        entries.sort((a, b) -> compare(key, a.getKey(), b.getKey()));
        return entries;
    }

    private static int compareEntries(
            java.lang.reflect.Type[] of, List<Map.Entry<?, ?>> first, List<Map.Entry<?, ?>> second) {
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            int order = compare(of[0], first.get(i).getKey(), second.get(i).getKey());
            order = order != 0
                    ? order
                    : compare(of[1], first.get(i).getValue(), second.get(i).getValue());
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(first.size(), second.size());
    }

    private static int compareLists(java.lang.reflect.Type of, List<?> first, List<?> second) {
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            int order = compare(of, first.get(i), second.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(first.size(), second.size());
    }
}
