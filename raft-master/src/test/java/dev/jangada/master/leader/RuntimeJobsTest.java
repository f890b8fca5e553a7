package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.FakeWorker;
import dev.jangada.master.codec.Codecs;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Report;
import dev.jangada.testsupport.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the leader admits runtime jobs and delivers the right to commit. */
class RuntimeJobsTest {
    private final FakeReplicatedCore core = new FakeReplicatedCore();
    private final List<Throwable> fatal = new ArrayList<>();
    private final List<LeaderSession> leaders = new ArrayList<>();

    private LeaderSession lead(long term) {
        LeaderContext context = new LeaderContext(
                "m1",
                "test",
                "life1",
                LeaderSettings.DEFAULT,
                () -> 1_000_000,
                System::currentTimeMillis,
                JobObserver.NONE,
                (code, message, cause) -> fatal.add(new AssertionError(message, cause)));
        LeaderSession leader = LeaderSession.start(term, 0, core, context, new LeaderMeters());
        leaders.add(leader);
        return leader;
    }

    @AfterEach
    void end() {
        leaders.forEach(leader -> leader.end("the test is over"));
        assertThat(fatal).isEmpty();
    }

    private static CompletableFuture<Reply> submit(LeaderSession leader, JobSpec.Program program) {
        JobSpec spec = new JobSpec(
                "job",
                program,
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/out")),
                JobSpec.Options.DEFAULT);
        return leader.submit(new Command.SubmitJob("token", spec)).thenApply(CommandResult::reply);
    }

    private static FakeWorker worker() {
        return new FakeWorker("w1", "w1-a", 1);
    }

    /** Submits and plans a job, and returns the attempt of its only map. */
    private static AttemptRef runMap(LeaderSession leader, FakeWorker worker, JobSpec.Program program)
            throws Exception {
        assertThat(submit(leader, program).get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(Reply.JobAccepted.class);
        worker.attach(leader).succeed(leader, 1, 1);
        return worker.next().getAttempt();
    }

    private static Report request(AttemptRef attempt) {
        return Report.newBuilder().addCommitRequests(attempt).build();
    }

    private boolean isProposed(Class<? extends Command> kind) {
        return core.batches().stream().flatMap(List::stream).anyMatch(kind::isInstance);
    }

    @Test
    void grantIsSentOnlyAfterItIsInTheLog() throws Exception {
        LeaderSession leader = lead(1);
        FakeWorker worker = worker();
        AttemptRef map = runMap(leader, worker, new JobSpec.Program.Plugin("test"));
        core.hold();
        leader.reportReceived(worker, request(map));
        await().until(() -> isProposed(Command.RequestCommit.class));
        assertThat(worker.granted()).isEmpty();
        core.release();
        await().until(() -> worker.granted().equals(List.of(map)));
    }

    @Test
    void grantSurvivesASnapshotAndIsSentAgainByTheNextLeader() throws Exception {
        LeaderSession leader = lead(1);
        FakeWorker worker = worker();
        AttemptRef map = runMap(leader, worker, new JobSpec.Program.Plugin("test"));
        leader.reportReceived(worker, request(map));
        await().until(() -> !worker.granted().isEmpty());
        ClusterState restored =
                ClusterState.of(Codecs.STATE.decode(Codecs.STATE.encode(core.read(ClusterState::image))));
        assertThat(restored.workers().iterator().next().live())
                .singleElement()
                .matches(held -> held.holdsCommitRight());

        leader.end("another master leads");
        FakeWorker again = worker();
        lead(core.nextTerm())
                .helloReceived(again, again.hello().setEpoch(1).addHeld(map).build());
        await().until(() -> again.granted().equals(List.of(map)));
        assertThat(again.assigned()).isEmpty();
    }

    @Test
    void requestAfterTheGrantIsAnsweredAgain() throws Exception {
        LeaderSession leader = lead(1);
        FakeWorker worker = worker();
        AttemptRef map = runMap(leader, worker, new JobSpec.Program.Plugin("test"));
        leader.reportReceived(worker, request(map));
        await().until(() -> worker.granted().equals(List.of(map)));

        leader.reportReceived(worker, request(map));
        await().until(() -> worker.granted().equals(List.of(map, map)));
    }
}
