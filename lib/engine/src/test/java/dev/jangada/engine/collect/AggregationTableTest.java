package dev.jangada.engine.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.type.Type;
import dev.jangada.planner.aggregate.AggregateColumn;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.transform.Erasure;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AggregationTableTest {
    private final GroupStates sums = Aggregation.ofValues(AggregateColumn.Kind.SUM, Erasure.erase(Type.LONG))
            .newStates();

    private boolean add(AggregationTable table, byte[] key, int length, long value) throws Exception {
        sums.stage(value, table.nextRow());
        return table.add(key, 0, length) || table.flush(sums);
    }

    /** Returns keys that differ only in length, in a trailing zero, or beyond the inline bytes of an entry. */
    private static byte[] key(Random random) {
        byte[] key = new byte[random.nextInt(random.nextInt(3) == 0 ? 48 : 18)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (i < key.length - 3 && random.nextInt(20) > 0 ? 0 : random.nextInt(3) - 1);
        }
        return key;
    }

    private static byte[] key(AggregationTable table, int id) {
        byte[] key = new byte[table.length(id) + Long.BYTES];
        for (int at = 0; at < table.length(id); at += KeyBytes.SORT_BYTES) {
            KeyBytes.putWord(key, at, table.word(id, at));
        }
        return Arrays.copyOf(key, table.length(id));
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1);
    }

    @Test
    void matchesAReferenceMap() throws Exception {
        long seed = 20261217;
        System.out.println("AggregationTableTest seed " + seed);
        Random random = new Random(seed);
        AggregationTable table = new AggregationTable();
        for (int round = 0; round < 40; round++) {
            table.reset(sums, 1, 64 << 20);
            Map<String, Long> expected = new TreeMap<>();
            for (int i = random.nextInt(30_000); i > 0; i--) {
                byte[] key = key(random);
                byte[] within = Arrays.copyOf(key, key.length + random.nextInt(20));
                assertThat(add(table, within, key.length, i)).isTrue();
                expected.merge(text(key), (long) i, Long::sum);
            }
            table.flush(sums);
            table.moveTogether();
            Map<String, Long> found = new TreeMap<>();
            for (int id = 0; id < table.size(); id++) {
                assertThat(found.put(text(key(table, id)), table.value(id))).isNull();
            }
            assertThat(found).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 24, 32, 64})
    void keysAreSortedByTheirBytes(int firstLength) throws Exception {
        Random random = new Random(5);
        AggregationTable table = new AggregationTable();
        table.reset(sums, 1, 1 << 20);
        add(table, new byte[firstLength], firstLength, 1);
        for (int i = 0; i < 500; i++) {
            byte[] key = key(random);
            add(table, key, key.length, 1);
        }
        table.flush(sums);
        table.moveTogether();
        int[] ids = IntStream.range(0, table.size()).toArray();
        new KeySorter().sort(ids, 0, ids.length, table);
        assertThat(IntStream.of(ids).mapToObj(id -> key(table, id)).toList())
                .isSortedAccordingTo(Arrays::compareUnsigned);
    }

    @Test
    void requestsASpillWhenItsBudgetIsExhausted() throws Exception {
        AggregationTable table = new AggregationTable();
        table.reset(sums, 1, 1 << 20);
        byte[] key = new byte[Long.BYTES];
        long added = 0;
        do {
            KeyBytes.putWord(key, 0, added++);
        } while (add(table, key, key.length, 1));
        assertThat(added).isBetween(4_000L, 40_000L);
        table.clear();
        assertThat(add(table, key, key.length, 1)).isTrue();
    }
}
