package dev.jangada.engine.collect;

import static dev.jangada.api.type.Type.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.FixedLength;
import dev.jangada.api.Text;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks spills and multi-pass merges of difficult keys against a plain stable sort. */
@Slow
class SpilledSortSimTest {
    private static final int SEEDS = Tier.isLongForm() ? 60 : 30;
    private static final int MAX_PAIRS = 3000;
    private static final int GIANT = 300_000;
    private static final byte[] ALPHABET = {0, 1, 'a', (byte) 0xfe, (byte) 0xff};
    /** Key lengths around the 7-byte and 8-byte words of the sort and the merge, and around twice those. */
    private static final int[] EDGES = {0, 6, 7, 8, 9, 13, 14, 15, 16, 17};

    private static final PhysicalStep PLAN = PhysicalStep.of(
            job -> job.read(Text.utf8())
                    .flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line, line))
                    .sortByKey()
                    .values()
                    .write(FixedLength.output()),
            Arguments.none());

    @TempDir
    private Path work;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Pair(byte[] key, int order) {}

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    /** Returns a key from one of several families. The keys of a family share a prefix. */
    private static byte[] key(Random random, int kinds) {
        int kind = random.nextInt(kinds);
        if (kind == 1 && random.nextInt(MAX_PAIRS) == 0) {
            return new byte[GIANT + random.nextInt(3)];
        }
        int common = EDGES[(kind * 3 + 1) % EDGES.length];
        byte[] key = new byte[common + random.nextInt(4)];
        Arrays.fill(key, 0, common, ALPHABET[kind % ALPHABET.length]);
        for (int at = common; at < key.length; at++) {
            key[at] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        return key;
    }

    private static KeyRanges ranges(Random random, List<Pair> pairs) {
        List<byte[]> bounds = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0 && !pairs.isEmpty(); i--) {
            bounds.add(pairs.get(random.nextInt(pairs.size())).key());
        }
        bounds.sort(Arrays::compareUnsigned);
        return KeyRanges.between(bounds);
    }

    private RunFile sorted(List<Pair> pairs, KeyRanges ranges, long budget) throws Exception {
        CounterTally tally = new CounterTally();
        Combiner combiner = Combiners.of(PLAN.shuffle().orElseThrow(), tally, CancellationCheck.NEVER);
        KeyPartitioner partitioner = KeyPartitioner.of(PLAN.shuffleSpec().orElseThrow(), ranges.partitions(), ranges);
        Spills spills = new Spills(work, ranges.partitions(), combiner, tally);
        byte[] value = new byte[Long.BYTES];
        try (SortingCollector collector = new SortingCollector(partitioner, budget, combiner, spills)) {
            for (Pair pair : pairs) {
                KeyBytes.putWord(value, 0, pair.order());
                collector.add(pair.key(), 0, pair.key().length, value, 0, value.length);
            }
            return collector.finish(work.resolve("sorted.run"));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPairComesInOrder(int seed) throws Exception {
        System.out.println("SpilledSortSimTest seed " + seed);
        Random random = new Random(seed);
        int kinds = 1 + random.nextInt(10);
        List<Pair> pairs = new ArrayList<>();
        for (int i = random.nextInt(MAX_PAIRS); i > 0; i--) {
            pairs.add(new Pair(key(random, kinds), pairs.size()));
        }
        KeyRanges ranges = ranges(random, pairs);
        // The budget ranges from one pair for each spill to a single buffer for all pairs.
        RunFile run = sorted(pairs, ranges, 1L << random.nextInt(24));

        pairs.sort(Comparator.comparing(Pair::key, Arrays::compareUnsigned));
        int at = 0;
        for (int partition = 0; partition < run.extents().size(); partition++) {
            try (SegmentReader reader = SegmentReader.ofPartition(run, partition)) {
                while (reader.advance()) {
                    Pair expected = pairs.get(at++);
                    assertThat(KeyBytes.word(reader.bytes(), reader.valueOffset(), reader.valueLength()))
                            .as("the pair at %d", at - 1)
                            .isEqualTo(expected.order());
                    assertThat(ranges.partition(expected.key(), 0, expected.key().length))
                            .isEqualTo(partition);
                }
            }
        }
        assertThat(at).isEqualTo(pairs.size());
        assertThat(work).isDirectoryNotContaining("glob:**spill*");
    }
}
