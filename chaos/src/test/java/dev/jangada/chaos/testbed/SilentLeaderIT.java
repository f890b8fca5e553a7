package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.inject.NetworkFaults;
import dev.jangada.chaos.inject.NodeFaults;
import dev.jangada.chaos.report.Percentiles;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.MastersStatus.Failover;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests a leader whose host fails without closing its connections. */
class SilentLeaderIT {
    /** Each kind of failure occurs twice. {@code -Dleader.failures=20} gives a median that is worth quoting. */
    private static final int FAILURES = Integer.getInteger("leader.failures", 4);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeAll
    static void requireBed() {
        TestBedRequirement.check();
    }

    private TestBedCluster cluster() throws IOException {
        return TestBedCluster.create(directory, new LocalCluster.Size(3, 2, 2, "process"));
    }

    @Test
    void unpluggedLeaderCostsNoFenceAndNoWork() throws Exception {
        try (TestBedCluster cluster = cluster();
                PageRankTrial trial = new PageRankTrial(cluster, 500, 4)) {
            cluster.start();
            PageRankTrial.Outcome outcome =
                    trial.run((faults, roles) -> faults.unplug(roles.leader().orElseThrow()));
            assertThat(outcome.cost().losses()).isEmpty();
            assertThat(outcome.job().failovers()).isPositive();
            assertThat(cluster.jangada("jobs", "list").output())
                    .contains(outcome.job().id());
        }
    }

    /** The target is a median of 3 s. Times depend on the machine, so they are printed and not asserted. */
    @Test
    @LongForm
    void measuresTheTimeUntilTheNextAssignment() throws Exception {
        try (TestBedCluster cluster = cluster();
                Jangada client = Jangada.connect(cluster.masterAddresses())) {
            cluster.start();
            List<Duration> times = new ArrayList<>();
            for (int failure = 0; failure < FAILURES; failure++) {
                times.add(timeToNextAssignment(cluster, client, failure));
            }
            System.out.printf(
                    "From a silent failure of the leader (stopped and unplugged in turn) to the next assignment:"
                            + " median %d ms, target 3000 ms; all: %s%n",
                    Percentiles.of(times).p50(),
                    times.stream().map(Duration::toMillis).toList());
        }
    }

    private static Duration timeToNextAssignment(TestBedCluster cluster, Jangada client, int number) throws Exception {
        assertThat(cluster.health().awaitHealthy(Timeouts.LONG)).isEmpty();
        JobHandle job = client.submit(Job.builtIn("pause")
                .arg("tasks", "1000")
                .arg("millis", "200")
                .output(cluster.data().resolve("pause-" + number)));
        PageRankTrial.poll(
                "tasks finish", () -> job.status().stages().stream().anyMatch(stage -> stage.committed() > 8));
        String leader = PageRankTrial.awaitLeader(cluster).leader().orElseThrow();
        Instant failed = Instant.now();
        Injection fault = (number % 2 == 0
                        ? new NodeFaults(cluster).pause(leader)
                        : new NetworkFaults(cluster).unplug(leader))
                .orElseThrow();
        Instant assigned = PageRankTrial.polling("a new leader assigns a task")
                .until(() -> nextAssignment(client, leader, failed), Optional::isPresent)
                .orElseThrow();
        fault.heal();
        var unused = job.cancel("measured");
        return Duration.between(failed, assigned);
    }

    /** Returns the time of the new leader's first assignment. All hosts of a test bed share this process's clock. */
    private static Optional<Instant> nextAssignment(Jangada client, String oldLeader, Instant failed) {
        Optional<Failover> failover = client.masters()
                .lastFailover()
                .filter(last -> !last.leader().equals(oldLeader) && last.at().isAfter(failed));
        return failover.flatMap(last -> last.firstAssignment().map(last.at()::plus));
    }
}
