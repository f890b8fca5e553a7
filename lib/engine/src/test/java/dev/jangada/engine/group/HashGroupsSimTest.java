package dev.jangada.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.type.Type;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.PartitionBuffers;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Groups random records under small limits, so that buckets are divided, and frequent keys are streamed. */
class HashGroupsSimTest {
    private static final long AMPLE = 64 << 20;

    @TempDir
    private Path work;

    /** A record. Its value is unique, and negative in the second input. */
    private record Row(String key, long value) {}

    private record Group(String key, List<Long> values) {}

    private static List<Row> rows(Random random) {
        int keys = 1 + random.nextInt(1 << random.nextInt(13));
        int hotKeys = 1 + random.nextInt(3);
        double hotShare = random.nextBoolean() ? 0 : random.nextDouble();
        double secondShare = random.nextInt(3) / 2.0 * random.nextDouble();
        List<Row> rows = new ArrayList<>();
        for (int number = random.nextInt(6_000); number > 0; number--) {
            int key = random.nextInt(random.nextDouble() < hotShare ? hotKeys : keys);
            String text = key == 1 ? "" : "k".repeat(key % 40) + key;
            rows.add(new Row(text, random.nextDouble() < secondShare ? -number : number));
        }
        return rows;
    }

    private List<Group> group(List<Row> rows, long limit, long memory, boolean repeatsSecond) throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        TaskEnvironment environment =
                new TaskEnvironment(work, memory, storage, storage.area(), ProgressSink.NONE, CancellationCheck.NEVER);
        CounterTally tally = new CounterTally();
        List<Group> found = new ArrayList<>();
        try (PartitionBuffers first = new PartitionBuffers(KeyPartitioner.byHash(2), memory, work, tally);
                PartitionBuffers second = new PartitionBuffers(KeyPartitioner.byHash(2), memory, work, tally)) {
            for (Row row : rows) {
                byte[] key = row.key().getBytes(StandardCharsets.UTF_8);
                (row.value() < 0 ? second : first).addLong(key, 0, key.length, row.value());
            }
            List<Bucket> buckets = IntStream.range(0, 2)
                    .mapToObj(part -> new Bucket(List.of(first.range(part)), List.of(second.range(part))))
                    .toList();
            try (HashGroups cursor = new HashGroups(buckets, repeatsSecond, environment, tally, limit)) {
                for (GroupCursor groups = new GroupCursor(cursor); groups.nextGroup(); ) {
                    found.add(new Group(
                            new String(groups.key(), 0, groups.keyLength(), StandardCharsets.UTF_8), values(groups)));
                }
            }
        }
        assertThat(work).isEmptyDirectory();
        return found;
    }

    private static List<Long> values(GroupCursor groups) throws Exception {
        List<Long> values = new ArrayList<>();
        for (RecordCursor row = groups.record(); groups.nextValue(); ) {
            long value = Type.LONG.decoder().decode(row.bytes(), row.valueOffset(), row.valueLength());
            if (row.isFromFirst() != value > 0) {
                throw new AssertionError(value + " is taken for a value of the other input");
            }
            values.add(value);
        }
        return values;
    }

    private static Map<String, List<Long>> expected(List<Row> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(row -> row.value() < 0))
                .collect(Collectors.groupingBy(Row::key, Collectors.mapping(Row::value, Collectors.toList())));
    }

    static LongStream seeds() {
        return LongStream.range(0, 30);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachKeyFormsOneGroupInAnOrderThatIgnoresMemory(long seed) throws Exception {
        Random random = new Random(seed);
        List<Row> rows = rows(random);
        long limit = 2_000L << random.nextInt(9);
        List<Group> groups = group(rows, limit, AMPLE, false);
        assertThat(groups.stream().collect(Collectors.toMap(Group::key, Group::values)))
                .isEqualTo(expected(rows));
        assertThat(group(rows, limit, TaskEnvironment.MIN_MEMORY, false)).isEqualTo(groups);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachPartOfALargeFirstInputMeetsAllOfTheSecond(long seed) throws Exception {
        List<Row> rows = rows(new Random(seed));
        Map<String, List<Long>> expected = expected(rows);
        Map<String, List<Long>> firsts = new HashMap<>();
        for (Group group : group(rows, 16_000, AMPLE, true)) {
            List<Long> all = expected.getOrDefault(group.key(), List.of());
            assertThat(withSign(group.values(), -1)).isEqualTo(withSign(all, -1));
            assertThat(withSign(group.values(), 1)).hasSizeLessThan(16_000 / Bucket.INDEX_BYTES);
            firsts.computeIfAbsent(group.key(), absent -> new ArrayList<>()).addAll(withSign(group.values(), 1));
        }
        expected.replaceAll((key, values) -> withSign(values, 1));
        assertThat(firsts).isEqualTo(expected);
    }

    private static List<Long> withSign(List<Long> values, int sign) {
        return values.stream().filter(value -> Long.signum(value) == sign).toList();
    }
}
