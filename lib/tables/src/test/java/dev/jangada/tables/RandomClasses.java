package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Generates and compiles random classes, with code that creates values of them. */
final class RandomClasses {
    private static final String PRELUDE = """
            import java.math.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.function.*;
            public class Generated {
                enum Color { RED, GREEN, BLUE }
                sealed interface Shape {}
                record Circle(double radius) implements Shape {}
                record Box(int width, String label) implements Shape {}
                record Tree(String name, List<Tree> children) {}
                record Tagged<T>(T value, long n) {}
                static <C extends Collection<E>, E> C fill(C all, List<E> some) { all.addAll(some); return all; }
                static <M extends Map<K, V>, K, V> M put(M map, List<K> keys, Supplier<V> value) {
                    keys.forEach(key -> map.put(key, value.get()));
                    return map;
                }
            """;

    /** Classes that have a natural order and {@code equals}, each with two or three values. */
    private static final List<Kind> KEYS = List.of(
            constants("String", "\"b\"", "\"a,\\\"\"", "\"zebra\""),
            constants("Long", "17L", "-1L", "33L"),
            constants("Integer", "1000", "3", "-7"),
            constants("Color", "Color.BLUE", "Color.RED", "Color.GREEN"),
            constants("Character", "'x'", "'a'"),
            constants("LocalDate", "LocalDate.of(2024, 2, 29)", "LocalDate.of(1969, 1, 1)"),
            constants("YearMonth", "YearMonth.of(2024, 2)", "YearMonth.of(1999, 12)"),
            constants("Duration", "Duration.ofMinutes(120)", "Duration.ofMillis(-20)"),
            constants("BigInteger", "BigInteger.TEN.pow(30)", "BigInteger.valueOf(-100)"));

    private static final List<Kind> OTHERS = List.of(
            constants("Double", "1.5", "-2.25"),
            constants("Boolean", "true", "false"),
            constants("ZonedDateTime", "ZonedDateTime.parse(\"2024-10-27T02:30+01:00[Europe/Paris]\")"),
            constants("OffsetDateTime", "OffsetDateTime.parse(\"2024-01-01T00:00-03:00\")"),
            constants("Period", "Period.of(1, 0, 3)"),
            constants("Locale", "Locale.CANADA_FRENCH"),
            constants("Date", "new Date(86_400_123L)"),
            constants("double[]", "new double[] {1.5, 2}", "new double[0]"),
            constants("Shape", "new Circle(2.5)", "new Box(3, null)"),
            constants("Tree", "new Tree(\"a\", List.of(new Tree(\"b\", new ArrayList<>())))"));

    private static final List<String> LISTS =
            List.of("%s", "new ArrayList<>(%s)", "new LinkedList<>(%s)", "Collections.unmodifiableList(%s)");

    private static final List<String> SETS = List.of(
            "fill(new HashSet<%s>(), %s)",
            "fill(new HashSet<%s>(64), %s)",
            "fill(new LinkedHashSet<%s>(), %s)",
            "fill(new TreeSet<%s>(), %s)",
            "fill(new TreeSet<%s>(Comparator.reverseOrder()), %s)",
            "Collections.unmodifiableSet(fill(new LinkedHashSet<%s>(), %s))");

    private static final List<String> MAPS =
            List.of("HashMap<%s>()", "LinkedHashMap<%s>()", "TreeMap<%s>()", "TreeMap<%s>(Comparator.reverseOrder())");

    private final Random random;
    private final List<Kind> declared = new ArrayList<>();

    /** A type, and the source of expressions that have it. */
    private record Kind(String type, List<String> constants, Supplier<String> value) {}

    private RandomClasses(Random random) {
        this.random = random;
    }

    private static Kind constants(String type, String... values) {
        return new Kind(type, List.of(values), () -> values[0]);
    }

    /** Returns a supplier for each of some new classes. Each call returns new objects with the same contents. */
    @SuppressWarnings("unchecked") // The generated method returns these.
    static List<Supplier<List<Object>>> compile(int classes, Random random, Path directory)
            throws IOException, ReflectiveOperationException {
        RandomClasses generator = new RandomClasses(random);
        StringBuilder source = new StringBuilder(PRELUDE);
        for (int i = 0; i < classes; i++) {
            source.append(generator.declare("C" + i));
        }
        source.append(IntStream.range(0, classes)
                .mapToObj(i -> "Generated::makeC" + i)
                .collect(Collectors.joining(
                        ", ", "public static List<Supplier<List<Object>>> all() { return List.of(", "); } }")));
        Path file = Files.writeString(directory.resolve("Generated.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-nowarn", file.toString()))
                .as("the exit code of javac")
                .isZero();
        ClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, RandomClasses.class.getClassLoader());
        return (List<Supplier<List<Object>>>)
                loader.loadClass("Generated").getMethod("all").invoke(null);
    }

    /** Declares a record, a bean or a class with final fields, and a method that returns three objects of it. */
    private String declare(String name) {
        List<Kind> parts =
                Stream.generate(() -> kind(2)).limit(1 + random.nextInt(3)).toList();
        String parameters = join(parts, ", ", "%1$s f%2$d");
        String constructor =
                name + "(long id, " + parameters + ") { this.id = id; " + join(parts, "", "this.f%2$d = f%2$d; ") + "}";
        String declaration = switch (random.nextInt(3)) {
            case 0 -> "record " + name + "(long id, " + parameters + ") {}";
            case 1 ->
                "static class " + name + " { private long id; public " + name + "() {} " + constructor
                        + join(parts, "", "private %1$s f%2$d; public void setF%2$d(%1$s v) { f%2$d = v; } ") + "}";
            default ->
                "static final class " + name + " { final long id; " + constructor
                        + join(parts, "", "final %1$s f%2$d; ") + "}";
        };
        Supplier<String> value = () -> parts.stream()
                .map(part -> random.nextInt(6) == 0 ? "null" : value(part))
                .collect(Collectors.joining(", ", "new " + name + "(" + random.nextInt(1_000_000) + ", ", ")"));
        String make = "static List<Object> make" + name + "() { return List.of(" + value.get() + ", " + value.get()
                + ", " + value.get() + "); }";
        if (declared.size() < 4) {
            declared.add(new Kind(name, List.of(), value));
        }
        return declaration + "\n" + make + "\n";
    }

    private static String join(List<Kind> parts, String separator, String pattern) {
        return IntStream.range(0, parts.size())
                .mapToObj(i -> pattern.formatted(parts.get(i).type(), i))
                .collect(Collectors.joining(separator));
    }

    private Kind kind(int depth) {
        int choice = random.nextInt(depth == 0 ? 3 : 10);
        if (choice < 3) {
            return pick(choice == 0 ? OTHERS : choice == 1 || declared.isEmpty() ? KEYS : declared);
        }
        Kind key = pick(KEYS);
        Kind inner = kind(choice == 3 ? 0 : depth - 1);
        String both = key.type() + ", " + inner.type();
        return switch (choice) {
            case 3 ->
                of(
                        "Optional<" + inner.type() + ">",
                        () -> "Optional.<" + inner.type() + ">ofNullable(" + orNull(inner) + ")");
            case 4, 5 -> of("List<" + inner.type() + ">", () -> pick(LISTS).formatted(list(inner)));
            case 6 -> of("Set<" + key.type() + ">", () -> pick(SETS).formatted(key.type(), keys(key)));
            case 7 -> of("ArrayDeque<" + key.type() + ">", () -> "new ArrayDeque<>(" + keys(key) + ")");
            case 8 ->
                of("Tagged<" + inner.type() + ">", () -> "new Tagged<" + inner.type() + ">(" + orNull(inner) + ", 1)");
            default ->
                of(
                        "Map<" + both + ">",
                        () -> "put(new " + pick(MAPS).formatted(both) + ", " + keys(key) + ", () -> " + orNull(inner)
                                + ")");
        };
    }

    private static Kind of(String type, Supplier<String> value) {
        return new Kind(type, List.of(), value);
    }

    private String value(Kind kind) {
        return kind.constants().isEmpty() ? kind.value().get() : pick(kind.constants());
    }

    /** An {@code Optional} that is null would come back from a table as an empty one. */
    private String orNull(Kind kind) {
        return random.nextInt(5) == 0 && !kind.type().startsWith("Optional")
                ? "(" + kind.type() + ") null"
                : value(kind);
    }

    private String list(Kind element) {
        return Stream.generate(() -> "(" + element.type() + ") (" + orNull(element) + ")")
                .limit(2 * random.nextInt(2))
                .collect(Collectors.joining(", ", "Arrays.<" + element.type() + ">asList(", ")"));
    }

    private String keys(Kind key) {
        return Stream.generate(() -> value(key))
                .limit(random.nextInt(5))
                .collect(Collectors.joining(", ", "List.<" + key.type() + ">of(", ")"));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
