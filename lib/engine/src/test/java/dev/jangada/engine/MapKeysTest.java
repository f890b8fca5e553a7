package dev.jangada.engine;

import static dev.jangada.engine.EngineAndLocalRun.words;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the maps passed to user functions compare keys in the same way as a join. */
class MapKeysTest {
    @TempDir
    private Path work;

    @SuppressWarnings("ArrayRecordComponent")
    record Digest(byte[] bytes) {}

    record Index(Map<Digest, Long> byDigest, Map<List<byte[]>, Long> byList, Map<Double, Long> byNumber) {}

    private static byte[] bytes(String word) {
        return word.getBytes(UTF_8);
    }

    @Test
    void arraysAreFoundByTheirContent() throws Exception {
        new EngineAndLocalRun(work)
                .assertOutput(
                        job -> {
                            var times =
                                    words(job).keyBy(MapKeysTest::bytes).count().broadcastMap();
                            words(job)
                                    .map(word -> word + " " + times.get().getOrDefault(bytes(word), 0L))
                                    .writeText();
                        },
                        "a 2",
                        "a 2",
                        "b 1",
                        "c 1");
    }

    @Test
    void recordsWithArraysAreFoundByTheirContent() throws Exception {
        new EngineAndLocalRun(work)
                .assertOutput(
                        job -> {
                            var times = words(job)
                                    .keyBy(word -> new Digest(bytes(word)))
                                    .count()
                                    .broadcastMap();
                            words(job)
                                    .map(word -> times.get().get(new Digest(bytes(word))) + " "
                                            + times.get().keySet().contains(new Digest(bytes(word))) + " "
                                            + times.get().containsKey(new Digest(bytes("z"))))
                                    .writeText();
                        },
                        "2 true false",
                        "2 true false",
                        "1 true false",
                        "1 true false");
    }

    @Test
    void negativeZeroIsZero() throws Exception {
        new EngineAndLocalRun(work)
                .assertOutput(
                        job -> {
                            var times = words(job).keyBy(word -> -0.0).count().broadcastMap();
                            job.generate(1)
                                    .map(n -> times.get().getOrDefault(-0.0, 0L))
                                    .writeText();
                        },
                        "4");
    }

    @Test
    void twoValuesForEqualArraysFailTheJob() {
        new EngineAndLocalRun(work)
                .assertFails(
                        job -> {
                            var all = words(job).keyBy(MapKeysTest::bytes).broadcastMap();
                            words(job).map(word -> all.get().size()).writeText();
                        },
                        "broadcastMap() has two values for the key 'a'");
    }

    @Test
    @SuppressWarnings("CollectionIncompatibleType")
    void aKeyOfAnotherTypeFailsTheJob() {
        new EngineAndLocalRun(work)
                .assertFails(
                        job -> {
                            var times = words(job).countByValue().broadcastMap();
                            job.read(Text.utf8())
                                    .map(line -> times.get().getOrDefault(line, 0L))
                                    .writeText();
                        },
                        "keys of type STRING",
                        "Utf8");
    }

    /** Java compares arrays by identity, so the first two maps did not find their keys before the shuffle either. */
    @Test
    void mapsInRecordsFindTheSameKeysAfterAShuffle() throws Exception {
        new EngineAndLocalRun(work)
                .assertOutput(
                        job -> job.generate(1)
                                .map(n -> new Index(
                                        Map.of(new Digest(bytes("a")), 1L),
                                        Map.of(List.of(bytes("a")), 2L),
                                        Map.of(-0.0, 3L)))
                                .distinct()
                                .map(index -> index.byDigest().get(new Digest(bytes("a"))) + " "
                                        + index.byList().get(List.of(bytes("a"))) + " "
                                        + index.byNumber().get(-0.0))
                                .writeText(),
                        "null null 3");
    }
}
