package dev.jangada.data;

import static dev.jangada.data.TestWriter.all;
import static dev.jangada.data.TestWriter.texts;
import static dev.jangada.data.TestWriter.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.text.Utf8;
import dev.jangada.data.Transaction.Mode;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalWarehouseTest extends WarehouseContract {
    @TempDir
    private Path directory;

    @Override
    protected String freshPlace() {
        return directory.resolve(UUID.randomUUID().toString()).toString();
    }

    private Warehouse home() {
        return Warehouse.at(directory.resolve("home").toString());
    }

    private static Map<String, String> many(int count) {
        return IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(i -> "key" + i, i -> String.valueOf(i).repeat(100)));
    }

    private List<Path> files(String below, String name) throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve(below))) {
            return all.filter(file -> file.getFileName().toString().contains(name))
                    .sorted()
                    .toList();
        }
    }

    private static void flip(Path file, long at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) at] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void runsOfAnyNumbersOfPartsReadAsOneMap() throws IOException {
        Random random = new Random(1);
        Map<String, String> model = new TreeMap<>();
        for (int round = 0; round < 25; round++) {
            Map<String, String> some = new HashMap<>();
            for (int i = random.nextInt(60); i > 0; i--) {
                some.put(
                        Integer.toBinaryString(1 + random.nextInt(200)).substring(1),
                        (round + ",").repeat(random.nextInt(5_000)));
            }
            write(home(), Mode.APPEND, 1 + random.nextInt(7), some).publish(home());
            model.putAll(some);

            assertThat(all(home())).isEqualTo(model);
            assertThat(home().versions("x").latest().runs())
                    .hasSizeLessThanOrEqualTo(Maintenance.MAX_RUNS_WITHOUT_MERGE);
        }
        for (int i = 1; i < 256; i++) {
            String key = Integer.toBinaryString(i).substring(1);
            assertThat(texts(home()).get(key)).isEqualTo(Optional.ofNullable(model.get(key)));
        }
    }

    @Test
    void oneKeyCostsTheEndOfAPartAndOneBlock() throws IOException {
        texts(home()).putAll(many(10_000));
        Snapshot snapshot = home().versions("x").snapshot();

        assertThat(snapshot.get(Utf8.of("key77"))).contains(Utf8.of("77".repeat(100)));
        assertThat(snapshot.fetchedBytes())
                .isLessThan(170_000)
                .isLessThan(snapshot.version().bytes() / 20);
    }

    @Test
    void indexThatIsLongerThanTheFirstReadIsFound() throws IOException {
        Map<String, String> objects =
                IntStream.range(0, 9).boxed().collect(Collectors.toMap(i -> "k".repeat(70_000) + i, String::valueOf));
        texts(home()).putAll(objects);

        assertThat(texts(home()).get("k".repeat(70_000) + 4)).contains("4");
    }

    @Test
    void anyFlippedBitIsRefusedOrHarmless() throws IOException {
        Map<String, String> objects = Map.of("a", "1", "b", "2");
        texts(home()).putAll(objects);
        for (Path file : List.of(
                files("home", "part-r").get(0), files("home", "0001.json").get(0))) {
            for (int at = 0; at < Files.size(file); at++) {
                flip(file, at);
                try {
                    assertThat(all(home())).isEqualTo(objects);
                    assertThat(home().versions("x").snapshot().verify()).hasSize(1);
                } catch (StorageException e) {
                    assertThat(e).hasMessageContaining(file + " is damaged");
                }
                flip(file, at);
            }
        }
    }

    @Test
    void intactPartOfAnotherDataSetIsRefused() throws IOException {
        texts(home()).putAll(Map.of("a", "1"));
        home().data("y", String.class, String.class).putAll(Map.of("b", "2"));
        Files.write(
                files("home/x", "part-r").get(0),
                Files.readAllBytes(files("home/y", "part-r").get(0)));

        assertThatThrownBy(() -> texts(home()).get("a")).hasMessageContaining("is damaged");
    }

    @Test
    void dataSetThatWasDeletedByHandAndMadeAgainIsNotTakenForTheOldOne() throws IOException {
        texts(home()).putAll(Map.of("a", "1"));
        long planned = home().versions("x").latest().id();
        Files.move(directory.resolve("home/x"), directory.resolve("trash"));
        texts(home()).putAll(Map.of("a", "2"));

        assertThatThrownBy(() -> home().versions("x").snapshot(planned, PartCache.NONE))
                .hasMessageContaining("is no longer in");
    }

    @Test
    void lostVersionDoesNotBringBackTheOneBefore() throws IOException {
        texts(home()).putAll(Map.of("a", "1"));
        texts(home()).putAll(Map.of("a", "2"));
        Files.delete(files("home", "0002.json").get(0));

        assertThatThrownBy(() -> texts(home()).get("a"))
                .hasMessageContaining("the latest version of the data set, is missing");
    }

    private long fetched(PartCache cache, Map<String, String> expected) throws IOException {
        Snapshot snapshot =
                home().versions("x").snapshot(home().versions("x").latest().id(), cache);
        assertThat(all(snapshot)).isEqualTo(expected);
        return snapshot.fetchedBytes();
    }

    @Test
    void cacheIsNeverStaleAndAFlippedBitInItCostsTimeOnly() throws IOException {
        PartCache cache = new PartCache(directory.resolve("cache"), 100 << 20);
        Map<String, String> objects = many(2_000);
        texts(home()).putAll(objects);
        long bytes = fetched(cache, objects);

        for (long at : new long[] {bytes / 2, bytes - 1}) {
            assertThat(fetched(cache, objects)).isZero();
            flip(files("cache", "part-r").get(0), at);
            assertThat(fetched(cache, objects)).isPositive();
            assertThat(fetched(cache, objects)).isEqualTo(bytes);
        }
        write(home(), Mode.REPLACE, 1, many(5)).publish(home());
        assertThat(fetched(cache, many(5))).isPositive();
    }

    @Test
    void cacheKeepsItsBoundAndMayBeBroken() throws IOException {
        write(home(), Mode.CREATE, 9, many(100)).publish(home());

        fetched(new PartCache(directory.resolve("cache"), 3 << 20), many(100));
        assertThat(files("cache", "part-r")).hasSize(3);
        assertThat(fetched(new PartCache(Files.createFile(directory.resolve("file")), 3 << 20), many(100)))
                .isPositive();
    }

    @Test
    void otherTypesAreRefused() throws IOException {
        texts(home()).putAll(Map.of("a", "12345678"));
        NamedDataSet<String, Long> numbers = home().data("x", String.class, Long.class);

        assertThatThrownBy(() -> numbers.get("a"))
                .hasMessageContaining("values of text, not keys of text and values of long");
        assertThatThrownBy(() -> numbers.putAll(Map.of("b", 1L))).hasMessageContaining("can't be added");
    }

    @Test
    void onlyDataSetsAreListed() throws IOException {
        texts(home()).putAll(Map.of());
        Files.createFile(directory.resolve("home/notes.txt"));
        Files.createDirectory(directory.resolve("home/photos"));

        assertThat(home().list()).containsOnlyKeys("x");
    }

    /** The format must not change, because data sets outlive releases. */
    @Test
    void tableFormatAndKeyPartitioningAreStable() throws IOException {
        texts(home()).putAll(Map.of("k", "v"));

        assertThat(HexFormat.of()
                                .formatHex(Files.readAllBytes(
                                        files("home", "part-r").get(0)))
                        + Stream.of("", "a", "a key of more than sixteen bytes")
                                .map(key -> HashPartition.of(Utf8.of(key), 1000).index())
                                .toList())
                .isEqualTo("4a4744544142000100000001000000016b76ff6103fa0000000a50c9b31f0000000000000010[0, 720, 355]");
    }

    @Test
    @LongForm
    void thousandPartsAreKnownFromOneRead() throws IOException {
        write(home(), Mode.CREATE, 1_000, many(2_000)).publish(home());
        SteppedStorage storage = new SteppedStorage(-1, () -> {});

        assertThat(storage.home(home().location()).versions("x").snapshot().partitions())
                .hasSize(1_000);
        assertThat(storage.calls()).containsExactly("names", "read", "read");
    }

    @Test
    @LongForm
    void warehouseHoldsTenThousandDataSets() throws IOException {
        ParallelRequests.each(IntStream.range(0, 10_000).boxed().toList(), ParallelRequests.DEFAULT_PARALLELISM, i -> {
            home().data("set" + i, Integer.class, Integer.class).putAll(Map.of(i, i));
            return i;
        });

        assertThat(home().list()).hasSize(10_000);
        assertThat(home().data("set9999", Integer.class, Integer.class).get(9999))
                .contains(9999);
    }

    @Test
    void linkDoesNotLeadInsideAnotherUsersOutput() throws IOException {
        Path output = directory.resolve("out");
        publish(output.toString(), ANA);
        Path link = Files.createSymbolicLink(directory.resolve("link"), output);

        for (Path inside :
                List.of(link.resolve("a"), directory.resolve("none/../out/a"), output.resolve("_SUCCESS/a/b"))) {
            assertThatThrownBy(() -> OutputNesting.check(inside.toString(), BOB, Storages.byPath()))
                    .hasMessageContaining("belongs to ana@blue");
        }
        // An output that is named like a manifest does not lock others out of its directory.
        publish(directory.resolve("_manifest").toString(), BOB);
        OutputNesting.check(directory.resolve("other").toString(), ANA, Storages.byPath());
    }
}
