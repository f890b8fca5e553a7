package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.type.Type;
import dev.jangada.planner.physical.JoinLimits;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testsupport.Slow;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of join finishes although the right values of one key do not fit in memory. */
@Slow
class LargeKeyJoinTest {
    /** With their overhead, the values of a key take about 75 MiB. */
    private static final int VALUES = 70_000;

    private static final String PADDING = "x".repeat(1_000);
    private static final long SUM = (long) VALUES * (VALUES - 1) / 2;

    record Wide(long id, String text) {}

    @TempDir
    private Path work;

    private static KeyedDataSet<Long, Long> left(JobBuilder job) {
        return job.generate(2).keyBy(task -> 7L).mapValues(task -> task + 1);
    }

    private static KeyedDataSet<Long, Wide> right(JobBuilder job) {
        return job.generate(1)
                .flatMap(task -> () -> LongStream.range(0, VALUES)
                        .mapToObj(id -> new Wide(id, PADDING))
                        .iterator())
                .returns(Type.record(Wide.class))
                .keyBy(wide -> 7L);
    }

    private String run(Function<JobBuilder, KeyedDataSet<?, Long>> join) throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        Path directory = Files.createTempDirectory(work, "job");
        new LocalJob(job -> join.apply(job).writeText(), storage, directory)
                .reducers(2)
                .joinLimits(new JoinLimits(0, 2))
                .run();
        return storage.output();
    }

    private static long total(String lines) {
        return lines.lines()
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf('\t') + 1)))
                .sum();
    }

    @Test
    void orderedJoin() throws Exception {
        assertThat(total(run(job -> left(job).join(right(job)).map((n, wide) -> n * wide.id()))))
                .isEqualTo(3 * SUM);
    }

    @Test
    void fullJoin() throws Exception {
        assertThat(total(run(job -> left(job)
                        .fullJoin(right(job))
                        .map((n, wide) -> n.orElseThrow() * wide.orElseThrow().id()))))
                .isEqualTo(3 * SUM);
    }

    @Test
    void joinOfGroupedSides() throws Exception {
        assertThat(total(run(job ->
                        left(job).sum().join(right(job).sortWithinPartitions()).map((n, wide) -> n * wide.id()))))
                .isEqualTo(3 * SUM);
    }

    @Test
    void keysWithSeveralForms() throws Exception {
        assertThat(total(run(job -> left(job)
                        .values()
                        .keyBy(n -> new BigDecimal("1.0"))
                        .join(right(job).values().keyBy(wide -> new BigDecimal("1.00")))
                        .map((n, wide) -> n * wide.id()))))
                .isEqualTo(3 * SUM);
    }

    @Test
    void cogroupCanReadItsListInAnyOrder() throws Exception {
        assertThat(run(job -> left(job).cogroup(right(job)).map((mine, theirs) -> {
                    long misplaced = VALUES - theirs.size();
                    for (int i = VALUES - 1; i >= 0; i -= 7) {
                        misplaced += theirs.get(i).equals(new Wide(i, PADDING)) ? 0 : 1;
                    }
                    return misplaced;
                })))
                .isEqualTo("7\t0\n");
    }
}
