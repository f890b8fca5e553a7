package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.integration.jobs.RandomStamps;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.integration.support.Parts;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import dev.jangada.testsupport.LongForm;
import dev.jangada.worker.Worker;
import dev.jangada.worker.WorkerConfiguration;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests faults of a worker at critical points of a job. The fault hits w1, and w2 finishes the job. */
@Tag("processes")
class WorkerFaultIT {
    private static final String VICTIM = "w1";
    private static final String OTHER = "w2";
    private static final Hook BEFORE_FETCH = Hook.pause("dev.jangada.worker.task.ReduceAttempt#run", Position.ENTRY);

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 2).slots(3).inProcess();

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    @BeforeAll
    static void runUndisturbed() {
        RUNS.undisturbed();
    }

    @Test
    @LongForm
    @Tag("scenario:worker-killed-in-map")
    void workerThatIsKilledInMidMap() {
        JobHandle job = RUNS.startGated("in-map");
        cluster.kill(RUNS.busyWorker());
        RUNS.openGate("in-map");
        RUNS.awaitSameWithWorkDoneAgain("in-map", job);
        assertThat(job.status().attempts().lost()).isPositive();
    }

    private static void assertSurvivesHalt(String name, Hook hook) {
        cluster.hook(VICTIM, hook);
        JobHandle job = RUNS.start(name);
        RUNS.awaitSameWithWorkDoneAgain(name, job);
        cluster.awaitReached(VICTIM, hook);
        assertThat(cluster.cluster().pid(VICTIM)).isEmpty();
    }

    @Test
    @LongForm
    @Tag("scenario:worker-killed-output-unreported")
    void workerThatIsKilledBeforeItReportsAnOutput() {
        assertSurvivesHalt("unreported", Hook.halt("dev.jangada.worker.local.JobDirectory#keep", Position.EXIT));
    }

    /** The victim may also have planned the job, so only its second commit is certain to be a map task. */
    @Test
    @LongForm
    @Tag("scenario:worker-killed-report-unacked")
    void workerThatIsKilledBeforeItsCommitIsAcknowledged() {
        Hook acknowledged = Hook.halt("dev.jangada.worker.session.WorkerCore#settle", Position.ENTRY);
        assertSurvivesHalt("unacknowledged", acknowledged.onTime(2));
    }

    /** Starts a job, and pauses its first reduce task on w2 before any map output is fetched. */
    private static JobHandle startAndStopBeforeFetch(String name) {
        cluster.hook(VICTIM, BEFORE_FETCH);
        cluster.hook(OTHER, BEFORE_FETCH);
        JobHandle job = RUNS.start(name);
        cluster.awaitReached(OTHER, BEFORE_FETCH);
        assertThat(RUNS.worker(VICTIM).outputs()).isPositive();
        return job;
    }

    @Test
    @Tag("scenario:worker-killed-before-fetch")
    void workerThatIsKilledBeforeItsOutputsAreFetched() {
        JobHandle job = startAndStopBeforeFetch("before-fetch");
        cluster.kill(VICTIM);
        cluster.release(OTHER, BEFORE_FETCH);
        RUNS.awaitSameWithWorkDoneAgain("before-fetch", job);
    }

    @Test
    @Tag("scenario:worker-restart-same-address")
    void workerThatStartsAgainUnderItsIdAndAddress() {
        long epoch = RUNS.worker(VICTIM).epoch();
        int losses = RUNS.worker(VICTIM).recentLosses();
        String address = RUNS.worker(VICTIM).address();
        JobHandle job = startAndStopBeforeFetch("restarted");
        cluster.kill(VICTIM);
        cluster.unhook(VICTIM);
        cluster.start(VICTIM);
        cluster.awaitThat(
                "it is back",
                () -> RUNS.worker(VICTIM).recentLosses() > losses
                        && RUNS.worker(VICTIM).attached());
        assertThat(RUNS.worker(VICTIM).address()).isEqualTo(address);
        assertThat(RUNS.worker(VICTIM).epoch()).isEqualTo(epoch);
        cluster.release(OTHER, BEFORE_FETCH);
        RUNS.awaitSame("restarted", job);
    }

    /**
     * The victim's session is paused after an attempt has ended and before it is reported. A map task on the other
     * worker is paused too, so the job cannot end first.
     */
    @Test
    @LongForm
    @Tag("scenario:worker-stopped-past-lease")
    void commitOfAWorkerThatWasSuspendedPastItsLeaseIsRefused() {
        JobHandle job = RUNS.startGated("past-lease");
        String victim = RUNS.busyWorker();
        String other = victim.equals(VICTIM) ? OTHER : VICTIM;
        Hook ended = Hook.pause("dev.jangada.worker.session.WorkerCore#finished", Position.EXIT);
        Hook afterMap = Hook.pause("dev.jangada.worker.local.JobDirectory#keep", Position.ENTRY);
        cluster.hook(victim, ended);
        cluster.hook(other, afterMap);
        RUNS.openGate("past-lease");
        cluster.awaitReached(victim, ended);
        cluster.pause(victim);
        cluster.awaitThat("it is suspected", () -> RUNS.worker(victim).state().equals("SUSPECTED"));
        cluster.release(victim, ended);
        cluster.resume(victim);
        cluster.awaitThat(
                "it is back",
                () -> RUNS.worker(victim).state().equals("ACTIVE")
                        && RUNS.worker(victim).attached());
        assertThat(job.status().isTerminal()).isFalse();
        cluster.release(other, afterMap);
        RUNS.awaitSameWithWorkDoneAgain("past-lease", job);
        assertThat(job.status().attempts().lost()).isPositive();
    }

    @Test
    @Tag("scenario:worker-two-with-one-id")
    @LongForm
    void secondWorkerWithAnIdReplacesTheFirst(@TempDir Path directory) throws Exception {
        JobHandle job = RUNS.startGated("twins");
        long epoch = RUNS.worker(VICTIM).epoch();
        MasterAddresses masters = MasterAddresses.parse(cluster.masterAddresses());
        Path keys = cluster.cluster().directory().resolve("security/worker/" + VICTIM);
        WorkerConfiguration twin = WorkerConfiguration.of(
                        VICTIM,
                        masters.addresses().stream().map(Object::toString).toList(),
                        directory.resolve("twin"))
                .inProcess(1)
                .securedBy(
                        masters.security().equals(Security.NONE) ? Security.NONE : Security.of(Credentials.in(keys)));
        try (Worker second = Worker.start(twin)) {
            cluster.awaitThat(
                    "the second is in, on port " + second.shufflePort(),
                    () -> RUNS.worker(VICTIM).epoch() > epoch);
            cluster.awaitThat(
                    "the first has ended", () -> cluster.cluster().pid(VICTIM).isEmpty());
            assertThat(cluster.log(VICTIM)).contains("Another process runs as worker w1");
            RUNS.openGate("twins");
            RUNS.awaitSameWithWorkDoneAgain("twins", job);
        }
    }

    /** One reduce task has not started to read when the others have committed results from the first map attempts. */
    @Test
    @Tag("scenario:worker-random-map")
    void outputsOfRandomMapsAreAllOfOneVersion() {
        Hook first = BEFORE_FETCH.onTime(1);
        cluster.hook(OTHER, first);
        Path output = cluster.data().resolve("random");
        JobHandle job = cluster.submit(RandomStamps.to(output));
        cluster.awaitReached(OTHER, first);
        cluster.awaitThat(
                "all other reduces are done",
                () -> GeneratedRuns.committed(job, Stage.REDUCE) == RandomStamps.REDUCES - 1);
        assertThat(RUNS.worker(VICTIM).outputs()).isPositive();
        cluster.kill(VICTIM);
        cluster.awaitThat("it is suspected", () -> RUNS.worker(VICTIM).state().equals("SUSPECTED"));
        cluster.release(OTHER, first);
        JobStatus end = job.await();
        assertThat(end.attempts().started()).isGreaterThan(RandomStamps.MAPS + RandomStamps.REDUCES + 2);
        List<String> lines =
                Parts.of(output).values().stream().flatMap(String::lines).toList();
        assertThat(lines).hasSize(RandomStamps.KEYS).allMatch(line -> line.split(" ", -1).length == RandomStamps.MAPS);
        assertThat(lines.stream()
                        .map(line -> line.substring(line.indexOf('\t')))
                        .distinct())
                .hasSize(1);
    }
}
