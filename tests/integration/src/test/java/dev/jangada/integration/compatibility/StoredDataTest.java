package dev.jangada.integration.compatibility;

import static dev.jangada.integration.compatibility.StoredSamples.EARLIER;
import static dev.jangada.integration.compatibility.StoredSamples.FORMAT_1;
import static dev.jangada.integration.compatibility.StoredSamples.key;
import static dev.jangada.integration.compatibility.StoredSamples.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.data.Maintenance;
import dev.jangada.data.NamedDataSet;
import dev.jangada.data.VersionLog;
import dev.jangada.data.Warehouse;
import dev.jangada.integration.compatibility.StoredSamples.Boxed;
import dev.jangada.integration.compatibility.StoredSamples.Inner;
import dev.jangada.integration.compatibility.StoredSamples.Key;
import dev.jangada.integration.compatibility.StoredSamples.Point;
import dev.jangada.integration.compatibility.StoredSamples.Value;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads, verifies, appends to and replaces the outputs and data sets that earlier builds wrote. */
class StoredDataTest {
    private final Storage storage = Storages.byPath();

    @TempDir
    private Path directory;

    private Warehouse warehouse(String commit) throws IOException {
        return Warehouse.at(
                StoredSamples.unpack(commit, directory).resolve("warehouse").toString());
    }

    /** Checks a scan, and a lookup of every key. */
    private static <K, V> void assertHolds(NamedDataSet<K, V> dataSet, Map<K, V> expected) throws StorageException {
        Map<K, V> scanned = new HashMap<>();
        dataSet.forEach((key, value) -> assertThat(scanned.put(key, value)).isNull());
        assertThat(scanned).isEqualTo(expected);
        for (Map.Entry<K, V> object : expected.entrySet()) {
            assertThat(dataSet.get(object.getKey())).contains(object.getValue());
        }
    }

    /** Checks a data set as it is, after an append, and after the merge of the old runs with the new one. */
    private static <K, V> void assertLivesOn(
            VersionLog log, NamedDataSet<K, V> dataSet, Map<K, V> stored, Map<K, V> added) throws StorageException {
        assertThat(log.snapshot().verify()).isEmpty();
        assertHolds(dataSet, stored);
        Map<K, V> all = new HashMap<>(stored);
        all.putAll(added);
        dataSet.putAll(added);
        assertHolds(dataSet, all);
        new Maintenance(log).compact(Duration.ZERO);
        assertHolds(dataSet, all);
        assertThat(log.latest().runs()).hasSize(1);
        assertThat(latestFile(log)).content().startsWith("{\"format\":1,");
    }

    private static Path latestFile(VersionLog log) throws StorageException {
        return Path.of(
                log.directory(),
                String.format(Locale.ROOT, "versions/%010d.json", log.latest().number()));
    }

    @ParameterizedTest
    @ValueSource(strings = {EARLIER, FORMAT_1})
    void dataSetsOfScalarsLiveOn(String commit) throws IOException {
        Warehouse warehouse = warehouse(commit);
        assertThat(warehouse.list().keySet()).containsExactly("boxed", "counts", "files", "points", "records");
        assertThat(warehouse
                        .data("files", String.class, byte[].class)
                        .get("words")
                        .orElseThrow())
                .asString()
                .isEqualTo("a b b\n");
        assertLivesOn(
                warehouse.versions("counts"),
                warehouse.data("counts", String.class, Long.class),
                Map.of("a", 1L, "b", 1L, "c", 1L),
                Map.of("a", 7L, "d", 8L));
    }

    @ParameterizedTest
    @ValueSource(strings = {EARLIER, FORMAT_1})
    @SuppressWarnings("NullAway") // A component without an annotation can be null.
    void recordsOfEverySchemaLiveOn(String commit) throws IOException {
        Warehouse warehouse = warehouse(commit);
        NamedDataSet<Key, Value> records = warehouse.data("records", Key.class, Value.class);
        Key withNull = new Key("k1", 1, Arrays.asList("p", null));
        assertThat(records.get(withNull)).isEmpty();
        assertThat(records.get(new Key(null, 1, List.of("p", "1")))).isEmpty();
        assertLivesOn(
                warehouse.versions("records"),
                records,
                StoredSamples.records(),
                Map.of(key(3), value(3, "third"), key(77), value(77, "third"), withNull, value(1, "null")));
    }

    @ParameterizedTest
    @ValueSource(strings = {EARLIER, FORMAT_1})
    void keysOfPrimitivesKeepTheirPartitions(String commit) throws IOException {
        Warehouse warehouse = warehouse(commit);
        Map<Point, Inner> stored = new HashMap<>();
        for (int n = 0; n < 40; n++) {
            stored.put(new Point(n, -n), new Inner("first", n));
        }
        assertThat(warehouse.versions("points").snapshot().partitions()).hasSize(3);
        assertLivesOn(
                warehouse.versions("points"),
                warehouse.data("points", Point.class, Inner.class),
                stored,
                Map.of(new Point(1, -1), new Inner("new", 0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {EARLIER, FORMAT_1})
    @SuppressWarnings("NullAway") // A component without an annotation can be null.
    void boxedComponentsLoadIntoTheClassThatSavedThem(String commit) throws IOException {
        Warehouse warehouse = warehouse(commit);
        Map<Boxed, Boxed> stored = new HashMap<>();
        for (int n = 0; n < 40; n++) {
            stored.put(new Boxed((long) n, 1), new Boxed(2L * n, n));
        }
        assertThatThrownBy(
                        () -> warehouse.data("boxed", Point.class, Boxed.class).get(new Point(1, 1)))
                .hasMessageContaining("load it with the classes that it was saved with");
        assertLivesOn(
                warehouse.versions("boxed"),
                warehouse.data("boxed", Boxed.class, Boxed.class),
                stored,
                Map.of(new Boxed(1L, 1), new Boxed(null, 5)));
    }

    @Test
    void versionHasFormat2UntilItsEarlierRunsAreMerged() throws IOException {
        Warehouse warehouse = warehouse(EARLIER);
        warehouse.data("records", Key.class, Value.class).putAll(Map.of(key(1), value(1, "third")));
        assertThat(latestFile(warehouse.versions("records"))).content().startsWith("{\"format\":2,");

        VersionLog oneRun = warehouse.versions("points");
        new Maintenance(oneRun).compact(Duration.ZERO);
        assertThat(oneRun.latest().earlierRuns()).isEmpty();
        assertThat(warehouse.data("points", Point.class, Inner.class).get(new Point(2, -2)))
                .contains(new Inner("first", 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {EARLIER, FORMAT_1})
    void removedDataSetStaysRemovedAndTakesOtherTypes(String commit) throws IOException {
        Warehouse warehouse = warehouse(commit);
        warehouse.data("records", Key.class, Value.class).remove();
        for (String name : List.of("removed", "records")) {
            NamedDataSet<Long, Inner> dataSet = warehouse.data(name, Long.class, Inner.class);
            assertThat(dataSet.exists()).isFalse();
            dataSet.putAll(Map.of(1L, new Inner("new", 1)));
            assertHolds(dataSet, Map.of(1L, new Inner("new", 1)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        EARLIER + ",text,2,1",
        EARLIER + ",csv,40,1",
        EARLIER + ",parquet,40,2",
        FORMAT_1 + ",text,2,1",
        FORMAT_1 + ",csv,40,1",
        FORMAT_1 + ",parquet,40,2"
    })
    void outputIsVerifiedListedAndReplaced(String commit, String name, long records, int parts) throws IOException {
        String output = StoredSamples.unpack(commit, directory)
                .resolve("outputs/" + name)
                .toString();
        assertThat(new Tables(storage).verify(output).damages()).isEmpty();
        assertThat(new Tables(storage).verify(output).records()).isEqualTo(records);
        assertThat(storage.list(output)).hasSize(parts);

        replace(output);
        assertThat(new Tables(storage).verify(output).damages()).isEmpty();
        assertThat(new Tables(storage).verify(output).records()).isZero();
    }

    private void replace(String output) throws IOException {
        JobIdentity job = new JobIdentity("cluster", "incarnation", "job-1");
        OutputArea area = storage.output(output, job);
        area.prepare(true);
        try (PartWriter part = area.createPart("part-r-00000", 0)) {
            area.publish(new Manifest(job, "empty", List.of(part.commit(0))));
        }
    }

    @Test
    void missingPartOfAnEarlierOutputIsNoticed() throws IOException {
        Path output = StoredSamples.unpack(EARLIER, directory).resolve("outputs/text");
        Files.move(output.resolve("part-r-00000"), output.resolve("part-r-00001"));
        assertThatThrownBy(() -> storage.list(output.toString())).hasMessageContaining("lacks");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "format" : 1,  | "format" : 9,
            "owner" : "",  | "owner" : "", "schedule" : [ 1 ],
            "owner" : "",  | ''
            """)
    void outputOfAnotherVersionIsRefusedAsSuch(String from, String to) throws IOException {
        Path output = StoredSamples.unpack(FORMAT_1, directory).resolve("outputs/text");
        Path manifest = output.resolve(OutputArea.MANIFEST);
        Files.writeString(manifest, Files.readString(manifest).replace(from, to));
        assertOfAnotherVersion(() -> new Tables(storage).verify(output.toString()));
        assertOfAnotherVersion(() -> storage.list(output.toString()));
        assertOfAnotherVersion(() -> replace(output.toString()));
    }

    @Test
    void dataSetOfAnotherVersionIsRefusedAsSuch() throws IOException {
        Warehouse warehouse = warehouse(FORMAT_1);
        Path file = latestFile(warehouse.versions("counts"));
        Files.writeString(file, Files.readString(file).replace("{\"format\":1", "{\"format\":9"));
        NamedDataSet<String, Long> counts = warehouse.data("counts", String.class, Long.class);
        assertOfAnotherVersion(() -> counts.get("a"));
        assertOfAnotherVersion(() -> counts.putAll(Map.of("a", 1L)));
        assertOfAnotherVersion(counts::remove);
    }

    static void assertOfAnotherVersion(ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining("written by another version of Jangada")
                .hasMessageNotContainingAny("damaged", "delete", "replace this master");
    }
}
