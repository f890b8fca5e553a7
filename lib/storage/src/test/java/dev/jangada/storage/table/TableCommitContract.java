package dev.jangada.storage.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of replacing partitions, which hold in every storage. */
public abstract class TableCommitContract {
    private static final List<String> OLD = List.of("day=1 first", "day=2 second", "day=4 first");
    private static final List<String> NEW = List.of("day=1 new", "day=2 new", "day=3 new", "day=4 first");
    private static final int AT_ONCE = 4;

    /** What happens while a publisher is paused. Until it goes on, that is the same as a crash. */
    enum Follower {
        /** Another attempt of the job publishes. */
        RETRY,
        /** The job is aborted. */
        ABORT,
        /** The job's cluster is gone. A job reads the table, and later jobs replace one day and remove another. */
        LATER_JOBS
    }

    /** Returns a table that does not exist yet. */
    protected abstract TestTable newTable() throws IOException;

    /** Returns the storage of the tables, changed so that it calls {@code before} before each of its operations. */
    protected abstract Storage intercepted(Runnable before) throws IOException;

    /** Returns the names of the private files that jobs have left for a table. */
    protected abstract List<String> leftOver(TestTable table) throws IOException;

    /** Returns the distance between the operations that the short form tries. */
    protected abstract int stride();

    /** Frees what a table takes from the storage. */
    protected void discard(TestTable table) {}

    /** Day 1 is in the manifest at the top, day 2 has its own, and day 3 is missing. */
    private TestTable oldTable() throws IOException {
        TestTable table = newTable();
        table.writeWhole("", "first", "day=1", "day=2", "day=4");
        table.replace("second", "day=2");
        return table;
    }

    @ParameterizedTest
    @EnumSource
    void publisherIsStoppedBeforeEachOperation(Follower follower) throws IOException {
        int step = Tier.isLongForm() ? 1 : stride();
        int first = 1 + step * (follower.ordinal() + 1) / 4;
        Set<List<String>> outcomes = ConcurrentHashMap.newKeySet();
        List<Boolean> wereReached;
        do {
            List<Integer> operations = IntStream.iterate(first, n -> n + step)
                    .limit(AT_ONCE)
                    .boxed()
                    .toList();
            wereReached = ParallelRequests.each(operations, AT_ONCE, n -> {
                try {
                    return stopBefore(n, follower, outcomes);
                } catch (IOException | AssertionError e) {
                    throw new AssertionError("before operation " + n + ": " + e.getMessage(), e);
                }
            });
            first += AT_ONCE * step;
        } while (!wereReached.contains(false));
        System.out.println(follower + " was tried before about " + first / step + " operations");
        assertThat(outcomes).hasSize(follower == Follower.RETRY ? 1 : 2);
    }

    private boolean stopBefore(int operation, Follower follower, Set<List<String>> outcomes) throws IOException {
        TestTable table = oldTable();
        Manifest job = table.written("new", "day=1", "day=2", "day=3");
        AtomicInteger left = new AtomicInteger(operation);
        AtomicReference<List<String>> expected = new AtomicReference<>(NEW);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Storage paused = intercepted(() -> {
            synchronized (left) {
                try {
                    if (left.decrementAndGet() == 0) {
                        expected.set(follow(follower, table, job));
                    }
                } catch (IOException | AssertionError e) {
                    failure.set(e);
                }
            }
        });
        try {
            new TestTable(paused, table.root()).publish(job);
        } catch (StorageException e) {
            assertThat(follower).as(e.getMessage()).isNotEqualTo(Follower.RETRY);
            table.commit(job.owner()).abort();
        }
        if (failure.get() != null) {
            throw new AssertionError(failure.get().getMessage(), failure.get());
        }
        assertThat(table.read()).isEqualTo(expected.get());
        assertThat(leftOver(table)).isEmpty();
        if (left.get() <= 0) {
            outcomes.add(expected.get());
        }
        discard(table);
        return left.get() <= 0;
    }

    private static List<String> follow(Follower follower, TestTable table, Manifest job) throws IOException {
        List<String> expected = switch (follower) {
            case RETRY -> {
                assertThat(table.publish(job)).hasSize(3);
                yield NEW;
            }
            case ABORT -> table.commit(job.owner()).abort() ? NEW : OLD;
            case LATER_JOBS -> {
                List<String> found = table.read();
                assertThat(found).isIn(OLD, NEW);
                table.publish(table.written(TestTable.nextJob(), List.of("day=2", "day=3"), false, "later", "day=2"));
                yield List.of(found.get(0), "day=2 later", "day=4 first");
            }
        };
        assertThat(table.read()).isEqualTo(expected);
        return expected;
    }

    @Test
    void jobAddsReplacesAndRemovesOnlyItsPartitions() throws IOException {
        TestTable table = newTable();

        assertThat(table.replace("a", "y=1/m=1", "y=1/m=2", "y=2/m=1", "_rejects"))
                .hasSize(4);
        assertThat(table.publish(table.written(TestTable.nextJob(), List.of("y=1"), false, "b", "y=1/m=2", "y=1/m=3")))
                .containsExactly(
                        new PartitionChange("y=1/m=1", 1, PartitionChange.ABSENT),
                        new PartitionChange("y=1/m=2", 1, 1),
                        new PartitionChange("y=1/m=3", PartitionChange.ABSENT, 1));
        table.remove("y=2/m=1");

        assertThat(table.read()).containsExactly("y=1/m=2 b", "y=1/m=3 b");
        assertThat(table.storage().list(table.root() + "/_rejects")).hasSize(1);
    }

    @Test
    void tableWithAnOutputForEachDayIsChangedAndRebuilt() throws IOException {
        TestTable table = newTable();
        table.writeWhole("/day=1", "own", "");
        table.writeWhole("/day=2", "own", "");

        table.replace("new", "day=2", "day=3");
        table.writeWhole("/day=3", "own again", "");
        assertThat(table.read()).containsExactly("day=1 own", "day=2 new", "day=3 own again");

        Manifest overtaken = table.written("late", "day=1");
        table.commit(overtaken.owner()).abort();
        table.writeWhole("", "whole", "day=9");
        assertThat(table.read()).containsExactly("day=9 whole");
        assertThat(table.storage().table(table.root()).logNames()).isEmpty();
    }

    @Test
    void jobYieldsToANewerJobAndToAnyChangeOfWhatItHasRead() throws IOException {
        TestTable table = oldTable();
        JobIdentity queued = TestTable.nextJob();
        Manifest slow = table.written("slow", "day=1", "day=2");
        Manifest elsewhere = table.written("elsewhere", "day=5");
        Manifest earlier = table.written("earlier", "day=2");
        Manifest reader = table.written(TestTable.nextJob(), List.of(), true, "reader", "day=2");
        Manifest later = table.written("later", "day=2");

        table.publish(earlier);
        assertThatThrownBy(() -> table.publish(reader)).hasMessageContaining("has changed day=2");
        table.publish(later);
        assertThatThrownBy(() -> table.publish(slow)).hasMessageContaining("does not undo newer data");
        assertThatThrownBy(() -> table.publish(table.written(queued, List.of(), false, "queued", "day=2")))
                .hasMessageContaining("does not undo newer data");
        table.publish(elsewhere);

        assertThat(table.read()).containsExactly("day=1 first", "day=2 later", "day=4 first", "day=5 elsewhere");
    }
}
