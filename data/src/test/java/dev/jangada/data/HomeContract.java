package dev.jangada.data;

import static dev.jangada.data.TestWriter.all;
import static dev.jangada.data.TestWriter.texts;
import static dev.jangada.data.TestWriter.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.data.Transaction.Mode;
import dev.jangada.storage.Requests;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What must hold for data sets in any storage. Most tests let something happen before each request of a writer in turn. */
public abstract class HomeContract extends OwnershipContract {
    private static final Map<String, String> OLD = Map.of("a", "old", "b", "old");
    private static final Map<String, String> NEW = Map.of("b", "new", "c", "new");
    private static final Map<String, String> OTHER = Map.of("d", "other");

    private interface Story {
        SteppedStorage tell(Home home, int step) throws IOException;
    }

    private Home withOld() throws IOException {
        Home home = Home.at(freshPlace());
        texts(home).putAll(OLD);
        return home;
    }

    private void atEachStep(Story story) throws IOException {
        int step = 0;
        while (story.tell(withOld(), step).hasHappened()) {
            step++;
        }
        assertThat(step).isGreaterThan(6);
    }

    private static Home later(Home home, int days) {
        return new Home(home.place(), home.storage(), Clock.offset(Clock.systemUTC(), Duration.ofDays(days)));
    }

    private static SteppedStorage killedAt(int step) {
        return new SteppedStorage(step, () -> {
            throw new SteppedStorage.Killed();
        });
    }

    @Test
    void writerThatIsKilledAtAnyStepIsFollowedByOneThatCommitsOnce() throws IOException {
        atEachStep((home, step) -> {
            TestWriter writer = write(home, Mode.REPLACE, 2, NEW);
            SteppedStorage storage = killedAt(step);
            try {
                writer.publish(storage.home(home.place()));
            } catch (SteppedStorage.Killed e) {
                assertThat(all(home)).isIn(OLD, NEW);
            }
            writer.publish(home);
            assertThat(all(home)).isEqualTo(NEW);
            assertThat(home.versions("x").latest().number()).isEqualTo(2);
            return storage;
        });
    }

    @Test
    void ofTwoThatReplaceAtOnceExactlyOneSucceeds() throws IOException {
        atEachStep((home, step) -> {
            TestWriter one = write(home, Mode.REPLACE, 1, NEW);
            TestWriter other = write(home, Mode.REPLACE, 1, OTHER);
            SteppedStorage storage = new SteppedStorage(step, () -> other.tryPublish(home));
            boolean hasWon = one.tryPublish(storage.home(home.place()));
            assertThatThrownBy(() -> (hasWon ? other : one).publish(home))
                    .hasMessageContainingAll(
                            "'x' was replaced by",
                            (hasWon ? one : other).manifest().owner().tag());
            (hasWon ? other : one).abort(home);
            assertThat(all(home)).isEqualTo(hasWon ? NEW : OTHER);
            assertThat(home.versions("x").writers()).hasSize(2);
            return storage;
        });
    }

    @Test
    void twoThatAppendAtOnceBothSucceed() throws IOException {
        atEachStep((home, step) -> {
            TestWriter other = write(home, Mode.APPEND, 1, OTHER);
            SteppedStorage storage = new SteppedStorage(step, () -> other.publish(home));
            write(home, Mode.APPEND, 2, NEW).publish(storage.home(home.place()));
            other.publish(home);
            assertThat(all(home)).isEqualTo(Map.of("a", "old", "b", "new", "c", "new", "d", "other"));
            assertThat(home.versions("x").latest().runs()).hasSize(3);
            return storage;
        });
    }

    @Test
    void publisherThatWakesUpAfterTheAbortChangesNothing() throws IOException {
        atEachStep((home, step) -> {
            TestWriter writer = write(home, Mode.REPLACE, 1, NEW);
            AtomicReference<Map<String, String>> atTheEnd = new AtomicReference<>(NEW);
            SteppedStorage storage = new SteppedStorage(step, () -> {
                assertThat(writer.abort(home)).isEqualTo(all(home).equals(NEW));
                atTheEnd.set(all(home));
            });
            boolean hasSucceeded = writer.tryPublish(storage.home(home.place()));
            assertThat(all(home)).isEqualTo(atTheEnd.get()).isEqualTo(hasSucceeded ? NEW : OLD);
            return storage;
        });
    }

    @Test
    void publisherThatWakesUpDaysAndVersionsLaterChangesNothing() throws IOException {
        atEachStep((home, step) -> {
            TestWriter writer = write(home, Mode.APPEND, 1, NEW);
            SteppedStorage storage = new SteppedStorage(step, () -> {
                writer.publish(home);
                write(home, Mode.REPLACE, 1, OTHER).publish(home);
                texts(later(home, 2)).putAll(OTHER);
                assertThat(home.versions("x").numbers()).containsExactly(3L, 4L);
            });
            writer.tryPublish(storage.home(home.place()));
            if (storage.hasHappened()) {
                new Maintenance(later(home, 4).versions("x")).compact(Maintenance.GRACE);
                assertThat(all(home)).isEqualTo(OTHER);
            }
            return storage;
        });
    }

    @Test
    void objectsAreReadAndAddedWhileRunsAreMerged() throws IOException {
        atEachStep((home, step) -> {
            texts(home).putAll(NEW);
            SteppedStorage storage = new SteppedStorage(step, () -> {
                assertThat(texts(home).get("a")).contains("old");
                assertThat(texts(home).get("b")).contains("new");
                texts(home).putAll(Map.of("c", "newest"));
            });
            new Maintenance(storage.home(home.place()).versions("x")).compact(Maintenance.GRACE);
            assertThat(all(home))
                    .isEqualTo(Map.of("a", "old", "b", "new", "c", storage.hasHappened() ? "newest" : "new"));
            return storage;
        });
    }

    @Test
    void whatAKilledMergeLeavesIsClearedAwayByTheNext() throws IOException {
        atEachStep((home, step) -> {
            texts(home).putAll(NEW);
            SteppedStorage storage = killedAt(step);
            try {
                new Maintenance(storage.home(home.place()).versions("x")).compact(Duration.ZERO);
            } catch (SteppedStorage.Killed e) {
                new Maintenance(home.versions("x")).compact(Duration.ZERO);
            }
            assertThat(all(home)).isEqualTo(Map.of("a", "old", "b", "new", "c", "new"));
            assertThat(home.versions("x").writers()).hasSize(1);
            return storage;
        });
    }

    @Test
    void readerThatBeganBeforeASaveSeesItsVersionForADay() throws IOException {
        Home home = withOld();
        Snapshot before = home.versions("x").snapshot();

        write(home, Mode.REPLACE, 2, NEW).publish(home);
        assertThat(all(before)).isEqualTo(OLD);

        texts(later(home, 2)).putAll(OTHER);
        assertThatThrownBy(() -> all(before)).hasMessageContaining("Version 1 of the data set 'x' is no longer in");
    }

    @Test
    void threadsThatAppendLoseNothing() throws IOException {
        Home home = Home.at(freshPlace());
        List<String> keys = IntStream.range(0, 20).mapToObj(String::valueOf).toList();

        Requests.each(keys, 4, key -> {
            home.data("x", String.class, String.class).putAll(Map.of(key, key));
            return key;
        });

        assertThat(all(home).keySet()).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(home.versions("x").snapshot().verify()).isEmpty();
    }

    @Test
    void removedDataSetIsGoneAndItsNameIsFree() throws IOException {
        Home home = withOld();
        assertThat(home.list()).containsOnlyKeys("x");
        TestWriter update = write(home, Mode.UPDATE, 1, NEW);

        texts(home).remove();

        assertThat(home.list()).isEmpty();
        assertThatThrownBy(() -> all(home)).hasMessageContaining("There is no data set 'x' in");
        assertThatThrownBy(() -> update.publish(home)).hasMessageContaining("'x' was removed by");
        home.data("x", Long.class, Double.class).putAll(Map.of(1L, 0.5));
        assertThat(home.data("x", Long.class, Double.class).get(1L)).contains(0.5);
    }
}
