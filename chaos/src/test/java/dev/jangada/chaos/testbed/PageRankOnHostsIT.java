package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.jangada.chaos.check.Loss;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.inject.NetworkFaults.Direction;
import dev.jangada.chaos.inject.NodeFaults;
import dev.jangada.chaos.testbed.PageRankTrial.Fault;
import dev.jangada.chaos.testbed.PageRankTrial.Outcome;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs PageRank on separate hosts under each kind of fault, and prints a table of the cost of each fault. */
@LongForm
class PageRankOnHostsIT {
    private static final List<String> MASTERS = List.of("m1", "m2", "m3");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static TestBedCluster cluster;
    private static PageRankTrial trial;
    private static Outcome undisturbed;

    @BeforeAll
    static void runUndisturbed() throws Exception {
        TestBedRequirement.check();
        cluster = TestBedCluster.create(directory, new LocalCluster.Size(MASTERS.size(), 2, 2, "process"));
        trial = new PageRankTrial(cluster, 20_000, 6);
        cluster.start();
        undisturbed =
                trial.run((faults, roles) -> Optional.of(new Injection("nothing happens", Impact.NONE, () -> {})));
        System.out.println("| fault | recovery, s | job, s | fences | single tasks run again | rollbacks"
                + " | extra attempts |\n|---|---|---|---|---|---|---|");
        print("none", undisturbed);
    }

    @AfterAll
    static void closeCluster() throws IOException {
        if (trial != null) {
            trial.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String leader(Roles roles) {
        return roles.leader().orElseThrow();
    }

    static Stream<Named<Fault>> faults() {
        return Stream.of(
                named("leader stopped", (on, now) -> new NodeFaults(cluster).pause(leader(now))),
                named("leader unplugged", (on, now) -> on.unplug(leader(now))),
                named("leader cut from the other masters", (on, now) -> on.cut(leader(now), now.followers())),
                named(
                        "leader cannot send to the other masters",
                        (on, now) -> on.cut(leader(now), now.followers(), Direction.OUTGOING)),
                named(
                        "leader cannot hear the other masters",
                        (on, now) -> on.cut(leader(now), now.followers(), Direction.INCOMING)),
                named(
                        "leader cut from one follower",
                        (on, now) -> on.cut(leader(now), now.followers().subList(0, 1))),
                named("leader cut from all workers", (on, now) -> on.cut(leader(now), now.workers())),
                named(
                        "follower cut from all workers",
                        (on, now) -> on.cut(now.followers().get(0), now.workers())),
                named("worker cannot send to the masters", (on, now) -> on.cut("w1", MASTERS, Direction.OUTGOING)),
                named("worker cannot hear the masters", (on, now) -> on.cut("w1", MASTERS, Direction.INCOMING)),
                named("worker cut from the other worker", (on, now) -> on.cut("w1", List.of("w2"))),
                named("slow link of the leader, 1 Mbit/s", (on, now) -> on.limit(List.of(leader(now)), 1_000)),
                named("slow link of a worker, 2 Mbit/s", (on, now) -> on.limit(List.of("w1"), 2_000)),
                named("full disk of the leader", (on, now) -> new NodeFaults(cluster).fillDisk(leader(now))),
                named("full disk of a worker", (on, now) -> new NodeFaults(cluster).fillDisk("w1")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void faultChangesNoOutputAndCostsOnlyWhatItTouches(Fault fault, TestInfo test) throws Exception {
        check(test.getDisplayName(), trial.run(fault));
    }

    @Test
    void workerCutFromTheLeaderKeepsItsWork() throws Exception {
        Outcome outcome = trial.run((on, now) -> on.cut("w1", List.of(leader(now))));
        check("worker cut from the leader", outcome);
        assertThat(outcome.cost().losses()).isEmpty();
    }

    @Test
    void workersKeepTheirWorkWhileAllMastersAreCutFromThem() throws Exception {
        Outcome outcome = trial.run((on, now) -> {
            for (String master : MASTERS) {
                cluster.bed().cut(master, now.workers());
            }
            return Optional.of(new Injection("no master reaches a worker", Impact.on(MASTERS), cluster.bed()::heal));
        });
        check("all masters cut from all workers for 20 s", outcome);
    }

    /** Shows that the costs are really measured: this fault must cost something. */
    @Test
    void workerCutFromAllMastersIsSuspectedAndItsWorkRunsAgain() throws Exception {
        Outcome outcome = trial.run((on, now) -> on.cut("w1", MASTERS));
        check("worker cut from all masters", outcome);
        assertThat(outcome.cost().count(Loss.Kind.FENCE)).isPositive();
        assertThat(outcome.cost().losses())
                .anyMatch(
                        loss -> loss.kind() != Loss.Kind.FENCE && loss.workers().contains("w1"));
    }

    private static void check(String name, Outcome outcome) {
        print(name, outcome);
        assertThat(outcome.parts().equals(undisturbed.parts()))
                .as("the output equals that of the undisturbed run")
                .isTrue();
        assertThat(outcome.violations()).isEmpty();
    }

    private static void print(String name, Outcome outcome) {
        System.out.printf(
                "| %s | %.1f | %.1f | %d | %d | %d | %d |%n",
                name,
                outcome.recovery().toMillis() / 1000.0,
                outcome.job().duration().orElseThrow().toMillis() / 1000.0,
                outcome.cost().count(Loss.Kind.FENCE),
                outcome.cost().count(Loss.Kind.TASKS),
                outcome.cost().count(Loss.Kind.ROLLBACK),
                outcome.job().attempts().started()
                        - undisturbed.job().attempts().started());
    }
}
