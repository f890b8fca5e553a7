package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Unavailability;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.link.Endpoint;
import dev.jangada.core.policy.link.FailedLink;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.spec.JobSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AvailabilityTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");

    private static FailedLink cut(WorkerRef from, WorkerRef to) {
        return new FailedLink(
                from.worker(), new Endpoint(Endpoint.Kind.WORKER, to.worker().value(), "host:7200"), "timed out");
    }

    private Availability with(FailedLink... cuts) {
        return Availability.of(world.state(), List.of(cuts), Map.of(), Set.of(), Map.of());
    }

    private static List<String> out(Availability availability) {
        return availability.unavailable().keySet().stream().map(WorkerId::value).toList();
    }

    private List<String> place(Availability availability) {
        List<Placement.FreeCapacity> open =
                List.of(new Placement.FreeCapacity(w1, 9), new Placement.FreeCapacity(w2, 1));
        Exclusion exclusion = Exclusion.of(world.state(), 60_000, availability);
        return NewLeader.assign(world.state(), open, Set.of(), 10, 60_000, exclusion).stream()
                .map(each -> each.task().kind() + " " + each.worker())
                .toList();
    }

    private static TaskId map(JobId job, int index) {
        return new TaskId(job, TaskKind.MAP, index);
    }

    @Test
    void workerWithAStaleAddressIsBlamedForTheLinksToIt() {
        List<FailedLink> cuts = List.of(cut(w2, w1));

        assertThat(out(Availability.of(world.state(), cuts, Map.of(), Set.of(w1.worker()), Map.of())))
                .containsExactly("w1");
        assertThat(out(Availability.of(world.state(), List.of(), Map.of(), Set.of(w1.worker()), Map.of())))
                .isEmpty();
    }

    @Test
    void availableWorkersAreAMaximalConnectedSetInEveryGraphOfFive() {
        List<WorkerRef> all = List.of(w1, w2, world.worker("w3"), world.worker("w4"), world.worker("w5"));
        List<FailedLink> pairs = new ArrayList<>();
        for (int from = 0; from < all.size(); from++) {
            for (int to = 0; to < from; to++) {
                pairs.add(cut(all.get(from), all.get(to)));
            }
        }
        for (int graph = 0; graph < 1 << pairs.size(); graph++) {
            List<FailedLink> cuts = new ArrayList<>();
            for (int pair = 0; pair < pairs.size(); pair++) {
                if ((graph & (1 << pair)) != 0) {
                    cuts.add(pairs.get(pair));
                }
            }
            List<String> out = out(Availability.of(world.state(), cuts, Map.of(), Set.of(), Map.of()));
            List<Set<String>> ends = cuts.stream()
                    .map(cut -> Set.of(cut.from().value(), cut.to().id()))
                    .toList();
            assertThat(out).as("%s", cuts).hasSizeLessThan(all.size());
            assertThat(ends).allMatch(pair -> pair.stream().anyMatch(out::contains));
            assertThat(out)
                    .allMatch(
                            worker -> ends.stream().anyMatch(pair -> pair.contains(worker) && !out.containsAll(pair)));
        }
    }

    @Test
    void largerSideGetsTheTasks() {
        WorkerRef w3 = world.worker("w3");
        assertThat(out(with(cut(w2, w1), cut(w3, w1)))).containsExactly("w1");
        assertThat(out(with(cut(w1, w2), cut(w1, w3)))).containsExactly("w1");
        assertThat(out(with(cut(w2, w3)))).containsExactly("w3");
    }

    @Test
    void cutToAMasterMovesNoTasks() {
        assertThat(out(with(
                        new FailedLink(w1.worker(), new Endpoint(Endpoint.Kind.MASTER, "w2", "host:7102"), "refused"))))
                .isEmpty();
    }

    @Test
    void sideThatCannotWorkIsNotChosen() {
        List<FailedLink> cuts = List.of(cut(w1, w2));
        assertThat(out(with(cut(w1, w2)))).containsExactly("w2");
        assertThat(Availability.of(world.state(), cuts, Map.of(w1.worker(), 0L), Set.of(), Map.of())
                        .unavailable())
                .isEqualTo(Map.of(w1.worker(), Unavailability.DISK_FULL));

        JobId job = world.planned(w1, 2, 1);
        world.fail(world.run(map(job, 0), w1), w1, Failure.Kind.ENVIRONMENT);
        world.fail(world.run(map(job, 1), w1), w1, Failure.Kind.ENVIRONMENT);
        assertThat(out(with(cut(w1, w2)))).containsExactly("w1");

        world.apply(new Command.DrainWorker(w2.worker()));
        assertThat(out(with(cut(w1, w2)))).isEmpty();
    }

    @Test
    void fullDiskGetsNoTasksUnlessAllAreNearlyFull() {
        world.planned(w1, 3, 1);
        long some = Availability.LAST_RESORT_BYTES;
        assertThat(place(Availability.of(world.state(), List.of(), Map.of(w1.worker(), some), Set.of(), Map.of())))
                .containsExactly("MAP w2@1");
        assertThat(out(Availability.of(
                        world.state(),
                        List.of(),
                        Map.of(w1.worker(), some, w2.worker(), some - 1),
                        Set.of(),
                        Map.of())))
                .containsExactly("w2");
    }

    private static Availability withoutStorage(String location, WorkerRef... workers) {
        return Availability.ALL.with(Stream.of(workers)
                .map(worker -> new StorageOutage(worker.worker(), location, "timed out"))
                .toList());
    }

    private String outputOf(JobId job) {
        return world.state()
                .job(job)
                .orElseThrow()
                .spec()
                .output()
                .orElseThrow()
                .location();
    }

    @Test
    void workerGetsNoTasksOfAJobWhoseStorageItCannotReach() {
        String output = outputOf(world.planned(w1, 1, 1));
        assertThat(place(withoutStorage(output, w1))).containsExactly("MAP w2@1");
        assertThat(place(withoutStorage(output.substring(0, output.length() - 1), w1)))
                .as("another location with a common prefix")
                .containsExactly("MAP w1@1");
        assertThat(place(withoutStorage(output, w1, w2)))
                .as("the storage itself is down")
                .containsExactly("MAP w1@1");
    }

    @Test
    void planningIsTakenBackFromAWorkerThatCannotReachTheStorage() {
        JobId job = world.submit();
        AttemptId planning = world.run(new TaskId(job, TaskKind.PLAN, 0), w1);
        assertThat(Exclusion.of(world.state(), 0, withoutStorage(outputOf(job), w1, w2))
                        .releases(world.state()))
                .isEmpty();

        Availability availability = withoutStorage(outputOf(job), w1);
        List<Command.ReleaseAttempt> releases =
                Exclusion.of(world.state(), 0, availability).releases(world.state());
        assertThat(releases).extracting(Command.ReleaseAttempt::attempt).containsExactly(planning);
        releases.forEach(world::apply);
        assertThat(place(availability)).containsExactly("PLAN w2@1");
    }

    @Test
    void jobCanBeCancelledWhenAllDisksAreFull() {
        JobId job = world.planned(w1, 3, 1);
        Availability none =
                Availability.of(world.state(), List.of(), Map.of(w1.worker(), 0L, w2.worker(), 0L), Set.of(), Map.of());
        assertThat(place(none)).isEmpty();
        world.apply(new Command.CancelJob(job, "no room"));
        assertThat(place(none)).containsExactly("ABORT w1@1");
    }

    @Test
    void failuresNeverExcludeTheLastAvailableWorker() {
        JobId job = world.planned(w1, 3, 1);
        for (int index = 0; index < 2; index++) {
            world.fail(world.run(map(job, index), w2), w2);
            world.commitMap(world.run(map(job, index), w1), w1);
        }
        assertThat(place(Availability.ALL)).containsExactly("MAP w1@1");
        assertThat(place(Availability.of(world.state(), List.of(), Map.of(w1.worker(), 0L), Set.of(), Map.of())))
                .containsExactly("MAP w2@1");
    }

    @Test
    void onlyReadersThatGetTasksAreBelievedAcrossACut() {
        JobId job = world.planned(w1, 2, 2);
        AttemptId onW1 = world.run(map(job, 0), w1);
        AttemptId onW2 = world.run(map(job, 1), w2);
        world.commitMap(onW1, w1);
        world.commitMap(onW2, w2);
        AttemptId first = world.run(new TaskId(job, TaskKind.REDUCE, 0), w1);
        AttemptId second = world.run(new TaskId(job, TaskKind.REDUCE, 1), w2);
        var byW1 = new Command.ReportOutputLost(first, w1, onW2, FetchErrorKind.UNREACHABLE, "timed out");
        var byW2 = new Command.ReportOutputLost(second, w2, onW1, FetchErrorKind.UNREACHABLE, "timed out");
        var corrupt = new Command.ReportOutputLost(second, w2, onW1, FetchErrorKind.CORRUPT, "checksum");

        Availability cut = with(cut(w2, w1));
        assertThat(cut.filterReport(world.state(), byW1).map(Command.ReportOutputLost::errorKind))
                .isEqualTo(Optional.of(FetchErrorKind.CUT_OFF));
        assertThat(cut.filterReport(world.state(), byW2)).isEmpty();
        assertThat(cut.filterReport(world.state(), corrupt)).contains(corrupt);
        assertThat(Availability.ALL.filterReport(world.state(), byW2)).contains(byW2);
    }

    @Test
    void oneFailedFetchGivesUpAllRunningHoldersBehindTheCut() {
        WorkerRef w3 = world.worker("w3");
        JobId job = world.planned(w1, 2, 1);
        AttemptId onW2 = world.run(map(job, 0), w2);
        AttemptId onW3 = world.run(map(job, 1), w3);
        world.commitMap(onW2, w2);
        world.commitMap(onW3, w3);
        AttemptId reduce = world.run(new TaskId(job, TaskKind.REDUCE, 0), w1);
        var report = new Command.ReportOutputLost(reduce, w1, onW2, FetchErrorKind.CUT_OFF, "timed out");

        Availability both = with(cut(w1, w2), cut(w1, w3));
        assertThat(both.impliedReports(world.state(), report, worker -> true))
                .extracting(Command.ReportOutputLost::lost)
                .containsExactly(onW3);
        assertThat(both.impliedReports(world.state(), report, worker -> false)).isEmpty();
        assertThat(with(cut(w1, w2)).impliedReports(world.state(), report, worker -> true))
                .isEmpty();
    }

    @Test
    void queuedAttemptsAreTakenBackAndRunningOnesAreNot() {
        JobId job = world.planned(w1, 3, 1);
        world.run(map(job, 0), w2);
        world.assign(map(job, 1), w2);
        world.assign(map(job, 2), w1);
        List<Command.ReleaseAttempt> releases = with(cut(w1, w2)).releases(world.state());
        assertThat(releases)
                .extracting(Command.ReleaseAttempt::attempt)
                .containsExactly(map(job, 1).attempt(0));
        releases.forEach(world::apply);
    }

    @Test
    void outageOfAWarehouseAffectsTheJobsThatUseItsDataSets() {
        JobSpec.Input input = new JobSpec.Input("", new JobSpec.DataSetRef("s3://bucket/sets", "a"), "data:a");
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("x"),
                List.of(),
                List.of(),
                List.of(input),
                Optional.empty(),
                JobSpec.Options.DEFAULT);
        assertThat(new StorageOutage(w1.worker(), "s3://bucket", "timed out").affects(spec))
                .isTrue();
        assertThat(new StorageOutage(w1.worker(), "s3://other", "timed out").affects(spec))
                .isFalse();
    }

    @Test
    void startedAttemptsLeaveAHangingWorkerUnlessSpeculationCanRescueThem() {
        AttemptId map = world.run(map(world.planned(w2, 1, 1), 0), w1);
        AttemptId plan = world.run(new TaskId(world.submit(), TaskKind.PLAN, 0), w1);

        assertThat(releasedFromW1(Unavailability.EXECUTOR_HANGS)).containsExactly(plan);
        assertThat(releasedFromW1(Unavailability.DISK_HANGS)).containsExactlyInAnyOrder(map, plan);
    }

    private List<AttemptId> releasedFromW1(Unavailability reason) {
        return Availability.of(world.state(), List.of(), Map.of(), Set.of(), Map.of(w1.worker(), reason))
                .releases(world.state())
                .stream()
                .map(Command.ReleaseAttempt::attempt)
                .toList();
    }

    @Test
    void workerThatCannotWorkGetsNoTasksUnlessNoOtherCan() {
        Map<WorkerId, Unavailability> hanging = new TreeMap<>(Map.of(w1.worker(), Unavailability.DISK_HANGS));
        assertThat(out(Availability.of(world.state(), List.of(), Map.of(), Set.of(), hanging)))
                .containsExactly("w1");

        world.state().workers().forEach(worker -> hanging.put(worker.id(), Unavailability.EXECUTOR_HANGS));
        assertThat(out(Availability.of(world.state(), List.of(), Map.of(), Set.of(), hanging)))
                .isEmpty();
    }
}
