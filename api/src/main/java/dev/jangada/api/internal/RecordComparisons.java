package dev.jangada.api.internal;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refuses a record whose own {@code equals} or {@code compareTo} disagrees with its encoding, which is all that the
 * engine compares. It calls these methods on examples, so a method that agrees is never refused. Thread-safe.
 */
public final class RecordComparisons {
    /** Bounds the pairs that are compared. */
    private static final int MAX_EXAMPLES = 300;

    private static final List<Object> SCALARS = Stream.concat(
                    Stream.of("a", "A", " a", "B", "9", "10", "a@b.org", "A@b.org", false, true, 1.0000001),
                    IntStream.of(1, 2, -1, 100).boxed().flatMap(RecordComparisons::scalars))
            .toList();

    private RecordComparisons() {}

    private static Stream<Object> scalars(int n) {
        LocalDateTime time =
                LocalDateTime.of(2000, 1, 1, 12, 0).plusDays(n / 2 * 10L).plusMinutes(n);
        return Stream.concat(
                Stream.of(
                        n,
                        (long) n,
                        (short) n,
                        (byte) n,
                        (double) n,
                        (float) n,
                        BigDecimal.valueOf(n),
                        JsonValue.parse("" + n),
                        Utf8.of("" + n)),
                Stream.of(
                        new byte[] {(byte) Math.abs(n)},
                        new UUID(0, Math.abs(n)),
                        time,
                        time.toLocalDate(),
                        time.toLocalTime(),
                        time.toInstant(ZoneOffset.UTC)));
    }

    /** Checks the records in the values of a type, which are sorted or only grouped. */
    public static void check(Type<?> values, boolean isSorted) {
        if (values instanceof RecordType<?> records) {
            check(records.recordClass(), isSorted);
        } else if ((Object) values instanceof ErasedType erased && isSorted) {
            erased.refuseOtherOrders();
        }
    }

    @SuppressWarnings("unchecked") // A record is only compared with others of its class.
    static void check(java.lang.reflect.Type type, boolean isSorted) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(part -> check(part, isSorted));
        }
        if (!(type instanceof Class<?> record) || !record.isRecord()) {
            return;
        }
        Stream.of(record.getRecordComponents()).forEach(part -> check(part.getGenericType(), isSorted));
        boolean isSuspect = isSorted ? Comparable.class.isAssignableFrom(record) : mayOverrideEquals(record);
        List<?> all = isSuspect ? examples(record) : List.of();
        for (int i = 0; i < all.size(); i++) {
            for (Object later : all.subList(i + 1, all.size())) {
                boolean differs;
                try {
                    differs = isSorted
                            ? ((Comparable<Object>) all.get(i)).compareTo(later) > 0
                            : all.get(i).equals(later);
                } catch (RuntimeException unsuitable) {
                    continue;
                }
                if (differs && !Checks.suppressedBy(record).contains(Check.RECORD_COMPARISON)) {
                    throw Checks.refusal(
                            Check.RECORD_COMPARISON,
                            "record " + record.getName()
                                    + (isSorted
                                            ? " has its own compareTo, but Jangada orders records by their"
                                                    + " components, from the first to the last: sort by"
                                                    + " the components, as in orderBy(by -> by.desc(...).asc(...))"
                                                    + " or top(n, key)"
                                            : " has its own equals, but Jangada compares keys by all their"
                                                    + " components: use what equals compares as"
                                                    + " the key, as in keyBy(User::id).first(), or normalize the"
                                                    + " components in the constructor"));
                }
            }
        }
    }

    /** Reflection cannot tell the compiler's {@code equals} from another. Only the former needs this descriptor. */
    private static boolean mayOverrideEquals(Class<?> record) {
        String name = record.getName().replace('.', '/');
        try (InputStream in = record.getResourceAsStream("/" + name + ".class")) {
            return in == null
                    || !new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .contains("(L" + name + ";Ljava/lang/Object;)Z");
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns values of a type. Records have different encodings, and are in their order. */
    private static List<?> examples(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            return raw.isRecord()
                    ? examples(raw)
                    : examples(generic.getActualTypeArguments()[0]).stream()
                            .flatMap(part -> Stream.of(
                                    List.of(part), Set.of(part), Optional.of(part), Map.entry(part, part), Map.of()))
                            .filter(raw::isInstance)
                            .distinct()
                            .toList();
        }
        if (!(type instanceof Class<?> declared)) {
            // A type variable stands for one class.
            List<?> all = type instanceof TypeVariable<?> variable && variable.getBounds()[0] instanceof Class<?> bound
                    ? SCALARS.stream().filter(bound::isInstance).toList()
                    : SCALARS;
            return all.stream()
                    .filter(each -> each.getClass() == all.get(0).getClass())
                    .toList();
        }
        Class<?> plain = MethodType.methodType(declared).wrap().returnType();
        if (!plain.isRecord()) {
            return plain.isEnum()
                    ? List.of(plain.getEnumConstants())
                    : SCALARS.stream().filter(plain::isInstance).toList();
        }
        RecordCodec codec = plain.getTypeParameters().length == 0
                ? (RecordCodec) EngineAccess.codecOf(plain, true)
                : RecordCodec.of(
                        plain,
                        Collections.nCopies(
                                plain.getRecordComponents().length, new ErasedCodec(List.of(), false, false, "")));
        List<? extends List<?>> parts = Stream.of(plain.getRecordComponents())
                .map(part -> examples(part.getGenericType()))
                .toList();
        Map<Utf8, Object> sorted = new TreeMap<>();
        Random random = new Random(0);
        Object[] values = new Object[parts.size()];
        // Each example differs from an earlier one in one component.
        for (int i = 0; i < MAX_EXAMPLES && !parts.contains(List.of()); i++) {
            Object[] next = values.clone();
            for (int part = 0; part < next.length; part++) {
                if (sorted.isEmpty() || part == i % next.length) {
                    next[part] =
                            parts.get(part).get(random.nextInt(parts.get(part).size()));
                }
            }
            try {
                Object example = codec.constructChecked(next);
                ByteSink bytes = new ByteSink(32);
                codec.encode(example, bytes);
                sorted.put(Utf8.wrap(bytes.bytes(), 0, bytes.length()), example);
                values = next;
            } catch (RuntimeException | AssertionError invalid) {
                // The constructor accepts only some values.
            }
        }
        return List.copyOf(sorted.values());
    }
}
