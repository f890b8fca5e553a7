package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Tsv;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that sums and means of {@code double} are identical for any split size, memory budget and number of keys. */
class ExactSumJobTest {
    private static final long SEED = 2015;

    @TempDir
    private Path work;

    private final Map<String, List<Double>> numbers = new TreeMap<>();
    private String lines = "";

    record Line(int key, double number) {}

    record Amount(double number, long count, int odd) {}

    private void write(int keys) {
        Random random = new Random(SEED);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 12_000; i++) {
            int key = 10_000 + random.nextInt(keys);
            double number = random.nextGaussian() * Math.pow(10, random.nextInt(30));
            numbers.computeIfAbsent(String.valueOf(key), absent -> new ArrayList<>())
                    .add(number);
            text.append(key).append('\t').append(number).append('\n');
        }
        lines = text.toString();
    }

    private static KeyedDataSet<Integer, Double> read(JobBuilder job) {
        return job.read(Tsv.of(Line.class)).keyBy(Line::key).mapValues(Line::number);
    }

    private String run(Function<JobBuilder, KeyedDataSet<?, ?>> program, int splitBytes) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("f", lines);
        JobDefinition job = builder -> program.apply(builder).writeText();
        new LocalJob(job, storage, work).splitBytes(splitBytes).memory(1).run();
        assertThat(LocalRun.of(job).input(lines).run().bytes()).asString().isEqualTo(storage.output());
        return storage.output();
    }

    private String expected(Function<List<Double>, Object> function) {
        StringBuilder text = new StringBuilder();
        numbers.forEach((key, all) ->
                text.append(key).append('\t').append(function.apply(all)).append('\n'));
        return text.toString();
    }

    private static BigDecimal sum(List<Double> all) {
        return all.stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    static Stream<Object[]> sizes() {
        return Stream.of(new Object[][] {{7, 1_000_000}, {1_500, 70_000}, {7, 9_000}, {9_000, 1_000_000}})
                .limit(Tier.isLongForm() ? 4 : 2);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Slow
    void sumsAndMeansAreThoseOfBigDecimal(int keys, int splitBytes) throws Exception {
        write(keys);
        assertThat(run(job -> read(job).sum(), splitBytes))
                .isEqualTo(expected(all -> Double.toString(sum(all).doubleValue())));
        assertThat(run(job -> read(job).average(), splitBytes))
                .isEqualTo(expected(
                        all -> Double.toString(sum(all).divide(BigDecimal.valueOf(all.size()), MathContext.DECIMAL128)
                                .doubleValue())));
        assertThat(run(
                        job -> read(job)
                                .mapValues(number -> new Amount(number, 1, number.intValue() & 1))
                                .sum(),
                        splitBytes))
                .isEqualTo(expected(all -> Double.toString(sum(all).doubleValue()) + "\t" + all.size() + "\t"
                        + all.stream().mapToInt(number -> number.intValue() & 1).sum()));
    }

    @Test
    void sumsOfWholeNumbersStayInTheirRange() {
        lines = "1\t0.5\n1\t0.25\n";
        assertThatThrownBy(() -> run(
                        job -> read(job)
                                .mapValues(number -> new Amount(number, Long.MAX_VALUE, 0))
                                .sum(),
                        100))
                .hasMessageContaining("overflows the type Long: use a larger type");
        record Named(String name, long count) {}
        assertThatThrownBy(() -> run(
                        job -> read(job).mapValues(number -> new Named("a", 1)).sum(), 100))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContaining("component name of Named(String name, long count) is not a number");
    }
}
