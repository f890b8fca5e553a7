package dev.jangada.data;

import static dev.jangada.data.TestWriter.all;
import static dev.jangada.data.TestWriter.texts;
import static dev.jangada.data.TestWriter.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.data.Transaction.Mode;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.ForwardingStorage;
import dev.jangada.storage.support.ParallelRequests;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The contract for data sets in every storage. Most tests inject a crash or a competing writer before each storage
 * request in turn.
 */
public abstract class WarehouseContract extends OwnershipContract {
    private static final Map<String, String> OLD = Map.of("a", "old", "b", "old");
    private static final Map<String, String> NEW = Map.of("b", "new", "c", "new");
    private static final Map<String, String> OTHER = Map.of("d", "other");

    private interface Story {
        SteppedStorage tell(Warehouse warehouse, int step) throws IOException;
    }

    private Warehouse withOld() throws IOException {
        Warehouse warehouse = Warehouse.at(freshPlace());
        texts(warehouse).putAll(OLD);
        return warehouse;
    }

    private void atEachStep(Story story) throws IOException {
        int step = 0;
        while (story.tell(withOld(), step).hasHappened()) {
            step++;
        }
        assertThat(step).isGreaterThan(6);
    }

    /** Returns the warehouse as it is when days have passed, for both the writer and the storage. */
    static Warehouse later(Warehouse warehouse, int days) {
        return withClockOff(warehouse, days).withStorage(new ForwardingStorage() {
            @Override
            protected Storage storageFor(String path) {
                return warehouse.storage();
            }

            @Override
            public MetadataStore metadata(String place) throws StorageException {
                return new LaterMetadata(super.metadata(place), Duration.ofDays(days));
            }
        });
    }

    /** A storage whose clock, as the probe file shows it, has advanced since all other files were written. */
    private record LaterMetadata(MetadataStore real, Duration passed) implements MetadataStore {
        @Override
        public Optional<byte[]> read(String path) throws StorageException {
            return real.read(path);
        }

        @Override
        public void create(String path, byte[] content) throws StorageException {
            real.create(path, content);
        }

        @Override
        public List<String> names(String directory) throws StorageException {
            return real.names(directory);
        }

        @Override
        public Optional<Instant> created(String path) throws StorageException {
            return real.created(path).map(time -> path.endsWith("/clock") ? time.plus(passed) : time);
        }

        @Override
        public void delete(String path) throws StorageException {
            real.delete(path);
        }
    }

    private static Warehouse withClockOff(Warehouse warehouse, int days) {
        return new Warehouse(
                warehouse.location(), warehouse.storage(), Clock.offset(Clock.systemUTC(), Duration.ofDays(days)));
    }

    private static SteppedStorage killedAt(int step) {
        return new SteppedStorage(step, () -> {
            throw new SteppedStorage.Killed();
        });
    }

    @Test
    void writerThatIsKilledAtAnyStepIsFollowedByOneThatCommitsOnce() throws IOException {
        atEachStep((warehouse, step) -> {
            TestWriter writer = write(warehouse, Mode.REPLACE, 2, NEW);
            SteppedStorage storage = killedAt(step);
            try {
                writer.publish(storage.home(warehouse.location()));
            } catch (SteppedStorage.Killed e) {
                assertThat(all(warehouse)).isIn(OLD, NEW);
            }
            writer.publish(warehouse);
            assertThat(all(warehouse)).isEqualTo(NEW);
            assertThat(warehouse.versions("x").latest().number()).isEqualTo(2);
            return storage;
        });
    }

    @Test
    void ofTwoThatReplaceAtOnceExactlyOneSucceeds() throws IOException {
        atEachStep((warehouse, step) -> {
            TestWriter one = write(warehouse, Mode.REPLACE, 1, NEW);
            TestWriter other = write(warehouse, Mode.REPLACE, 1, OTHER);
            SteppedStorage storage = new SteppedStorage(step, () -> other.tryPublish(warehouse));
            boolean hasWon = one.tryPublish(storage.home(warehouse.location()));
            assertThatThrownBy(() -> (hasWon ? other : one).publish(warehouse))
                    .hasMessageContainingAll(
                            "'x' was replaced by",
                            (hasWon ? one : other).manifest().owner().tag());
            (hasWon ? other : one).abort(warehouse);
            assertThat(all(warehouse)).isEqualTo(hasWon ? NEW : OTHER);
            assertThat(warehouse.versions("x").writers()).hasSize(2);
            return storage;
        });
    }

    @Test
    void twoThatAppendAtOnceBothSucceed() throws IOException {
        atEachStep((warehouse, step) -> {
            TestWriter other = write(warehouse, Mode.APPEND, 1, OTHER);
            SteppedStorage storage = new SteppedStorage(step, () -> other.publish(warehouse));
            write(warehouse, Mode.APPEND, 2, NEW).publish(storage.home(warehouse.location()));
            other.publish(warehouse);
            assertThat(all(warehouse)).isEqualTo(Map.of("a", "old", "b", "new", "c", "new", "d", "other"));
            assertThat(warehouse.versions("x").latest().runs()).hasSize(3);
            return storage;
        });
    }

    @Test
    void publisherThatWakesUpAfterTheAbortChangesNothing() throws IOException {
        atEachStep((warehouse, step) -> {
            TestWriter writer = write(warehouse, Mode.REPLACE, 1, NEW);
            AtomicReference<Map<String, String>> atTheEnd = new AtomicReference<>(NEW);
            SteppedStorage storage = new SteppedStorage(step, () -> {
                assertThat(writer.abort(warehouse)).isEqualTo(all(warehouse).equals(NEW));
                atTheEnd.set(all(warehouse));
            });
            boolean hasSucceeded = writer.tryPublish(storage.home(warehouse.location()));
            assertThat(all(warehouse)).isEqualTo(atTheEnd.get()).isEqualTo(hasSucceeded ? NEW : OLD);
            return storage;
        });
    }

    @Test
    void publisherThatWakesUpDaysAndVersionsLaterChangesNothing() throws IOException {
        atEachStep((warehouse, step) -> {
            TestWriter writer = write(warehouse, Mode.APPEND, 1, NEW);
            SteppedStorage storage = new SteppedStorage(step, () -> {
                writer.publish(warehouse);
                write(warehouse, Mode.REPLACE, 1, OTHER).publish(warehouse);
                texts(later(warehouse, 2)).putAll(OTHER);
                assertThat(warehouse.versions("x").numbers()).containsExactly(3L, 4L);
            });
            writer.tryPublish(storage.home(warehouse.location()));
            if (storage.hasHappened()) {
                new Maintenance(later(warehouse, 4).versions("x")).compact(Maintenance.GRACE);
                assertThat(all(warehouse)).isEqualTo(OTHER);
            }
            return storage;
        });
    }

    @Test
    void objectsAreReadAndAddedWhileRunsAreMerged() throws IOException {
        atEachStep((warehouse, step) -> {
            texts(warehouse).putAll(NEW);
            SteppedStorage storage = new SteppedStorage(step, () -> {
                assertThat(texts(warehouse).get("a")).contains("old");
                assertThat(texts(warehouse).get("b")).contains("new");
                texts(warehouse).putAll(Map.of("c", "newest"));
            });
            new Maintenance(storage.home(warehouse.location()).versions("x")).compact(Maintenance.GRACE);
            assertThat(all(warehouse))
                    .isEqualTo(Map.of("a", "old", "b", "new", "c", storage.hasHappened() ? "newest" : "new"));
            return storage;
        });
    }

    @Test
    void objectsAreReplacedBySavesAndRemovalsButNotByMerges() throws IOException {
        Warehouse warehouse = withOld();
        VersionLog log = warehouse.versions("x");
        String first = log.latest().writer();
        texts(warehouse).putAll(NEW);
        String second = log.latest().writer();
        new Maintenance(log).compact(Maintenance.GRACE);
        assertThat(log.replacerOf(first)).isEmpty();
        assertThat(log.replacerOf(second)).isEmpty();

        write(warehouse, Mode.REPLACE, 1, OTHER).publish(warehouse);
        String saver = log.latest().writer();
        texts(warehouse).putAll(NEW);
        assertThat(log.replacerOf(second)).contains(saver);
        assertThat(log.replacerOf(saver)).isEmpty();

        new Maintenance(log).compact(Maintenance.GRACE);
        new Maintenance(later(warehouse, 2).versions("x")).compact(Maintenance.GRACE);
        assertThatThrownBy(() -> log.replacerOf(second)).hasMessageContaining("no longer kept");
        new Maintenance(log).remove();
        texts(warehouse).putAll(NEW);
        assertThat(log.replacerOf(saver)).isPresent();
    }

    @Test
    void jobDoesNotChangeWhatALaterJobHasWrittenWhateverHappenedSince() throws IOException {
        Warehouse warehouse = withOld();
        VersionLog log = warehouse.versions("x");
        Transaction removal = new Transaction(log, new JobIdentity("c", "0123456789abcdef", "job-8"));
        removal.prepareRemoval();
        JobIdentity later = new JobIdentity("c", "0123456789abcdef", "job-10");
        write(later, warehouse, Mode.APPEND, 1, NEW).publish(warehouse);
        assertThatThrownBy(removal::remove).hasMessageContaining("job-10, which was submitted after job-8");
        removal.abort();

        texts(warehouse).putAll(OTHER);
        new Maintenance(log).compact(Maintenance.GRACE);
        new Maintenance(later(warehouse, 2).versions("x")).compact(Maintenance.GRACE);

        Transaction earlier = new Transaction(log, new JobIdentity("c", "0123456789abcdef", "job-9"));
        for (Mode mode : List.of(Mode.REPLACE, Mode.APPEND, Mode.UPDATE)) {
            assertThatThrownBy(() -> earlier.prepare(mode, TestWriter.TEXTS))
                    .hasMessageContaining("job-10, which was submitted after job-9");
        }
        assertThatThrownBy(earlier::prepareRemoval).hasMessageContaining("job-10, which was submitted after job-9");
        assertThat(all(warehouse)).isEqualTo(Map.of("a", "old", "b", "new", "c", "new", "d", "other"));
    }

    @Test
    void nextMergeCleansUpAfterAKilledOne() throws IOException {
        atEachStep((warehouse, step) -> {
            texts(warehouse).putAll(NEW);
            SteppedStorage storage = killedAt(step);
            try {
                new Maintenance(storage.home(warehouse.location()).versions("x")).compact(Duration.ZERO);
            } catch (SteppedStorage.Killed e) {
                new Maintenance(warehouse.versions("x")).compact(Duration.ZERO);
            }
            assertThat(all(warehouse)).isEqualTo(Map.of("a", "old", "b", "new", "c", "new"));
            assertThat(warehouse.versions("x").writers()).hasSize(1);
            return storage;
        });
    }

    @Test
    void readerThatBeganBeforeASaveSeesItsVersionForADay() throws IOException {
        Warehouse warehouse = withOld();
        Snapshot before = warehouse.versions("x").snapshot();

        write(warehouse, Mode.REPLACE, 2, NEW).publish(warehouse);
        assertThat(all(before)).isEqualTo(OLD);

        texts(later(warehouse, 2)).putAll(OTHER);
        assertThatThrownBy(() -> all(before)).hasMessageContaining("Version 1 of the data set 'x' is no longer in");
    }

    @Test
    void readerSeesItsVersionAfterThatIsPacked() throws IOException {
        Warehouse warehouse = withOld();
        VersionLog log = warehouse.versions("x");
        Snapshot before = log.snapshot();
        write(warehouse, Mode.REPLACE, 1, NEW).publish(warehouse);
        for (int number = 3; number < Pack.SIZE + Packing.UNPACKED_VERSIONS; number++) {
            log.commit("idle-" + number, number - 1, Version.Operation.ABANDON, Version::content);
        }

        texts(warehouse).putAll(OTHER);

        assertThat(log.numbers()).startsWith((long) Pack.SIZE);
        assertThat(log.isPublished(before.version().writer())).isFalse();
        assertThat(all(log.snapshot(before.version().id(), PartCache.NONE))).isEqualTo(OLD);
    }

    @Test
    void writerWithAWrongClockDeletesNothingThatIsInUse() throws IOException {
        Warehouse warehouse = withOld();
        Snapshot before = warehouse.versions("x").snapshot();
        TestWriter running = write(warehouse, Mode.APPEND, 1, OTHER);

        texts(withClockOff(warehouse, -2)).putAll(NEW);
        texts(withClockOff(warehouse, 2)).putAll(NEW);
        new Maintenance(withClockOff(warehouse, 2).versions("x")).compact(Maintenance.GRACE);

        assertThat(all(before)).isEqualTo(OLD);
        running.publish(warehouse);
        assertThat(all(warehouse)).containsAllEntriesOf(OTHER);
    }

    @Test
    void threadsThatAppendLoseNothing() throws IOException {
        Warehouse warehouse = Warehouse.at(freshPlace());
        List<String> keys = IntStream.range(0, 20).mapToObj(String::valueOf).toList();

        ParallelRequests.each(keys, 4, key -> {
            warehouse.data("x", String.class, String.class).putAll(Map.of(key, key));
            return key;
        });

        assertThat(all(warehouse).keySet()).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(warehouse.versions("x").snapshot().verify()).isEmpty();
    }

    @Test
    void removedDataSetIsGoneAndItsNameIsFree() throws IOException {
        Warehouse warehouse = withOld();
        assertThat(warehouse.list()).containsOnlyKeys("x");
        TestWriter update = write(warehouse, Mode.UPDATE, 1, NEW);

        texts(warehouse).remove();

        assertThat(warehouse.list()).isEmpty();
        assertThatThrownBy(() -> all(warehouse)).hasMessageContaining("There is no data set 'x' in");
        assertThatThrownBy(() -> update.publish(warehouse)).hasMessageContaining("'x' was removed by");
        warehouse.data("x", Long.class, Double.class).putAll(Map.of(1L, 0.5));
        assertThat(warehouse.data("x", Long.class, Double.class).get(1L)).contains(0.5);
    }
}
