package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.Blob;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.StoredSplit;
import dev.jangada.core.spec.JobSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AffinityTest {
    private static final int MAPS = 60;

    /** Returns the preferred worker of each map task of a new job that reads a named data set. */
    private static Map<TaskId, WorkerRef> preferred(TestCluster world, List<WorkerRef> workers) {
        JobId job = world.planned(
                workers.get(0),
                IntStream.range(0, MAPS)
                        .mapToObj(i -> StoredSplit.of(
                                Optional.of(new StoredSplit.Cached(((long) i << 32) / MAPS)), new byte[0]))
                        .toList(),
                1,
                JobSpec.Options.DEFAULT);
        return new Affinity()
                .preferredWorkers(
                        world.state(), world.state().job(job).orElseThrow().firstStep());
    }

    private static Map<TaskId, WorkerRef> preferred(String... names) {
        TestCluster world = new TestCluster();
        return preferred(world, Stream.of(names).map(world::worker).toList());
    }

    private static Blob part(int step, int index) {
        return StoredSplit.of(Optional.of(new StoredSplit.ResultPart(step, index)), new byte[0]);
    }

    @Test
    void taskPrefersTheWorkerThatHasItsPartOfAResult() {
        TestCluster world = new TestCluster();
        WorkerRef w1 = world.worker("w1");
        WorkerRef w2 = world.worker("w2");
        JobId first = world.submit();
        world.planWithNextStep(StepId.first(first), w1, 2);
        world.commitMap(world.run(new TaskId(first, TaskKind.MAP, 0), w2), w2);
        world.commitMap(world.run(new TaskId(first, TaskKind.MAP, 1), w1), w1);
        StepId second = new StepId(first, 2);
        world.planWithNextStep(second, w1, List.of(part(1, 0), part(1, 1), part(1, 2), part(1, -1), part(7, 0)));

        assertThat(new Affinity()
                        .preferredWorkers(
                                world.state(), world.state().step(second).orElseThrow()))
                .containsOnly(
                        Map.entry(new TaskId(second, TaskKind.MAP, 0), w2),
                        Map.entry(new TaskId(second, TaskKind.MAP, 1), w1));
    }

    @Test
    void addedWorkerTakesOnlyItsShareOfPartitions() {
        Map<TaskId, WorkerRef> before = preferred("w1", "w2");
        Map<TaskId, WorkerRef> moved = preferred("w1", "w2", "w3");
        moved.entrySet().removeAll(before.entrySet());

        assertThat(moved.values())
                .hasSizeBetween(MAPS / 6, MAPS / 2)
                .allMatch(worker -> worker.toString().equals("w3@1"));
    }

    @Test
    void freeWorkerGetsItsOwnPartitionsFirstAndThenThoseOfOthersEachOnce() {
        TestCluster world = new TestCluster();
        WorkerRef free = world.worker("w1");
        Map<TaskId, WorkerRef> own = preferred(world, List.of(free, world.worker("w2")));
        own.values().retainAll(List.of(free));

        List<TaskId> assigned = NewLeader.assign(
                        world.state(),
                        List.of(new Placement.FreeCapacity(free, 2 * MAPS)),
                        Set.of(),
                        2 * MAPS,
                        0,
                        Exclusion.NONE)
                .stream()
                .map(Command.AssignAttempt::task)
                .toList();

        assertThat(assigned)
                .hasSize(MAPS)
                .doesNotHaveDuplicates()
                .startsWith(own.keySet().toArray(TaskId[]::new));
        assertThat(assigned.subList(own.size(), MAPS))
                .isSortedAccordingTo(Comparator.comparingInt(TaskId::index).reversed());
    }

    @Test
    void storedSplitKeepsItsAffinityApartFromItsBytes() {
        byte[] likeAHeader = {'D', 1, 2, 3, 4, 5, 6, 7, 8, 9};
        List<Optional<StoredSplit.Affinity>> affinities = List.of(
                Optional.empty(),
                Optional.of(new StoredSplit.Cached(-2)),
                Optional.of(new StoredSplit.ResultPart(3, -1)));
        for (Optional<StoredSplit.Affinity> affinity : affinities) {
            Blob stored = StoredSplit.of(affinity, likeAHeader);
            assertThat(StoredSplit.affinity(stored)).isEqualTo(affinity);
            assertThat(StoredSplit.content(stored)).isEqualTo(Blob.copyOf(likeAHeader));
        }
    }
}
