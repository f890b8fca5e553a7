package dev.jangada.engine.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.planner.aggregate.AggregateColumn;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.aggregate.OneGroup;
import dev.jangada.planner.transform.Erasure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AggregationTableTest {
    private final Aggregation aggregation = Aggregation.ofValues(AggregateColumn.Kind.SUM, Erasure.erase(Type.LONG));
    private final GroupStates sums = aggregation.newStates();

    @TempDir
    private Path work;

    private boolean add(AggregationTable table, byte[] key, int length, long value) throws Exception {
        sums.stage(value, table.nextRow());
        table.add(key, 0, length);
        return table.nextRow() < GroupStates.BATCH || table.flush();
    }

    /** Returns keys that differ only in length, in a trailing zero, or beyond the inline bytes of an entry. */
    private static byte[] key(Random random) {
        byte[] key = new byte[random.nextInt(random.nextInt(3) == 0 ? 48 : 18)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (i < key.length - 3 && random.nextInt(20) > 0 ? 0 : random.nextInt(3) - 1);
        }
        return key;
    }

    /** Empties a table, and returns its sums in order. */
    private Map<String, Long> drain(AggregationTable table) throws Exception {
        Map<String, Long> found = new LinkedHashMap<>();
        OneGroup group = aggregation.newGroup();
        try (PartitionBuffers out =
                new PartitionBuffers(KeyPartitioner.byHash(1), 64 << 20, work, new CounterTally())) {
            table.flush();
            table.drainTo(out);
            for (RecordCursor in = out.range(0).open(); in.advance(); ) {
                String key = new String(in.bytes(), in.keyOffset(), in.keyLength(), StandardCharsets.ISO_8859_1);
                group.clear();
                group.merge(in.bytes(), in.valueOffset(), in.valueLength());
                assertThat(found.put(key, (Long) group.finish(key))).isNull();
            }
        }
        return found;
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1);
    }

    @Test
    void matchesAReferenceMapInTheOrderOfFirstRows() throws Exception {
        long seed = 20261217;
        System.out.println("AggregationTableTest seed " + seed);
        Random random = new Random(seed);
        for (int round = 0; round < 20; round++) {
            AggregationTable table = new AggregationTable(sums);
            for (int fill = 0; fill < 2; fill++) {
                Map<String, Long> expected = new LinkedHashMap<>();
                for (int i = random.nextInt(30_000); i > 0; i--) {
                    byte[] key = key(random);
                    byte[] within = Arrays.copyOf(key, key.length + random.nextInt(20));
                    assertThat(add(table, within, key.length, i)).isTrue();
                    expected.merge(text(key), (long) i, Long::sum);
                }
                assertThat(List.copyOf(drain(table).entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
            }
        }
    }

    @Test
    void isFullAtAFixedSize() throws Exception {
        AggregationTable table = new AggregationTable(sums);
        byte[] key = new byte[Long.BYTES];
        long added = 0;
        do {
            KeyBytes.putWord(key, 0, added++);
        } while (add(table, key, key.length, 1));
        assertThat(added).isEqualTo(392_960);
        assertThat(drain(table).size()).isEqualTo(added);
        assertThat(add(table, key, key.length, 1)).isTrue();
    }
}
