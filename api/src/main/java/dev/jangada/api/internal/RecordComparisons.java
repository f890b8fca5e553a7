package dev.jangada.api.internal;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ClassInspector;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.model.Containers;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Structures;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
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
        if ((Object) values instanceof ErasedType erased && isSorted) {
            erased.refuseOtherOrders();
            if (erased.declared() instanceof Class<?> declared) {
                requireOneClass(declared);
            }
        }
        EngineAccess.describe(values).ifPresent(found -> check(EngineAccess.describer(), found, isSorted));
    }

    static void check(Describer describer, Description values, boolean isSorted) {
        check(describer, values, isSorted, new HashSet<>());
    }

    private static void check(Describer describer, Description values, boolean isSorted, Set<Class<?>> sealed) {
        values.parts().forEach(part -> check(describer, part, isSorted, sealed));
        Class<?> type = values.type();
        if (values instanceof Description.Structure structure) {
            compareExamples(describer, structure, isSorted);
            if (isSorted) {
                requireOwnOrder(type);
            }
        } else if (values instanceof Description.Any && sealed.add(type)) {
            if (isSorted) {
                requireOneClass(type);
            }
            if (!Modifier.isAbstract(type.getModifiers()) && type.getClassLoader() != null) {
                check(describer, describer.exact(type), isSorted, sealed);
            }
            for (Class<?> permitted : type.isSealed() ? type.getPermittedSubclasses() : new Class<?>[0]) {
                check(describer, describer.describe(permitted), isSorted, sealed);
            }
        }
    }

    /** Checks the {@code equals} of a subclass that a key turns out to contain. */
    static void checkSubclass(Describer describer, Description found) {
        check(describer, found, false);
        if (found instanceof Description.Structure) {
            requireOwnEquals(found.type());
        }
    }

    /** Objects of different classes are different keys, which an inherited {@code equals} may not think. */
    private static void requireOwnEquals(Class<?> type) {
        boolean isInherited = Structures.hasOwnEquals(type)
                && Stream.of(type.getDeclaredMethods())
                        .noneMatch(method -> method.getName().equals("equals"));
        if (isInherited && !type.isInterface() && !Checks.suppressedBy(type).contains(Check.RECORD_COMPARISON)) {
            throw Checks.refusal(
                    Check.RECORD_COMPARISON,
                    "class " + type.getName() + " inherits its equals, but Jangada takes objects of different classes"
                            + " for different keys: use what equals compares as the key, as in keyBy(User::id)");
        }
    }

    /** Values of different classes sort by their class first, so an order among subclasses would be ignored. */
    private static void requireOneClass(Class<?> declared) {
        boolean hasSubclasses = Modifier.isAbstract(declared.getModifiers())
                || Stream.of(declared.getNestMembers())
                        .anyMatch(each -> each != declared && declared.isAssignableFrom(each));
        if (declared == Number.class
                || (hasSubclasses
                        && declared.getClassLoader() != null
                        && Comparable.class.isAssignableFrom(declared))) {
            throw sortsByClass(declared);
        }
    }

    /** Refuses a class that inherits an order which it shares with other classes. */
    private static void requireOwnOrder(Class<?> type) {
        for (Method method : Comparable.class.isAssignableFrom(type) ? type.getMethods() : new Method[0]) {
            if (method.getName().equals("compareTo") && !method.isBridge() && method.getParameterCount() == 1) {
                Class<?> other = method.getParameterTypes()[0];
                if (other != type
                        && other.isAssignableFrom(type)
                        && Comparable.class.isAssignableFrom(other)
                        && other.getClassLoader() != null
                        && other.getTypeParameters().length == 0
                        && !Checks.suppressedBy(type).contains(Check.RECORD_COMPARISON)) {
                    throw sortsByClass(other);
                }
            }
        }
    }

    static JobDefinitionException sortsByClass(Class<?> declared) {
        return Checks.refusal(
                Check.RECORD_COMPARISON,
                "the values of " + declared.getName() + " have several classes, which Jangada would sort one after the"
                        + " other: sort by a value that all of them have, as in orderBy(by -> by.asc(Event::time))");
    }

    @SuppressWarnings("unchecked") // A record is only compared with others of its class.
    private static void compareExamples(Describer describer, Description.Structure structure, boolean isSorted) {
        Class<?> record = structure.type();
        boolean isSuspect = isSorted ? Comparable.class.isAssignableFrom(record) : mayOverrideEquals(record);
        List<?> all = isSuspect ? examples(describer, structure) : List.of();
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
                            (record.isRecord() ? "record " : "class ")
                                    + record.getName()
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

    /** Returns whether a class is a record whose {@code equals} is certain to compare all its components. */
    public static boolean hasStandardEquals(Class<?> type) {
        try {
            return type.isRecord()
                    && Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())
                    && !mayOverrideEquals(type);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("a class has no equals", e);
        }
    }

    /** Returns whether user code may decide which values of a type are equal. */
    public static boolean mayHaveOwnEquals(Type<?> values) {
        return EngineAccess.describe(values)
                .map(found -> found.contains(part -> part instanceof Description.Any
                        || (part instanceof Description.Structure && mayOverrideEquals(part.type()))))
                .orElse(true);
    }

    /** Reflection cannot tell the compiler's {@code equals} from another. Only the former needs this descriptor. */
    private static boolean mayOverrideEquals(Class<?> record) {
        if (!record.isRecord()) {
            return !record.isInterface() && Structures.hasOwnEquals(record);
        }
        String name = record.getName().replace('.', '/');
        try (InputStream in = record.getResourceAsStream("/" + name + ".class")) {
            return in == null
                    || !new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .contains("(L" + name + ";Ljava/lang/Object;)Z");
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns values of a description. Those of a structure have different encodings, and are in their order. */
    private static List<?> examples(Describer describer, Description values) {
        if (values instanceof Description.Structure structure) {
            return records(describer, structure);
        } else if (values instanceof Description.Maybe maybe) {
            return examples(describer, maybe.content()).stream()
                    .map(Optional::of)
                    .toList();
        } else if (values instanceof Description.Sequence sequence) {
            return examples(describer, sequence.element()).stream()
                    .map(part -> Containers.create(values, List.of(part)))
                    .toList();
        } else if (values instanceof Description.Mapping) {
            return List.of(Containers.create(values, List.of()));
        } else if (values instanceof Description.Converted converted) {
            List<Object> valid = new ArrayList<>();
            for (Object stored : examples(describer, converted.stored().description())) {
                try {
                    valid.add(converted.stored().from().apply(stored));
                } catch (RuntimeException invalid) {
                    // The conversion accepts only some values.
                }
            }
            return valid;
        } else if (values.type().isEnum()) {
            return List.of(values.type().getEnumConstants());
        }
        // A type variable stands for one class.
        List<?> all = SCALARS.stream().filter(values.boxed()::isInstance).toList();
        return all.stream()
                .filter(each -> each.getClass() == all.get(0).getClass())
                .toList();
    }

    private static List<?> records(Describer describer, Description.Structure structure) {
        RecordCodec codec =
                (RecordCodec) EngineAccess.codecOf(describer, structure, true, List.of(), ClassInspector.NONE);
        // A component without examples stays null, so that the others are still compared.
        List<List<?>> parts = structure.parts().stream()
                .map(part -> examples(describer, part))
                .<List<?>>map(some -> some.isEmpty() ? Collections.singletonList(null) : some)
                .toList();
        Map<Utf8, Object> sorted = new TreeMap<>();
        Random random = new Random(0);
        Object[] values = new Object[parts.size()];
        // Each example differs from an earlier one in one component.
        for (int i = 0; i < MAX_EXAMPLES; i++) {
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
