package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.cluster.FakeClock;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.support.FakeTimeProbe;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.integration.support.GeneratedWords;
import dev.jangada.integration.support.JobJar;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests wall clocks that jump forward and back by an hour while a job runs. */
@Tag("processes")
class TimeFaultIT {
    private static final String WORKER = "w1";
    private static final List<Duration> JUMPS = List.of(Duration.ofHours(1), Duration.ofHours(-1), Duration.ZERO);
    private static final Duration SIGN_OF_LIFE = Duration.ofMillis(500);

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1).slots(6).inProcess();

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    @BeforeAll
    static void runUndisturbed() {
        RUNS.undisturbed();
    }

    private static FakeClock clock(String name) {
        return FakeClock.in(cluster.data().resolve(name + ".clock")).orElseThrow(Tool.LIBFAKETIME::missing);
    }

    /**
     * Waits for two heartbeats. If they depended on the wall clock, the next would come an hour late and the lease
     * would expire.
     */
    private static void awaitHeartbeats() {
        for (int sign = 1; sign <= 2; sign++) {
            cluster.awaitThat(
                    "the leader has not heard of it for a moment",
                    () -> lastHeard().compareTo(SIGN_OF_LIFE) > 0);
            cluster.awaitThat("the leader hears of it", () -> lastHeard().compareTo(SIGN_OF_LIFE) < 0);
        }
    }

    private static Duration lastHeard() {
        return RUNS.worker(WORKER).lastHeard();
    }

    private static void assertNothingRanAgain(String name, JobHandle job) {
        JobStatus end = RUNS.awaitSame(name, job);
        assertThat(end.attempts().started()).isEqualTo(RUNS.attemptsUndisturbed());
        assertThat(end.attempts().lost() + end.attempts().failed()).isZero();
    }

    @Test
    @Tag("scenario:time-worker")
    void workerWhoseClockJumpsKeepsItsLeaseAndItsWork() {
        FakeClock clock = clock("worker");
        cluster.cluster().overrideOptions(WORKER, clock::on);
        int before = RUNS.worker(WORKER).recentLosses();
        cluster.restart(WORKER);
        // The leader may not have noticed yet that the previous process is dead.
        cluster.awaitThat(
                "another process is that worker",
                () -> RUNS.worker(WORKER).recentLosses() > before
                        && RUNS.worker(WORKER).attached());
        cluster.awaitHealthy();
        int losses = RUNS.worker(WORKER).recentLosses();
        Path noted = cluster.data().resolve("worker.time");
        JobHandle job = cluster.submit(RUNS.gatedJob("worker").arg("clock", noted.toString()));
        RUNS.awaitOnlyGated(job);
        for (Duration offset : JUMPS) {
            clock.set(offset);
            cluster.awaitThat("its clock is off by " + offset, () -> FakeTimeProbe.isOff(noted, offset));
            awaitHeartbeats();
        }
        RUNS.openGate("worker");
        assertNothingRanAgain("worker", job);
        assertThat(RUNS.worker(WORKER).recentLosses()).isEqualTo(losses);
        cluster.cluster().resetOptions(WORKER);
    }

    /** The jump must not make the client's timeout expire. */
    @Test
    @Tag("scenario:time-client")
    void clientWhoseClockJumpsWaitsForItsJobAndSeesItSucceed() throws Exception {
        FakeClock clock = clock("client");
        Path noted = cluster.data().resolve("client.time");
        Path printed = cluster.data().resolve("client.out");
        Process client = client(clock, noted, printed);
        try {
            cluster.awaitThat(
                    "its job is there",
                    () -> cluster.client().jobs(0).stream()
                            .anyMatch(job -> job.name().equals("clocked")));
            JobHandle job = cluster.client().jobs(0).stream()
                    .filter(status -> status.name().equals("clocked"))
                    .map(status -> cluster.client().job(status.id()))
                    .findFirst()
                    .orElseThrow();
            RUNS.awaitOnlyGated(job);
            for (Duration offset : JUMPS) {
                clock.set(offset);
                cluster.awaitThat("its clock is off by " + offset, () -> FakeTimeProbe.isOff(noted, offset));
                awaitHeartbeats();
                assertThat(client.isAlive()).as(Files.readString(printed)).isTrue();
            }
            RUNS.openGate("client");
            assertNothingRanAgain("client", job);
            assertThat(client.waitFor(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            assertThat(client.exitValue()).as(Files.readString(printed)).isZero();
        } finally {
            client.destroyForcibly().waitFor();
        }
    }

    private static Process client(FakeClock clock, Path noted, Path printed) throws IOException {
        Path jar = JobJar.of(cluster.data().resolve("client.jar"), GeneratedWords.class, FakeTimeProbe.class);
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        FakeTimeProbe.class.getName(),
                        noted.toString(),
                        "run",
                        "--jar=" + jar,
                        "--class=" + GeneratedWords.class.getName(),
                        "--name=clocked",
                        "--output=" + RUNS.output("client"),
                        "--arg=gate=" + cluster.data().resolve("client.gate"),
                        "--reduce-tasks=" + GeneratedWords.REDUCES,
                        "--no-speculation",
                        "--max-wait=10m",
                        "--deadline=30m",
                        "--masters=" + cluster.masterAddresses())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile());
        command.environment().putAll(clock.variables());
        return command.start();
    }
}
