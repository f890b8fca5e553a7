package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.Invariants;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.FakeWorker;
import dev.jangada.master.codec.SampleCommands;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that no worker message makes the leader loop throw, which would end the master. */
class WorkerMessagesFuzzTest {
    private static final String TIME = "2m";

    private static Assignment assignment(TaskStage stage) {
        return Assignment.newBuilder()
                .setAttempt(AttemptRef.newBuilder().setJob("job-1").setStage(stage))
                .build();
    }

    private static byte[] message(Report report) {
        return WorkerMessage.newBuilder().setReport(report).build().toByteArray();
    }

    static Stream<byte[]> messages() {
        Hello.Builder hello = new FakeWorker("w1", "w1-a", 2).hello();
        hello.addHeld(assignment(TaskStage.REDUCE).getAttempt()).setEpoch(1);
        return Stream.of(
                new byte[0],
                WorkerMessage.newBuilder().setHello(hello).build().toByteArray(),
                message(FakeWorker.success(assignment(TaskStage.PLAN), 2, 1, 0)),
                message(FakeWorker.success(assignment(TaskStage.MAP), 2, 1, 0)),
                message(FakeWorker.success(assignment(TaskStage.REDUCE), 2, 1, 2)));
    }

    /** The leader receives the message while a job is planned, and again while its map tasks run. */
    @MethodSource("messages")
    @FuzzTest(maxDuration = TIME)
    void message(byte[] bytes) {
        WorkerMessage message;
        try {
            message = WorkerMessage.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            return; // gRPC would end the stream.
        }
        Master master = new Master();
        master.hear(WorkerMessage.newBuilder().setHello(master.worker.hello()).build());
        master.take(new LeaderEvent.CommandSubmitted(
                new Command.SubmitJob("t", SampleCommands.spec("words")), new CompletableFuture<>()));
        master.hear(message);
        master.take(
                new LeaderEvent.ReportReceived(master.worker, FakeWorker.success(assignment(TaskStage.PLAN), 2, 1, 0)));
        master.hear(message);
        assertThat(master.leader.over()).isEmpty();
        boolean isSound = master.core.read(state -> {
            Invariants.check(state);
            return true;
        });
        assertThat(isSound).isTrue();
    }

    /** A leader without threads, and one worker. */
    private static final class Master {
        private final FakeReplicatedCore core = new FakeReplicatedCore();
        private final List<LeaderEvent> inbox = new ArrayList<>();
        private final FakeWorker worker = new FakeWorker("w1", "w1-a", 2);
        private final LeaderTerm leader;
        private long now = 1_000_000;

        Master() {
            LeaderContext context = new LeaderContext(
                    "m1",
                    "test",
                    "life1",
                    LeaderSettings.DEFAULT,
                    () -> now,
                    () -> now,
                    JobObserver.NONE,
                    (code, why, cause) -> {
                        throw new AssertionError(why, cause);
                    });
            leader = new LeaderTerm(1, 0, core, context, new LeaderMeters(), inbox::add);
        }

        void hear(WorkerMessage message) {
            take(
                    message.hasHello()
                            ? new LeaderEvent.HelloReceived(worker, message.getHello())
                            : new LeaderEvent.ReportReceived(worker, message.getReport()));
        }

        void take(LeaderEvent first) {
            inbox.add(first);
            for (int tick = 0; tick < 3; tick++) {
                now += 200;
                leader.act();
                while (!inbox.isEmpty()) {
                    List<LeaderEvent> events = List.copyOf(inbox);
                    inbox.clear();
                    events.forEach(leader::take);
                    leader.act();
                }
            }
        }
    }
}
