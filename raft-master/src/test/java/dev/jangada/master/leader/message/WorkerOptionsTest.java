package dev.jangada.master.leader.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.UnknownFieldSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.ResultOutput;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.protocol.v1.WriteMode;
import org.junit.jupiter.api.Test;

/** Follows a job request through the log and a snapshot to the description that a worker gets with its assignment. */
class WorkerOptionsTest {
    /** An option of a later release, followed by a known one. Decoding and encoding the bytes would swap the two. */
    private static final ByteString OPTIONS = UnknownFieldSet.newBuilder()
            .addField(999, UnknownFieldSet.Field.newBuilder().addVarint(42).build())
            .build()
            .toByteString()
            .concat(WorkerOptions.newBuilder().setReducers(3).build().toByteString());

    private final Coordinator core = new Coordinator(new ClusterState());
    private long index;

    private static JobRequest.Builder request() {
        return JobRequest.newBuilder().setProgram(JobRequests.builtIn("noop")).setWorkerOptions(OPTIONS);
    }

    private Reply submit(String token, JobRequest.Builder request) throws Exception {
        byte[] logged = Codecs.COMMAND
                .encode(new Command.SubmitJob(token, Codecs.SPEC.decode(request.build())))
                .toByteArray();
        return core.apply(
                        new EntryPosition(1, ++index, 1_000, LogFormat.latest()),
                        Codecs.COMMAND.decode(LoggedCommand.parseFrom(logged)))
                .reply();
    }

    private Reply submit(OutputTarget output) throws Exception {
        return submit("t" + index, request().setOutput(output));
    }

    private static void assertRefused(Reply reply, Refusal code) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void unknownOptionSurvivesTheLogASnapshotAndTheAssignment() throws Exception {
        Reply.JobAccepted accepted = (Reply.JobAccepted) submit("t", request());

        byte[] snapshot = Codecs.STATE.encode(core.state().image()).toByteArray();
        ClusterState restored = ClusterState.of(Codecs.STATE.decode(SavedState.parseFrom(snapshot)));
        byte[] sent = JobMessages.describe(
                        restored.job(accepted.job()).orElseThrow().firstStep(), restored, "c1")
                .toByteArray();

        assertThat(JobDescription.parseFrom(sent).getRequest().getWorkerOptions())
                .isEqualTo(OPTIONS);
    }

    @Test
    void tokenIsAcceptedAgainOnlyWithTheSameOptions() throws Exception {
        Reply first = submit("t", request());

        assertThat(submit("t", request())).isEqualTo(first);
        assertRefused(
                submit("t", JobRequests.changeWorkerOptions(request(), options -> options.setProfile(true))),
                Refusal.TOKEN_CONFLICT);
    }

    @Test
    void noOptionIsAMapWhoseOrderCouldDifferBetweenSubmissions() {
        assertHasNoMap(WorkerOptions.getDescriptor());
    }

    private static void assertHasNoMap(Descriptors.Descriptor message) {
        for (Descriptors.FieldDescriptor field : message.getFields()) {
            assertThat(field.isMapField()).as(field.getFullName()).isFalse();
            if (field.getJavaType() == Descriptors.FieldDescriptor.JavaType.MESSAGE) {
                assertHasNoMap(field.getMessageType());
            }
        }
    }

    @Test
    void outputsConflictByTheirLocation() throws Exception {
        OutputTarget result = OutputTarget.newBuilder()
                .setResult(ResultOutput.newBuilder().setPath("/w/r"))
                .build();
        assertThat(submit(result)).isInstanceOf(Reply.JobAccepted.class);
        assertRefused(submit(JobRequests.files("/w/r/", true)), Refusal.OUTPUT_IN_USE);

        assertThat(submit(JobRequests.dataSet("/w", "a", WriteMode.CREATE))).isInstanceOf(Reply.JobAccepted.class);
        assertRefused(submit(JobRequests.dataSet("/w/", "a", WriteMode.REPLACE)), Refusal.OUTPUT_IN_USE);
        assertThat(submit(JobRequests.dataSet("/w", "a", WriteMode.APPEND))).isInstanceOf(Reply.JobAccepted.class);
        assertRefused(submit(JobRequests.dataSet("/w", "a", WriteMode.APPEND)), Refusal.OUTPUT_IN_USE);
        assertThat(submit(JobRequests.dataSet("/v", "a", WriteMode.CREATE))).isInstanceOf(Reply.JobAccepted.class);
    }
}
