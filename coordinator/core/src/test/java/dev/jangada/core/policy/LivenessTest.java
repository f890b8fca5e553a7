package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.policy.Liveness.LastContact;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final Liveness liveness = new Liveness(5_000, 1_000);
    private final Map<WorkerId, LastContact> seen = new TreeMap<>();

    @Test
    void noWorkerIsSuspectedDuringTheGracePeriod() {
        seen.put(w1.worker(), new LastContact(0, false));
        assertThat(liveness.overdue(world.state(), seen, 10_000, 9_999)).isEmpty();
        assertThat(liveness.overdue(world.state(), seen, 10_000, 10_000)).hasSize(1);
    }

    @Test
    void workerThatWasHeardKeepsItsGracePeriod() {
        seen.put(w1.worker(), new LastContact(6_000, false));
        assertThat(liveness.overdue(world.state(), seen, 10_000, 9_999)).isEmpty();
        assertThat(liveness.overdue(world.state(), seen, 10_000, 10_000)).hasSize(1);
    }

    @Test
    void workerThatNeverCameIsSuspectedAfterTheGrace() {
        assertThat(liveness.overdue(world.state(), seen, 10_000, 10_000))
                .containsExactly(new Command.SuspectWorker(w1, WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER)));
    }

    @Test
    void silentWorkerIsSuspectedByItsLease() {
        seen.put(w1.worker(), new LastContact(10_000, true));
        assertThat(liveness.overdue(world.state(), seen, 0, 15_000)).isEmpty();
        assertThat(liveness.overdue(world.state(), seen, 0, 15_001))
                .containsExactly(new Command.SuspectWorker(w1, WorkerLoss.silentFor(5001)));
    }

    @Test
    void brokenConnectionLeavesLessTime() {
        seen.put(w1.worker(), new LastContact(10_000, false));
        assertThat(liveness.overdue(world.state(), seen, 0, 11_000)).isEmpty();
        assertThat(liveness.overdue(world.state(), seen, 0, 11_001))
                .containsExactly(new Command.SuspectWorker(w1, new WorkerLoss(WorkerLoss.Kind.DISCONNECTED, 1001)));
    }

    @Test
    void leaderThatHearsNoneOfSeveralWorkersSuspectsItselfForAMinute() {
        WorkerRef w2 = world.worker("w2");
        seen.put(w1.worker(), new LastContact(10_000, true));
        assertThat(liveness.isLeaderCutOff(world.state(), seen, 15_000))
                .as("one worker")
                .isFalse();
        seen.put(w2.worker(), new LastContact(10_000, false));
        assertThat(liveness.isLeaderCutOff(world.state(), seen, 15_000))
                .as("one hung up")
                .isFalse();
        seen.put(w2.worker(), new LastContact(14_000, true));
        assertThat(liveness.isLeaderCutOff(world.state(), seen, 15_000))
                .as("one is heard")
                .isFalse();
        assertThat(liveness.isLeaderCutOff(world.state(), seen, 17_000)).isTrue();
        assertThat(liveness.isLeaderCutOff(world.state(), seen, 74_000)).isTrue();
        assertThat(liveness.isLeaderCutOff(world.state(), seen, 74_001)).isFalse();
    }

    @Test
    void suspectedWorkerIsNotSuspectedAgain() {
        world.apply(new Command.SuspectWorker(w1, WorkerLoss.silentFor(5_000)));
        assertThat(liveness.overdue(world.state(), seen, 0, 10_000)).isEmpty();
    }
}
