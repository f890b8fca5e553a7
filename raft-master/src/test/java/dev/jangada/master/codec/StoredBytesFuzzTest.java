package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.grpc.peer.PeerHandshakeCodec;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.master.replication.PeerHandshake.KnownPeer;
import dev.jangada.protocol.v1.HandshakeMessage;
import dev.jangada.protocol.v1.SavedState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that arbitrary bytes from the log, a snapshot or another master are either rejected with the expected exception
 * or survive a round trip.
 */
class StoredBytesFuzzTest {
    private static final String TIME = "2m";
    private static final String CLUSTER = "fuzz";
    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final JobId JOB = new JobId("job-1");
    private static final WorkerRef WORKER = new WorkerRef(SampleCommands.WORKER, 1);

    private static ByteBuffer entry(List<Command> commands) {
        return ByteBuffer.wrap(
                LogEntryCodec.encode(LogFormat.latest(), new LogEntryCodec.Origin(CLUSTER, 1, 1_000, "m1", 1), commands)
                        .toByteArray());
    }

    /** Sets up a job with two map tasks, one of which is running. */
    private static List<Command> before() {
        AttemptId plan = new TaskId(JOB, TaskKind.PLAN, 0).attempt(0);
        PlanSummary planned = new PlanSummary(2, 1, true, true, Blob.EMPTY, 1, 1);
        return List.of(
                new Command.RegisterWorker(SampleCommands.WORKER, "a", SampleCommands.profile(), 0, List.of()),
                new Command.SubmitJob("t", SampleCommands.spec("words")),
                new Command.AssignAttempt(plan.task(), WORKER, AssignmentReason.MAX_FREE_SLOTS),
                new Command.AddSplits(plan, WORKER, 0, List.of(Blob.EMPTY, Blob.EMPTY)),
                new Command.CommitAttempt(
                        plan, WORKER, new AttemptResult.Planned(planned, Optional.empty(), CounterSet.EMPTY)),
                new Command.AssignAttempt(new TaskId(JOB, TaskKind.MAP, 0), WORKER, AssignmentReason.MAX_FREE_SLOTS));
    }

    static Stream<byte[]> entries() {
        AttemptId map = new TaskId(JOB, TaskKind.MAP, 0).attempt(0);
        AttemptResult mapped = SampleCommands.results().toList().get(1);
        return Stream.of(
                        List.<Command>of(),
                        List.<Command>of(new Command.CommitAttempt(map, WORKER, mapped)),
                        SampleSteps.inSecondStep(new JobId("job-2")),
                        SampleCommands.all().toList())
                .map(commands -> entry(commands).array());
    }

    /** Whether an entry is applied or refused, the resulting state must survive a snapshot. */
    @MethodSource("entries")
    @FuzzTest(maxDuration = TIME)
    void logEntry(byte[] bytes) throws Exception {
        AppliedCore core = new AppliedCore(CLUSTER, LogFormat.latest());
        core.apply(new AppliedCore.LogPosition(1, 1), entry(before()));
        try {
            core.apply(new AppliedCore.LogPosition(1, 2), ByteBuffer.wrap(bytes));
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageContaining("start a newer version");
            return;
        }
        AppliedCore.StateCopy frozen = core.freeze();
        SavedState saved =
                SavedState.parseFrom(Codecs.STATE.encode(frozen.image()).toByteArray());
        assertThat(ClusterState.of(Codecs.STATE.decode(saved)).hash())
                .isEqualTo(frozen.image().hash());
    }

    static Stream<byte[]> states() throws IOException {
        AppliedCore core = new AppliedCore(CLUSTER, LogFormat.latest());
        core.apply(new AppliedCore.LogPosition(1, 1), entry(before()));
        byte[] ofOneStep = Codecs.STATE.encode(core.freeze().image()).toByteArray();
        core.apply(new AppliedCore.LogPosition(1, 2), entry(SampleSteps.inSecondStep(new JobId("job-2"))));
        return Stream.of(
                new byte[0],
                ofOneStep,
                Codecs.STATE.encode(core.freeze().image()).toByteArray(),
                Files.readAllBytes(GOLDEN.resolve("state/v1/state.bin")));
    }

    /** The checksum catches corruption, but even bytes that pass it must not exhaust the master's memory. */
    @MethodSource("states")
    @FuzzTest(maxDuration = TIME)
    void snapshot(byte[] bytes) {
        ClusterState state;
        try {
            state = ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(bytes)));
        } catch (InvalidProtocolBufferException | MalformedMessageException | RuntimeException e) {
            return; // The snapshot reader treats all of these as corruption.
        }
        assertThat(ClusterState.of(state.image()).hash()).isEqualTo(state.hash());
    }

    static Stream<byte[]> introductions() {
        KnownPeer known = new KnownPeer("m2", "127.0.0.1:2", "disk-2", 3, "start-3", 99);
        return Stream.of(
                new byte[0],
                PeerHandshakeCodec.encode(new PeerHandshake(
                                CLUSTER,
                                "m1",
                                "127.0.0.1:1",
                                "disk-1",
                                2,
                                "start-2",
                                1,
                                100,
                                true,
                                new PeerHandshake.Formats(LogFormat.latest(), LogFormat.FIRST),
                                1L << 30,
                                List.of(known)))
                        .toByteArray());
    }

    @MethodSource("introductions")
    @FuzzTest(maxDuration = TIME)
    void introduction(byte[] bytes) throws Exception {
        PeerHandshake handshake;
        try {
            handshake = PeerHandshakeCodec.decode(HandshakeMessage.parseFrom(bytes));
        } catch (InvalidProtocolBufferException | MalformedMessageException e) {
            return;
        }
        assertThat(PeerHandshakeCodec.decode(PeerHandshakeCodec.encode(handshake)))
                .isEqualTo(handshake);
    }
}
