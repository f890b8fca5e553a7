package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.FakeWorker;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.JobVersion;
import dev.jangada.protocol.v1.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests a worker that registers again after a long absence. Runs without threads, on a virtual clock. */
class ReturningWorkerTest {
    private static final long TICK_MILLIS = LeaderSettings.DEFAULT.tick().toMillis();
    private static final WorkerId ID = new WorkerId("w1");

    private final FakeReplicatedCore core = new FakeReplicatedCore();
    private final List<LeaderEvent> inbox = new ArrayList<>();
    private long now = 1_000_000;
    private LeaderTerm leader = lead(LeaderSettings.DEFAULT);

    private LeaderTerm lead(LeaderSettings settings) {
        LeaderContext context = new LeaderContext(
                "m1",
                "test",
                "life1",
                settings,
                () -> now,
                System::currentTimeMillis,
                JobObserver.NONE,
                (code, message, cause) -> {
                    throw new AssertionError(message, cause);
                });
        return new LeaderTerm(1, 0, core, context, new LeaderMeters(), inbox::add);
    }

    private void pass(long millis) {
        for (long passed = 0; passed < millis; passed += TICK_MILLIS) {
            now += TICK_MILLIS;
            settle();
        }
    }

    private void settle() {
        leader.act();
        while (!inbox.isEmpty()) {
            List<LeaderEvent> events = List.copyOf(inbox);
            inbox.clear();
            events.forEach(leader::take);
            leader.act();
        }
    }

    private void passALease() {
        for (long passed = 0; passed <= LeaderSettings.DEFAULT.lease().toMillis(); passed += TICK_MILLIS) {
            now += TICK_MILLIS;
            settle();
        }
    }

    private WorkerState state() {
        return core.read(state -> state.worker(ID).orElseThrow().state());
    }

    @Test
    void restartedWorkerIsNotSuspectedForItsPreviousProcess() {
        FakeWorker former = new FakeWorker("w1", "w1-a", 1);
        leader.take(new LeaderEvent.HelloReceived(former, former.hello().build()));
        settle();
        leader.take(new LeaderEvent.StreamClosed(former));
        passALease();
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);

        FakeWorker back = new FakeWorker("w1", "w1-b", 1);
        leader.take(new LeaderEvent.HelloReceived(back, back.hello().build()));
        leader.act(); // The registration is applied, but the leader has not handled the result yet.
        now += TICK_MILLIS;
        settle();
        assertThat(state()).isEqualTo(WorkerState.ACTIVE);

        passALease();
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);
    }

    @Test
    void workerThatAbandonsAHelloKeepsTheGracePeriodOfTheElection() {
        attach();
        leader = lead(LeaderSettings.DEFAULT);
        pass(1_000);
        leader.take(new LeaderEvent.StreamClosed(attach()));
        pass(8_800);
        assertThat(state()).isEqualTo(WorkerState.ACTIVE);
        pass(400);
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);
    }

    /** The new session ends the stream on which the worker still sends heartbeats, and its Welcome comes too late. */
    @Test
    void workerThatAbandonsHellosKeepsItsLease() {
        attach();
        for (int hello = 0; hello < 3; hello++) {
            leader.take(new LeaderEvent.StreamClosed(attach()));
            pass(4_800);
            assertThat(state()).isEqualTo(WorkerState.ACTIVE);
        }
        pass(400);
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);
    }

    @Test
    void workerWhoseStreamBreaksAfterAReportIsSuspectedSooner() {
        FakeWorker worker = attach();
        leader.take(new LeaderEvent.ReportReceived(worker, Report.getDefaultInstance()));
        leader.take(new LeaderEvent.StreamClosed(worker));
        pass(2_200);
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);
    }

    @Test
    void scaledLeaseOutlastsTheKeepAliveThatClosesASilentStream() {
        leader = lead(LeaderSettings.DEFAULT.scaled(10));
        FakeWorker worker = attach();
        leader.take(new LeaderEvent.ReportReceived(worker, Report.getDefaultInstance()));
        pass(15_000);
        leader.take(new LeaderEvent.StreamClosed(worker));
        pass(34_800);
        assertThat(state()).isEqualTo(WorkerState.ACTIVE);
        pass(600);
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);
    }

    private void ask(Command command) {
        leader.take(new LeaderEvent.CommandSubmitted(command, new CompletableFuture<>()));
        settle();
    }

    private FakeWorker attach(String... knownJobs) {
        FakeWorker worker = new FakeWorker("w1", "w1-a", 1);
        Hello.Builder hello = worker.hello().setEpoch(1);
        for (String job : knownJobs) {
            hello.addKnownJobs(JobVersion.newBuilder().setJob(job));
        }
        leader.take(new LeaderEvent.HelloReceived(worker, hello.build()));
        settle();
        return worker;
    }

    @Test
    void drainedWorkerStaysDrainedAndDeletesDataOfEndedJobs() {
        attach();
        ask(new Command.DrainWorker(ID));
        ask(new Command.RetireWorker(ID));

        assertThat(attach("job-7").forgotten()).containsExactly("job-7");
        assertThat(state()).isEqualTo(WorkerState.GONE);
    }

    @Test
    void workerResumedDuringShutdownIsDrainedAgain() {
        LeaderEvent ending = new LeaderEvent.ReportReceived(
                attach(), Report.newBuilder().setDraining(true).build());
        leader.take(ending);
        settle();
        ask(new Command.ResumeWorker(ID));
        assertThat(state()).isEqualTo(WorkerState.ACTIVE);

        leader.take(ending);
        settle();
        assertThat(state()).isEqualTo(WorkerState.DRAINING);
    }
}
