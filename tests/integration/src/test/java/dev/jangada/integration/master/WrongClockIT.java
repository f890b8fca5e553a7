package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.cluster.FakeClock;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.chaos.mix.BrokenJob;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests clocks that are wrong by days, while one job is held and another has a deadline. */
@Tag("processes")
class WrongClockIT {
    private static final Duration ERROR = Duration.ofDays(2);

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 1).slots(6).inProcess();

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    @Test
    void wrongClocksAreNamedAndDestroyNothing() throws IOException {
        FakeClock clock = FakeClock.in(cluster.data().resolve("wrong.clock")).orElseThrow(Tool.LIBFAKETIME::missing);
        String wrong = cluster.followers().get(0);
        clock.set(ERROR);
        cluster.cluster().overrideOptions(wrong, clock::on);
        cluster.restart(wrong);

        Instant began = Instant.now();
        JobHandle held = cluster.client()
                .submit(Job.of(BrokenJob.class)
                        .input(Files.writeString(cluster.data().resolve("in.txt"), "a\n")
                                .toString())
                        .output(RUNS.output("held").toString())
                        .holdAfter(Duration.ZERO));
        JobHandle running = cluster.submit(RUNS.gatedJob("running").deadline(Duration.ofHours(12)));
        cluster.awaitThat("the job is held", () -> held.status().state() == JobState.HELD);
        cluster.awaitHealthy();

        try (MasterClient masters =
                new MasterClient(MasterAddresses.parse(cluster.masterAddresses()), Timeouts.MEDIUM)) {
            masters.transferLeadership(wrong);
            awaitProblem(masters, "The clock of master " + wrong, "ahead of the clocks of 3 of the 4 nodes.");
            assertThat(held.status().state()).isEqualTo(JobState.HELD);
            assertThat(running.status().isTerminal()).isFalse();

            clock.set(ERROR.negated());
            awaitProblem(masters, "The clock of master " + wrong, "behind the clocks of 3 of the 4 nodes.");
            try (MasterClient fresh =
                    new MasterClient(MasterAddresses.parse(cluster.masterAddresses()), Timeouts.MEDIUM)) {
                // In a secure cluster, the leader's clock is now before the start of every certificate.
                assertThat(clockProblems(fresh)).hasSize(1);
            }
            clock.set(ERROR);
            RUNS.openGate("running");
            JobStatus end = running.await(Timeouts.LONG);

            Duration slack = Duration.ofHours(1);
            assertThat(end.duration().orElseThrow()).isLessThan(slack);
            assertThat(end.times().finished().orElseThrow()).isBetween(began.minus(slack), began.plus(slack));
            assertThat(held.status().state()).isEqualTo(JobState.HELD);

            clock.set(Duration.ZERO);
            cluster.awaitThat(
                    "no clock is reported", () -> clockProblems(masters).isEmpty());
        }
        held.cancel("the test is over");
        cluster.awaitThat("it has ended", () -> held.status().isTerminal());
    }

    private static void awaitProblem(MasterClient masters, String start, String end) {
        cluster.awaitThat("the status says: " + start + " ... " + end, () -> {
            List<String> messages = clockProblems(masters);
            return messages.size() == 1
                    && messages.get(0).startsWith(start)
                    && messages.get(0).endsWith(end);
        });
    }

    private static List<String> clockProblems(MasterClient masters) {
        return masters
                .query(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                .getProblemsList()
                .stream()
                .filter(problem -> problem.getKind().equals("CLOCK_WRONG"))
                .map(Problem::getMessage)
                .toList();
    }
}
