package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobDefinition;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CombinerMemoryTest {
    private static final int RECORDS = 40_000;

    private static double total(Iterable<Double> values) {
        double sum = 0;
        for (double value : values) {
            sum += value;
        }
        return sum;
    }

    @Test
    void combinerThatRoundsGivesTheSameBytesWithSpills(@TempDir Path work) throws Exception {
        String numbers = IntStream.range(0, RECORDS).mapToObj(i -> i + "\n").collect(Collectors.joining());
        JobDefinition sums = job -> job.readText()
                .keyBy(line -> Long.parseLong(line) % 20)
                .mapValues(line -> Math.sqrt(Long.parseLong(line)))
                .combine((key, values, out) -> out.emit(total(values)))
                .mapGroups((key, values) -> total(values))
                .writeText();
        InMemoryStorage large = new InMemoryStorage().with("numbers", numbers);
        InMemoryStorage small = new InMemoryStorage().with("numbers", numbers);

        new LocalJob(sums, large, work.resolve("large")).run();
        Counters spilled =
                new LocalJob(sums, small, work.resolve("small")).memory(1).run();

        assertThat(small.output()).isEqualTo(large.output());
        assertThat(spilled.get(Counter.SPILLED_RECORDS)).isGreaterThan(RECORDS);
    }
}
