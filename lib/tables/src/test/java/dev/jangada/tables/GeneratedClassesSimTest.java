package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyValue;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.model.Containers;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks for random classes that no function can tell whether a value was stored on its way. */
@Slow
class GeneratedClassesSimTest {
    private static final long SEED = Long.getLong("seed", 87);
    private static final int CLASSES = 80;

    private static List<Supplier<List<Object>>> classes = List.of();

    @BeforeAll
    static void generate(@TempDir Path directory) throws Exception {
        System.out.println("GeneratedClassesSimTest seed " + SEED);
        classes = RandomClasses.compile(CLASSES, new Random(SEED), directory);
    }

    /** Returns what a function can see of a value. A table keeps only the contents, and not the containers. */
    private static String observe(@Nullable Object value, boolean seesContainers) {
        if (value instanceof Optional<?> maybe) {
            return maybe.isEmpty() && !seesContainers ? "null" : "maybe " + observe(maybe.orElse(null), seesContainers);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return observe(entry.getKey(), seesContainers) + "=" + observe(entry.getValue(), seesContainers);
        } else if (value instanceof Collection
                || value instanceof Map
                || (value != null && value.getClass().isArray())) {
            List<String> elements = new ArrayList<>();
            Containers.elements(value).forEach(each -> elements.add(observe(each, seesContainers)));
            if ((value instanceof Set || value instanceof Map) && (!seesContainers || hasUnstableOrder(value))) {
                Collections.sort(elements);
            }
            return (seesContainers ? container(value) : "") + elements;
        } else if (value == null || value instanceof Enum || value.getClass().getClassLoader() == null) {
            return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
        }
        List<String> fields = new ArrayList<>();
        for (Field field : value.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                try {
                    fields.add(observe(field.get(value), seesContainers));
                } catch (IllegalAccessException e) {
                    throw new AssertionError(e);
                }
            }
        }
        return value.getClass().getSimpleName() + fields;
    }

    /** A hash table of these keys has no order that a job could rely on. */
    private static boolean hasUnstableOrder(Object value) {
        Collection<?> keys = value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) value;
        return (value instanceof HashSet || value instanceof HashMap)
                && keys.stream().anyMatch(key -> key instanceof Enum || key instanceof Duration);
    }

    private static String container(Object value) {
        String name = value.getClass().getName();
        if (value instanceof SortedSet<?> set) {
            return name + set.comparator();
        } else if (value instanceof SortedMap<?, ?> map) {
            return name + map.comparator();
        }
        return name.contains("Unmodifiable") || name.contains("Immutable")
                ? "read-only"
                : name.replaceAll(".*(LinkedHash|Unordered)", "java.util.Hash");
    }

    private static void assertUnchanged(UnaryOperator<DataSet<Object>> operation, boolean isErased) {
        for (Supplier<List<Object>> values : classes) {
            List<String> expected =
                    values.get().stream().map(each -> observe(each, true)).toList();
            JobDefinition job = builder -> {
                DataSet<Object> given = builder.of(values.get());
                operation
                        .apply(isErased ? given.flatMap(each -> List.of(each)) : given)
                        .map(each -> observe(each, true))
                        .writeText();
            };
            assertThat(run(values, job)).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    private static List<String> run(Supplier<List<Object>> values, JobDefinition job) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(values.get().get(0).getClass().getClassLoader());
        try {
            return LocalRun.of(job).run().output();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void valueSurvivesAShuffle() {
        assertUnchanged(values -> values.repartition(2), false);
    }

    @Test
    void erasedValueSurvivesAShuffle() {
        assertUnchanged(values -> values.repartition(2), true);
    }

    @Test
    void valueSurvivesASecondConsumerAndDistinct() {
        assertUnchanged(values -> values.union(values).distinct(), false);
    }

    @Test
    void componentOfAGenericRecordSurvivesASort() {
        assertUnchanged(
                values -> values.map(each -> new KeyValue<>(1, each))
                        .orderBy(by -> by.asc(pair -> pair.key()))
                        .map(pair -> pair.value()),
                false);
    }

    @Test
    void equalValuesAreOneKey() {
        for (Supplier<List<Object>> values : classes) {
            JobDefinition job = builder -> builder.of(values.get())
                    .union(builder.of(values.get()).repartition(2))
                    .countByValue()
                    .map((key, count) -> count + observe(key, false))
                    .writeText();
            assertThat(run(values, job))
                    .containsExactlyInAnyOrderElementsOf(values.get().stream()
                            .map(each -> 2 + observe(each, false))
                            .toList());
        }
    }

    @Test
    void contentsSurviveEachFormatThatHasNestedValues() throws Exception {
        assertRoundTrips(Json.output(), Json::of);
        assertRoundTrips(Parquet.output(), Parquet::of);
        assertRoundTrips(Avro.output(), Avro::of);
    }

    private static void assertRoundTrips(TableOutput output, Function<Class<?>, ReadFormat<?>> input) throws Exception {
        for (Supplier<List<Object>> values : classes) {
            Class<?> type = values.get().get(0).getClass();
            byte[] file = TableFiles.write(output, type, values.get());
            assertThat(TableFiles.read(input.apply(type), "in", file).stream().map(each -> observe(each, false)))
                    .as("%s in %s", type, output.id())
                    .containsExactlyElementsOf(values.get().stream()
                            .map(each -> observe(each, false))
                            .toList());
        }
    }
}
