package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Priority;
import dev.jangada.core.Blob;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.protocol.v1.DataSetOutput;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.SavedJob;
import dev.jangada.protocol.v1.WorkerDetails;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordMapperTest {
    private record WithoutField(String color) {}

    private record OfAnotherType(int submittedMillis) {}

    private record NeverAbsent(Optional<Integer> failovers) {}

    private record NotRepeated(List<String> token) {}

    private enum Mood {
        RUNNING,
        BORED
    }

    private record WithoutConstant(Mood state) {}

    private static void assertUnmappable(Class<?> type, String message) {
        assertThatThrownBy(() -> new RecordMapper().layout(type, SavedJob.getDescriptor()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(message);
    }

    @Test
    void recordThatDoesNotFitItsMessageIsABug() {
        assertUnmappable(WithoutField.class, "SavedJob has no field color");
        assertUnmappable(OfAnotherType.class, "submitted_millis cannot store a int");
        assertUnmappable(NeverAbsent.class, "failovers must be optional");
        assertUnmappable(NotRepeated.class, "token must be repeated");
        assertUnmappable(WithoutConstant.class, "SavedJobState has no value for BORED");
    }

    @Test
    void ruleForAMissingComponentIsABug() {
        assertThatThrownBy(() -> new RecordMapper().rename(WithoutField.class, "colour", "token"))
                .hasMessageContaining("has no member colour");
    }

    @Test
    void optionalZeroDiffersFromAbsence() throws Exception {
        for (Optional<Integer> skips : List.of(Optional.of(0), Optional.<Integer>empty())) {
            ResumeRequest request = new ResumeRequest("t", List.of(), skips, 0, false, false, List.of(), Blob.EMPTY);
            assertThat(Codecs.RESUME_REQUEST.decode(Codecs.RESUME_REQUEST.encode(request)))
                    .isEqualTo(request);
        }
    }

    @Test
    void caseWithEmptyContentIsKept() throws Exception {
        JobSpec.Output output = new JobSpec.Output.Files("", false);
        assertThat(Codecs.OUTPUT.decode(Codecs.OUTPUT.encode(output))).isEqualTo(output);
    }

    @Test
    void everyCodecOfTheServicesFitsItsMessage() throws Exception {
        for (java.lang.reflect.Field field : Codecs.class.getDeclaredFields()) {
            if (field.getType() == Codec.class) {
                var types = (java.lang.reflect.ParameterizedType) field.getGenericType();
                Object value = new RecordFiller().fill(types.getActualTypeArguments()[0]);
                @SuppressWarnings("unchecked")
                var codec = (Codec<Object, com.google.protobuf.Message>) field.get(null);
                assertThat(codec.decode(codec.encode(value)))
                        .as(field.getName())
                        .isEqualTo(value);
            }
        }
    }

    @Test
    void unspecifiedPriorityIsNormalAndAnUnknownOneIsMalformed() throws Exception {
        JobRequest.Builder request = JobRequest.newBuilder().setName("job");
        request.getProgramBuilder().setBuiltIn("sort");
        assertThat(Codecs.SPEC.decode(request.build()).origin().priority()).isEqualTo(Priority.NORMAL);
        assertThatThrownBy(() -> Codecs.SPEC.decode(request.setPriorityValue(99).build()))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("JobRequest.priority is 99: set one of [LOW, NORMAL, HIGH, URGENT]");
    }

    @Test
    void malformedMessageIsRefusedWithTheReason() {
        assertThatThrownBy(() -> Codecs.OUTPUT.decode(OutputTarget.getDefaultInstance()))
                .hasMessageContaining("OutputTarget.output is empty: set one of [files, data_set, result]");
        assertThatThrownBy(() -> Codecs.OUTPUT.decode(OutputTarget.newBuilder()
                        .setDataSet(DataSetOutput.getDefaultInstance())
                        .build()))
                .hasMessageContaining("DataSetOutput.mode is 0: set one of [CREATE, REPLACE, APPEND]");
        assertThatThrownBy(
                        () -> Codecs.PART.decode(Part.newBuilder().setBytes(-1).build()))
                .hasMessageContaining("bytes is 18446744073709551615: it must be 0 to");
        assertThatThrownBy(() -> Codecs.WORKER.decode(WorkerDetails.getDefaultInstance()))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageStartingWith("worker profile is malformed: ");
    }
}
