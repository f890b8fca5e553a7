package dev.jangada.core.policy;

import static dev.jangada.core.policy.ExitDetector.Answer.ACCEPTED;
import static dev.jangada.core.policy.ExitDetector.Answer.REFUSED;
import static dev.jangada.core.policy.ExitDetector.Answer.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.JobId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.ExitDetector.Answer;
import dev.jangada.core.policy.ExitDetector.Probe;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The absent worker is w1. It holds a map output, which was committed at 2 s. */
class ExitDetectorTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final WorkerRef w2 = world.worker("w2");
    private final WorkerRef w3 = world.worker("w3");
    private final Set<WorkerId> connected = new TreeSet<>(List.of(w1.worker(), w2.worker(), w3.worker()));
    private ExitDetector detector = new ExitDetector();
    private long now = 2_000;

    @BeforeEach
    void commitAMap() {
        world.at(now);
        JobId job = world.planned(w2, 1, 1);
        world.commitMap(world.run(new TaskId(job, TaskKind.MAP, 0), w1), w1);
        assertThat(after(1_000)).as("while all are connected").isEmpty();
    }

    private List<Probe> after(long millis) {
        now += millis;
        world.at(now);
        Map<WorkerId, Long> running = new TreeMap<>();
        connected.forEach(worker -> running.put(worker, now));
        return detector.review(world.state(), connected, running, now);
    }

    private List<Probe> disconnect() {
        connected.remove(w1.worker());
        return after(0);
    }

    private void answer(List<Probe> probes, Answer... answers) {
        for (int i = 0; i < answers.length; i++) {
            detector.answered(probes.get(i).witness(), probes.get(i).id(), answers[i], now);
        }
        after(0);
    }

    private boolean hasEnded() {
        return detector.hasEnded(world.state().worker(w1.worker()).orElseThrow());
    }

    private void suspect() {
        world.apply(new Command.SuspectWorker(w1, WorkerLoss.of(WorkerLoss.Kind.DISCONNECTED)));
    }

    private Map<WorkerId, Long> outlived() {
        return detector.outlived(world.state(), connected, now);
    }

    @Test
    void brokenConnectionAndTwoRefusalsProveTheEndAtOnce() {
        List<Probe> probes = disconnect();
        assertThat(probes).extracting(Probe::witness).containsExactlyInAnyOrder(w2.worker(), w3.worker());
        assertThat(probes).extracting(Probe::address).containsOnly("w1:1");
        answer(probes, REFUSED, REFUSED);
        assertThat(hasEnded()).isTrue();
        assertThat(after(60_000)).as("further probes").isEmpty();
    }

    @Test
    void brokenConnectionAloneProvesNothing() {
        answer(disconnect(), UNKNOWN, UNKNOWN);
        answer(after(1_000), ACCEPTED, ACCEPTED);
        after(60_000);
        assertThat(hasEnded()).isFalse();
    }

    @Test
    void portThatClosesAfterTheConnectionIsFoundInTheNextRound() {
        answer(disconnect(), ACCEPTED, REFUSED);
        answer(after(40), REFUSED, REFUSED);
        assertThat(hasEnded()).isTrue();
    }

    @Test
    void oneRefusalCountsOnceNobodyHasObjected() {
        answer(disconnect(), REFUSED);
        after(ExitDetector.OBJECTION_MILLIS - 1);
        assertThat(hasEnded()).isFalse();
        after(1);
        assertThat(hasEnded()).isTrue();
    }

    @Test
    void witnessBehindARejectingFirewallIsOutweighedInEitherOrder() {
        answer(disconnect(), REFUSED, ACCEPTED);
        answer(after(1_000), ACCEPTED, REFUSED);
        after(1_000);
        assertThat(hasEnded()).isFalse();
    }

    @Test
    void answerCountsOnlyFromItsWitnessAndForItsAbsence() {
        List<Probe> probes = disconnect();
        probes.forEach(probe -> detector.answered(new WorkerId("w4"), probe.id(), REFUSED, now));
        after(1_000);
        assertThat(hasEnded()).isFalse();
        detector.greeted(w1.worker(), "w1");
        answer(probes, REFUSED, REFUSED);
        after(1_000);
        assertThat(hasEnded()).isFalse();
    }

    @Test
    void newLeaderGivesAWorkerAMomentToArrive() {
        detector = new ExitDetector();
        answer(disconnect(), REFUSED, REFUSED);
        after(ExitDetector.OBJECTION_MILLIS - 1);
        assertThat(hasEnded()).isFalse();
        after(1);
        assertThat(hasEnded()).isTrue();
        suspect();
        assertThat(outlived()).containsExactly(Map.entry(w1.worker(), ExitDetector.OBJECTION_MILLIS));
    }

    @Test
    void newLeaderContinuesTheWaitOfTheEarlierOne() {
        suspect();
        now += 5_000;
        detector = new ExitDetector();
        answer(disconnect(), REFUSED, REFUSED);
        after(1_000);
        assertThat(outlived()).containsExactly(Map.entry(w1.worker(), 6_000L));
    }

    @Test
    void portIsNotBelievedAgainUntilTheWorkerHasANewProcess() {
        answer(disconnect(), REFUSED, REFUSED);
        detector.greeted(w1.worker(), "w1");
        assertThat(after(1_000)).isEmpty();
        assertThat(hasEnded()).isFalse();
        world.restart(w1);
        assertThat(after(0)).hasSize(2);
    }

    @Test
    void workersThatRestartedWithItHaveNotOutlivedIt() {
        answer(disconnect(), REFUSED, REFUSED);
        suspect();
        after(100);
        world.restart(w2);
        assertThat(outlived()).containsOnlyKeys(w1.worker());
        world.restart(w3);
        assertThat(outlived()).isEmpty();

        detector = new ExitDetector();
        answer(after(100), REFUSED, REFUSED);
        after(1_000);
        assertThat(hasEnded()).isTrue();
        assertThat(outlived()).as("under a new leader").isEmpty();
    }

    @Test
    void probesAreBoundedForEachWitnessAndGrowRare() {
        int probes = disconnect().size();
        for (int tick = 0; tick < 300; tick++) {
            probes += after(200).size();
        }
        assertThat(probes).as("in a minute").isBetween(10, 30);

        after(60_000);
        for (int i = 0; i < 100; i++) {
            world.worker("absent" + i);
        }
        assertThat(after(20_000)).hasSize(2 * ExitDetector.MAX_PROBES_PER_WITNESS);
        assertThat(after(1_000)).isEmpty();
    }
}
