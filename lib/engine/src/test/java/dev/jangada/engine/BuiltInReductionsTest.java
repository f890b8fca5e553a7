package dev.jangada.engine;

import static dev.jangada.api.type.Type.DOUBLE;
import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.STRING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.storage.memory.InMemoryStorage;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@code average}, {@code top} and {@code first} against plain Java, with several memory budgets. */
class BuiltInReductionsTest {
    private static final long SEED = 77;

    @TempDir
    private Path work;

    private final Map<String, List<Long>> numbers = new TreeMap<>();
    private final StringBuilder lines = new StringBuilder();

    BuiltInReductionsTest() {
        Random random = new Random(SEED);
        for (int i = 0; i < 4_000; i++) {
            String key = "key " + random.nextInt(30);
            long number = random.nextInt(4) == 0 ? random.nextLong() : random.nextInt(50);
            numbers.computeIfAbsent(key, absent -> new ArrayList<>()).add(number);
            lines.append(key).append(',').append(number).append('\n');
        }
    }

    private static KeyedDataSet<String, Long> read(JobBuilder job) {
        return job.read(Text.utf8()).flatMapToPairs(STRING, LONG, (line, out) -> {
            int comma = line.indexOf(',');
            out.emit(line.slice(0, comma), line.slice(comma + 1).parseLong());
        });
    }

    private String run(Function<KeyedDataSet<String, Long>, KeyedDataSet<?, ?>> end, long memory) throws Exception {
        InMemoryStorage storage =
                new InMemoryStorage().with("f", lines.toString().getBytes(StandardCharsets.UTF_8));
        JobDefinition job = builder -> end.apply(read(builder)).writeText();
        new LocalJob(job, storage, work)
                .reducers(1)
                .splitBytes(9_000)
                .memory(memory)
                .run();
        return storage.output();
    }

    private String expected(Function<List<Long>, List<?>> function) {
        return numbers.entrySet().stream()
                .flatMap(entry ->
                        function.apply(entry.getValue()).stream().map(value -> entry.getKey() + "\t" + value + "\n"))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 100_000_000})
    void averageIsExact(long memory) throws Exception {
        assertThat(run(KeyedDataSet::average, memory)).isEqualTo(expected(values -> {
            BigDecimal sum = values.stream().map(BigDecimal::valueOf).reduce(BigDecimal.ZERO, BigDecimal::add);
            return List.of(Double.toString(sum.divide(BigDecimal.valueOf(values.size()), MathContext.DECIMAL128)
                    .doubleValue()));
        }));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 100_000_000})
    void topKeepsTheGreatest(long memory) throws Exception {
        assertThat(run(pairs -> pairs.top(7), memory))
                .isEqualTo(expected(values -> values.stream()
                        .sorted(Comparator.reverseOrder())
                        .limit(7)
                        .toList()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 100_000_000})
    void firstKeepsTheFirst(long memory) throws Exception {
        assertThat(run(KeyedDataSet::first, memory)).isEqualTo(expected(values -> List.of(values.get(0))));
    }

    @Test
    void sumsOfAMeanDoNotOverflow() throws Exception {
        lines.setLength(0);
        for (long number : new long[] {Long.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE, -1}) {
            lines.append("k,").append(number).append('\n');
        }
        double third = new BigDecimal(Long.MAX_VALUE)
                .multiply(BigDecimal.valueOf(2))
                .subtract(BigDecimal.valueOf(2))
                .divide(BigDecimal.valueOf(5), MathContext.DECIMAL128)
                .doubleValue();
        assertThat(run(KeyedDataSet::average, 1)).isEqualTo("k\t" + third + "\n");
    }

    /**
     * Covers each place that adds values: in batches for short keys, one by one for long keys, and when runs are
     * merged.
     */
    @ParameterizedTest
    @CsvSource({"k,1000", "k,9", "a key of more than a word,1000", "a key of more than a word,9"})
    void sumBeyondLongIsRefused(String key, int splitBytes) throws Exception {
        String most = key + "," + Long.MAX_VALUE + "\n";
        InMemoryStorage storage = new InMemoryStorage().with("f", most + key + ",0\n");
        JobDefinition job = builder -> read(builder).sum().writeText();
        new LocalJob(job, storage, work).splitBytes(splitBytes).run();
        assertThat(storage.output()).isEqualTo(key + "\t" + Long.MAX_VALUE + "\n");

        InMemoryStorage more = new InMemoryStorage().with("f", most + key + ",1\n");
        assertThatExceptionOfType(UserCodeException.class)
                .isThrownBy(() ->
                        new LocalJob(job, more, work).splitBytes(splitBytes).run())
                .withMessageContaining("key '" + key + "': the result 9223372036854775808 overflows the type Long");
        assertThat(more.parts()).isEmpty();
    }

    @Test
    void intValueCanBeEmittedWithAnyKeyType() throws Exception {
        record Pair(String left, long right) {}
        InMemoryStorage storage = new InMemoryStorage().with("f", "-0.0\n0.0\nNaN\n1\nNaN\n");
        new LocalJob(
                        job -> job.read(Text.utf8())
                                .flatMapToPairs(
                                        DOUBLE, LONG, (line, out) -> out.emit(Double.valueOf(line.toString()), 1))
                                .sum()
                                .writeText(),
                        storage,
                        work)
                .run();
        assertThat(storage.output()).isEqualTo("0.0\t2\n1.0\t1\nNaN\t2\n");
        InMemoryStorage pairs = new InMemoryStorage().with("f", "b\na\nb\n");
        new LocalJob(
                        job -> job.read(Text.utf8())
                                .flatMapToPairs(
                                        Type.record(Pair.class),
                                        DOUBLE,
                                        (line, out) -> out.emit(new Pair(line.toString(), 7), 1))
                                .sortWithinPartitions()
                                .writeText(),
                        pairs,
                        work)
                .run();
        assertThat(pairs.output()).isEqualTo("a\t7\t1.0\nb\t7\t1.0\nb\t7\t1.0\n");
    }

    private static void assertRefused(JobDefinition definition, String why) {
        assertThatThrownBy(() -> PhysicalStep.of(definition, Arguments.none()))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContaining(why);
    }

    @Test
    void invalidReductionsAreRejected() {
        List<Integer> wrong = Arrays.asList(0, 100_001);
        wrong.forEach(
                most -> assertRefused(job -> read(job).top(most).writeText(), "the limit must be from 1 to 100000"));
        assertRefused(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(STRING, STRING, (line, out) -> out.emit("", ""))
                        .average()
                        .writeText(),
                "needs numbers, not STRING");
        assertRefused(
                job -> read(job).combine((key, values, out) -> {}).first().writeText(), "has a built-in combiner");
    }
}
