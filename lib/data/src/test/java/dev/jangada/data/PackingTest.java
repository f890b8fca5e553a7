package dev.jangada.data;

import static dev.jangada.data.TestWriter.all;
import static dev.jangada.data.TestWriter.texts;
import static dev.jangada.data.TestWriter.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.data.Transaction.Mode;
import dev.jangada.storage.StorageException;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class PackingTest {
    /** The number of the version whose writer packs the first range. */
    private static final int FIRST_PACKER = Pack.SIZE + Packing.UNPACKED_VERSIONS - 1;

    private static final Map<String, String> NEW = Map.of("new", "1");

    @TempDir
    private Path directory;

    /** The objects of each version that a put has left, by its id. */
    private final Map<Long, Map<String, String>> expected = new LinkedHashMap<>();

    private final Map<String, String> objects = new TreeMap<>();

    /** The requests that pack the first range. */
    private List<String> calls = List.of();

    private Warehouse home() {
        return Warehouse.at(directory.resolve("home").toString());
    }

    private void putUntil(Warehouse warehouse, long number) throws IOException {
        VersionLog log = warehouse.versions("x");
        for (long at = log.latest().number(); at < number; at = log.latest().number()) {
            objects.put("key" + at, "value" + at);
            texts(warehouse).putAll(Map.of("key" + at, "value" + at));
            expected.put(log.latest().id(), Map.copyOf(objects));
        }
    }

    private void assertVersionsAreWhole(Warehouse warehouse) throws IOException {
        for (var version : expected.entrySet()) {
            assertThat(all(warehouse.versions("x").snapshot(version.getKey(), PartCache.NONE)))
                    .isEqualTo(version.getValue());
        }
    }

    private static List<Path> files(Warehouse warehouse) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(warehouse.location()))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private Warehouse copyOfHome(String name) throws IOException {
        Path home = directory.resolve("home");
        try (Stream<Path> all = Files.walk(home)) {
            for (Path file : all.toList()) {
                Files.copy(file, directory.resolve(name).resolve(home.relativize(file)));
            }
        }
        return Warehouse.at(directory.resolve(name).toString());
    }

    @Test
    void filesGrowByTwoForEachPackWhileEveryVersionStaysReadable() throws IOException {
        putUntil(home(), 2 * Pack.SIZE);
        int before = files(home()).size();
        putUntil(home(), 5 * Pack.SIZE);

        assertThat(files(home())).hasSizeLessThanOrEqualTo(before + 3 * 2 + 8);
        assertThat(home().versions("x").numbers()).hasSizeLessThan(Pack.SIZE + Packing.UNPACKED_VERSIONS);
        assertVersionsAreWhole(home());
    }

    @Test
    void packerThatIsKilledAtAnyStepLosesNothingAndIsFinishedByTheNext() throws IOException {
        putUntil(home(), FIRST_PACKER - 1);
        commitWithoutMaintenance();
        int finished = -1;
        SteppedStorage storage;
        int step = 0;
        do {
            Warehouse warehouse = copyOfHome("copy" + step);
            storage = new SteppedStorage(step, () -> {
                throw new SteppedStorage.Killed();
            });
            try {
                new Packing(storage.home(warehouse.location()).versions("x")).run();
            } catch (SteppedStorage.Killed e) {
                assertVersionsAreWhole(warehouse);
            }
            new Packing(warehouse.versions("x")).run();
            assertVersionsAreWhole(warehouse);
            finished = finished < 0 ? files(warehouse).size() : finished;
            assertThat(files(warehouse)).hasSize(finished);
            // A kill before a read leaves the same files as one before the next change.
            step = nextChange(step);
        } while (storage.hasHappened());
        assertThat(finished).isLessThan(files(home()).size() / 2);
    }

    /** Returns the next step that creates a file, or every seventh that deletes one. */
    private int nextChange(int step) throws IOException {
        if (calls.isEmpty()) {
            SteppedStorage storage = new SteppedStorage(-1, () -> {});
            new Packing(storage.home(copyOfHome("trial").location()).versions("x")).run();
            calls = storage.calls();
        }
        int next = step + 1;
        while (next < calls.size()
                && !calls.get(next).equals("create")
                && !calls.get(next - 1).equals("create")
                && !(calls.get(next).equals("delete") && next % 7 == 0)) {
            next++;
        }
        return next;
    }

    private void commitWithoutMaintenance() throws StorageException {
        VersionLog log = home().versions("x");
        log.commit("idle", log.latest().number(), Version.Operation.ABANDON, Version::content);
    }

    @Test
    void writerThatIsPausedWhileItsNumberIsPackedCommitsOnce() throws IOException {
        putUntil(home(), 3);
        TestWriter writer = write(home(), Mode.APPEND, 1, NEW);
        SteppedStorage trial = new SteppedStorage(-1, () -> {});
        writer.publish(trial.home(copyOfHome("trial").location()));

        SteppedStorage paused = new SteppedStorage(trial.calls().indexOf("create"), () -> putUntil(home(), 50));
        writer.publish(paused.home(home().location()));

        assertThat(all(home())).containsAllEntriesOf(NEW).containsAllEntriesOf(objects);
        assertVersionsAreWhole(home());
    }

    @Test
    void fileOfAPackedNumberIsNotTakenForItsVersion() throws IOException {
        putUntil(home(), FIRST_PACKER + 1);
        Version impostor = home().versions("x").latest();
        Files.write(directory.resolve("home/x/versions/0000000002.json"), VersionFile.encode(impostor));

        assertVersionsAreWhole(home());
    }

    @Test
    void jobWhoseRunWasPackedStillKnowsThatItIsSaved() throws IOException {
        TestWriter saved = write(home(), Mode.APPEND, 1, NEW);
        TestWriter aborted = write(home(), Mode.APPEND, 1, Map.of("never", "1"));
        saved.publish(home());
        putUntil(home(), FIRST_PACKER + 1);
        VersionLog log = home().versions("x");
        long number = log.latest().number();
        assertThat(log.isPublished(saved.manifest().owner().tag())).isFalse();

        saved.publish(home());
        assertThat(saved.abort(home())).isTrue();
        assertThat(aborted.abort(home())).isFalse();
        assertThat(aborted.tryPublish(home())).isFalse();
        assertThat(log.replacerOf(saved.manifest().owner().tag())).isEmpty();
        assertThat(log.latest().number()).isEqualTo(number);
    }

    @Test
    void largeRunKeepsItsFilesUntilItsPackExpires() throws IOException {
        TestWriter large = write(home(), Mode.CREATE, 1, Map.of("large", "x".repeat(40_000)));
        large.publish(home());
        Snapshot first = home().versions("x").snapshot();
        write(home(), Mode.REPLACE, 1, NEW).publish(home());
        putUntil(home(), FIRST_PACKER + 1);
        new Maintenance(home().versions("x")).compact(Maintenance.GRACE);
        assertThat(all(first)).containsOnlyKeys("large");
        assertThat(large.abort(home())).isTrue();

        texts(WarehouseContract.later(home(), 2)).putAll(NEW);

        assertThatThrownBy(() -> all(first)).hasMessageContaining("Version 1 of the data set 'x' is no longer in");
        assertThat(directory.resolve("home/x/history")).isEmptyDirectory();
        assertThat(all(home())).containsAllEntriesOf(objects);
    }

    @Test
    void compactionWithoutGraceAndRemovalDeleteTheCopies() throws IOException {
        putUntil(home(), FIRST_PACKER + 1);
        Warehouse compacted = copyOfHome("compacted");

        new Maintenance(compacted.versions("x")).compact(Duration.ZERO);
        texts(home()).remove();

        assertThat(all(compacted)).isEqualTo(objects);
        assertThat(files(compacted)).noneMatch(file -> file.toString().endsWith(".tables"));
        assertThat(files(home())).allMatch(file -> file.toString().matches(".*[0-9]\\.(json|made)"));
    }

    @Test
    void packerThatIsOvertakenByARemovalKeepsNoObjects() throws IOException {
        putUntil(home(), FIRST_PACKER - 1);
        commitWithoutMaintenance();
        int firstCreate = nextChange(0);

        SteppedStorage paused =
                new SteppedStorage(firstCreate, () -> texts(home()).remove());
        new Packing(paused.home(home().location()).versions("x")).run();

        assertThat(files(home())).allMatch(file -> file.toString().matches(".*[0-9]\\.(json|made)"));
    }
}
