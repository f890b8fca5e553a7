package dev.jangada.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests masters and workers that answer but cannot work. Each must be named with its cause, and lose its work to
 * others.
 */
class StuckNodesIT {
    private static final String SYNC = "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream#flush";

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2).inProcess();

    private static Job pause(String output, int tasks) {
        return Job.builtIn("pause")
                .output(cluster.data().resolve(output))
                .arg("tasks", String.valueOf(tasks))
                .arg("millis", "50");
    }

    private static void awaitProblem(String text) {
        try (MasterClient client =
                new MasterClient(MasterAddresses.parse(cluster.masterAddresses()), Timeouts.MEDIUM)) {
            await().atMost(Timeouts.MEDIUM)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(
                                    client.ask(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                                            .getProblemsList())
                            .extracting(Problem::getMessage)
                            .anyMatch(message -> message.contains(text)));
        }
    }

    private static void assertLeaderMakesWay(Hook fault, String output, UnaryOperator<String> problem) {
        String leader = cluster.leader();
        cluster.hook(leader, fault);
        JobHandle job = cluster.submit(pause(output, 100));

        awaitProblem(problem.apply(leader));
        cluster.awaitThat("another master leads", () -> !cluster.leader().equals(leader));
        job.await(Timeouts.LONG);
        cluster.unhook(leader);
    }

    @Test
    void leaderWithASlowDiskHandsOver() {
        assertLeaderMakesWay(
                Hook.delay(SYNC, Position.ENTRY, Duration.ofSeconds(3)),
                "slow",
                id -> "The disk of master " + id + " is slow");
    }

    @Test
    @LongForm
    void leaderWhoseDiskHangsIsReplaced() {
        assertLeaderMakesWay(Hook.pause(SYNC, Position.ENTRY), "hanging", id -> "The disk of master " + id + " hangs");
    }

    @Test
    @LongForm
    void leaderWhoseLoopIsStuckIsReplaced() {
        assertLeaderMakesWay(
                Hook.pause("dev.jangada.master.leader.LeaderTerm#act", Position.ENTRY),
                "stuck",
                id -> "Master " + id + " answers, but its scheduler");
    }

    @Test
    void workerWhoseDiskHangsLosesItsTasks() {
        cluster.hook("w1", Hook.pause("dev.jangada.protocol.DiskProbe#write", Position.ENTRY));
        awaitProblem("Worker w1 answers, but its disk does not finish writes");

        JobHandle job = cluster.submit(pause("elsewhere", 40));
        cluster.awaitThat("the job has ended", () -> {
            assertThat(cluster.client().workers())
                    .filteredOn(worker -> worker.id().equals("w1"))
                    .allMatch(worker -> worker.liveAttempts() == 0);
            return job.status().state() == JobState.SUCCEEDED;
        });
        cluster.unhook("w1");
    }
}
