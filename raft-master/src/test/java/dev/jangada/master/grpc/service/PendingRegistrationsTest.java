package dev.jangada.master.grpc.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.JobObserver;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.LogClock;
import dev.jangada.protocol.RefusalCounter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PendingRegistrationsTest {
    private static final MasterAddress OTHER = new MasterAddress("m2", "127.0.0.1:1", "127.0.0.1:2", "");
    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final FakeReplicatedCore core = new FakeReplicatedCore();
    private final CurrentLeadership seat = new CurrentLeadership(
            core,
            new LeaderContext(
                    "m1",
                    "test",
                    "life1",
                    LeaderSettings.DEFAULT,
                    LogClock::monotonicMillis,
                    System::currentTimeMillis,
                    JobObserver.NONE,
                    (code, message, cause) -> {}));
    private final RequestGuard gate = new RequestGuard("test", core, seat, new RefusalCounter());
    private final List<String> answered = new CopyOnWriteArrayList<>();
    private PendingRegistrations hellos = new PendingRegistrations(gate, FOR_EVER);

    @AfterEach
    void stop() {
        hellos.close();
        seat.end("the test is over");
    }

    private void ask(String worker, long seenTerm) {
        hellos.answer(seenTerm, () -> answered.add(worker));
    }

    @Test
    void workersWaitUntilThisMasterLeads() {
        core.leaderless();
        ask("w1", 1);
        ask("w2", 0);
        assertThat(answered).isEmpty();
        seat.leading(core.nextTerm(), 0);
        await().untilAsserted(() -> assertThat(answered).containsExactly("w1", "w2"));
        ask("w3", 1);
        assertThat(answered).endsWith("w3");
    }

    @Test
    void leaderThatIsNewToAWorkerIsNamedAtOnce() {
        core.lose(OTHER); // in term 2
        core.silentFor(FOR_EVER.toMillis());
        ask("w1", 1);
        assertThat(answered).containsExactly("w1");
    }

    @Test
    void leaderThatAWorkerHasLostIsNamedOnceItIsHeardAgain() {
        core.lose(OTHER);
        core.silentFor(FOR_EVER.toMillis());
        ask("w1", 2);
        assertThat(answered).isEmpty();
        core.silentFor(1);
        await().untilAsserted(() -> assertThat(answered).containsExactly("w1"));
    }

    @Test
    void waitingTimesOut() {
        hellos.close();
        hellos = new PendingRegistrations(gate, Duration.ofMillis(1));
        core.leaderless();
        ask("w1", 1);
        await().untilAsserted(() -> assertThat(answered).containsExactly("w1"));
    }

    @Test
    void closeAnswersAllWaitingWorkers() {
        core.leaderless();
        ask("w1", 1);
        hellos.close();
        ask("w2", 1);
        assertThat(answered).containsExactly("w1", "w2");
    }

    @Test
    void workersBeyondTheLimitAreAnsweredImmediately() {
        core.leaderless();
        for (int i = 0; i < PendingRegistrations.MAX_WAITING; i++) {
            ask("waits", 1);
        }
        ask("w1", 1);
        assertThat(answered).containsExactly("w1");
    }
}
