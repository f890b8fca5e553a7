package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.WorkerId;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.FakeWorker;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.TaskStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the end of w1, whose map output a reduce on w2 is reading. Runs without threads, on a virtual clock. */
class WorkerExitsTest {
    private final FakeReplicatedCore core = new FakeReplicatedCore();
    private final List<LeaderEvent> inbox = new ArrayList<>();
    private final FakeWorker w1 = new FakeWorker("w1", "w1-a", 1);
    private final FakeWorker w2 = new FakeWorker("w2", "w2-a", 1);
    private final FakeWorker w3 = new FakeWorker("w3", "w3-a", 1);
    private long passed;
    private final LeaderTerm leader = new LeaderTerm(
            1,
            0,
            core,
            new LeaderContext(
                    "m1",
                    "test",
                    "life1",
                    LeaderSettings.DEFAULT.scaled(100),
                    () -> passed,
                    () -> System.currentTimeMillis() + passed, // The core uses the real time.
                    JobObserver.NONE,
                    (code, message, cause) -> {
                        throw new AssertionError(message, cause);
                    }),
            new LeaderMeters(),
            inbox::add);
    private Assignment reduce = Assignment.getDefaultInstance();

    @BeforeEach
    void startReduces() throws InterruptedException {
        take(new LeaderEvent.HelloReceived(w1, w1.hello().build()));
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("job"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/out")),
                JobSpec.Options.DEFAULT);
        take(new LeaderEvent.CommandSubmitted(new Command.SubmitJob("t", spec), new CompletableFuture<>()));
        take(new LeaderEvent.ReportReceived(w1, FakeWorker.success(w1.next(), 1, 2, 0)));
        take(new LeaderEvent.HelloReceived(w2, w2.hello().build()));
        take(new LeaderEvent.ReportReceived(w1, FakeWorker.success(w1.next(), 1, 2, 0)));
        take(new LeaderEvent.HelloReceived(w3, w3.hello().build()));
        reduce = w2.next();
        pass(20);
    }

    private void take(LeaderEvent event) {
        inbox.add(event);
        while (!inbox.isEmpty()) {
            leader.take(inbox.remove(0));
            leader.act();
        }
    }

    private void pass(long millis) {
        passed += millis;
        take(new LeaderEvent.Writable(w2));
    }

    /** Closes the stream of w1, and gives the same answer to all probes. No tick passes. */
    private void disconnect(ProbeResults.Builder answer) {
        take(new LeaderEvent.StreamClosed(w1));
        pass(20);
        for (FakeWorker witness : List.of(w2, w3)) {
            for (LeaderMessage message : List.copyOf(witness.heard())) {
                if (message.hasProbeRequest()) {
                    answer.setId(message.getProbeRequest().getId());
                    take(new LeaderEvent.ReportReceived(
                            witness, Report.newBuilder().setProbeResults(answer).build()));
                }
            }
        }
        pass(20);
        pass(20);
    }

    private void kill() {
        disconnect(ProbeResults.newBuilder().addErrors("Connection refused").addRefused(0));
    }

    private WorkerState state() {
        return core.read(state -> state.worker(new WorkerId("w1")).orElseThrow().state());
    }

    private JobCounts countsAfter(FailureKind failure) {
        Outcome.Builder outcome = Outcome.newBuilder()
                .setAttempt(reduce.getAttempt())
                .setFailed(AttemptFailure.newBuilder().setKind(failure));
        take(new LeaderEvent.ReportReceived(
                w2, Report.newBuilder().addOutcomes(outcome).build()));
        return core.read(state -> state.jobs().iterator().next().counts());
    }

    @Test
    void mapRunsAgainBeforeTheNextTickWhateverTheTimeoutScale() {
        kill();
        assertThat(state()).isEqualTo(WorkerState.SUSPECTED);
        assertThat(w3.assigned()).anyMatch(work -> FakeWorker.isOf(TaskStage.MAP, work));
    }

    @Test
    void errorThatIsNotMarkedAsARefusalIsNoEvidence() {
        disconnect(ProbeResults.newBuilder().addErrors("Connection refused"));
        pass(1_000);
        assertThat(state()).isEqualTo(WorkerState.ACTIVE);
    }

    @Test
    void readerOfTheEndedWorkerHasNotFailed() {
        kill();
        assertThat(countsAfter(FailureKind.FETCH).failed()).isZero();
    }

    @Test
    void readerThatFailsForAnotherReasonHasFailed() {
        kill();
        assertThat(countsAfter(FailureKind.USER_CODE).failed()).isOne();
    }

    @Test
    void readerOfARunningWorkerHasFailed() {
        assertThat(countsAfter(FailureKind.FETCH).failed()).isOne();
    }
}
