package dev.jangada.engine.split;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.engine.LocalJob;
import dev.jangada.engine.input.Split;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinedPartsTest {
    private final InMemoryStorage storage = new InMemoryStorage();

    @TempDir
    private Path work;

    /** Returns the number of tasks. */
    private int run(JobDefinition program) throws Exception {
        LocalJob job = new LocalJob(program, storage, work);
        job.run();
        return job.tasks();
    }

    private List<Long> output() {
        return storage.parts().values().stream()
                .flatMap(bytes -> new String(bytes, UTF_8).lines())
                .map(Long::valueOf)
                .toList();
    }

    private static DataSet<Long> splitAndUnite(DataSet<Long> numbers, int divisor) {
        return numbers.filter(n -> n % divisor != 0)
                .map(n -> n + 1)
                .union(numbers.filter(n -> n % divisor == 0).map(n -> n + 1));
    }

    @Test
    void loopThatSplitsAndUnitesKeepsFewTasks() throws Exception {
        run(job -> job.of(List.of(27L, 31L))
                .iterate(8, (numbers, iteration) -> splitAndUnite(numbers, 2))
                .writeText());

        assertThat(output()).containsExactlyInAnyOrder(35L, 39L);
        assertThat(storage.parts()).hasSizeLessThanOrEqualTo(16);
    }

    /** One branch gets nearly all records, so equal numbers of parts would put them into ever fewer tasks. */
    @Test
    void repeatedUnionKeepsTheWidthOfItsInputAndEvenParts() throws Exception {
        run(job -> {
            DataSet<Long> numbers = job.generate(20)
                    .flatMap(task -> LongStream.range(task * 100L, task * 100L + 100)
                            .boxed()
                            .toList());
            for (int i = 0; i < 5; i++) {
                numbers = splitAndUnite(numbers, 50);
            }
            numbers.writeText();
        });

        assertThat(output().stream().sorted())
                .isEqualTo(LongStream.range(5, 2005).boxed().toList());
        assertThat(storage.parts()).hasSizeBetween(10, 45);
        assertThat(storage.parts().values())
                .allSatisfy(
                        bytes -> assertThat(new String(bytes, UTF_8).lines()).hasSizeLessThan(400));
    }

    @Test
    void recordsOfJoinedPartsKeepTheirLocations() throws Exception {
        run(job -> splitAndUnite(splitAndUnite(job.generate(40), 2), 3)
                .flatMap(Type.LONG, (n, out) -> out.emit(n - out.context().offset()))
                .writeText());

        assertThat(output()).hasSize(40).containsOnly(2L);
    }

    @Test
    void emptyPartsGetNoTaskBeforeAShuffle() throws Exception {
        int tasks = run(job -> job.generate(300)
                .filter(n -> n == 7 || n == 8 || n == 290)
                .iterate(1, (numbers, iteration) -> numbers.distinct())
                .writeText());

        assertThat(output()).containsExactlyInAnyOrder(7L, 8L, 290L);
        assertThat(tasks).isBetween(300, 312);
    }

    @Test
    void emptyPartsGetNoTaskInALoopWithoutAShuffle() throws Exception {
        int tasks = run(job -> job.generate(100)
                .filter(n -> n == 7 || n == 90)
                .iterate(5, (numbers, iteration) -> numbers.map(n -> n + 1))
                .writeText());

        assertThat(output()).containsExactly(12L, 95L);
        assertThat(tasks).isBetween(100, 120);
    }

    @Test
    void loopKeepsTheEmptyPartitionsThatItsMergeJoinReliesOn() throws Exception {
        new LocalJob(
                        job -> {
                            var counts = job.of(List.of(7L, 90L, 90L)).countByValue();
                            counts.iterate(2, (sums, iteration) -> sums.mapValues(sum -> sum * 10))
                                    .join(counts)
                                    .map(Long::sum)
                                    .values()
                                    .writeText();
                        },
                        storage,
                        work)
                .reducers(40)
                .run();

        assertThat(output()).containsExactlyInAnyOrder(101L, 202L);
    }

    @Test
    void planAboveTheLimitIsRefusedBeforeAnyTaskRuns() {
        assertThatThrownBy(() -> run(job -> job.generate(1_000_000)
                        .union(job.generate(1))
                        .map(n -> n / (n * 0))
                        .writeText()))
                .hasMessageContaining("a step may have at most 1000000 tasks");
    }

    @Test
    void splitOfOnePartKeepsItsEncodingAndOthersKeepTheirParts() {
        assertThat(Split.ofParts(5, 1, 2).encode()).containsExactly(1, 5, 2, 0);
        assertThat(Split.decode(Split.ofParts(5, 200, 2).encode())).isEqualTo(Split.ofParts(5, 200, 2));
    }
}
