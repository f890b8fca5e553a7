package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.value.FailureCause;
import dev.jangada.protocol.v1.SavedHistoryEntry;
import dev.jangada.protocol.v1.SavedJob;
import dev.jangada.protocol.v1.SavedJobState;
import dev.jangada.protocol.v1.SavedState;
import org.junit.jupiter.api.Test;

class StateCodecTest {
    @Test
    void everyComponentOfTheStateSurvivesASnapshot() throws Exception {
        RecordFiller filler = new RecordFiller();
        for (int round = 0; round < 20; round++) {
            ClusterImage image = (ClusterImage) filler.fill(ClusterImage.class);
            byte[] bytes = StateCodec.encode(image).toByteArray();
            assertThat(StateCodec.decode(SavedState.parseFrom(bytes))).isEqualTo(image);
        }
    }

    @Test
    void emptyStateSurvivesASnapshot() throws Exception {
        ClusterImage image = new ClusterState().image();
        assertThat(StateCodec.decode(StateCodec.encode(image))).isEqualTo(image);
    }

    @Test
    void everyKindOfHistoryEventSurvivesASnapshot() throws Exception {
        RecordFiller filler = new RecordFiller();
        for (Class<?> kind : JobHistoryEvent.class.getPermittedSubclasses()) {
            HistoryEntry entry = new HistoryEntry(1, 2, 3, (JobHistoryEvent) filler.fill(kind));
            assertThat(HistoryCodec.decode(HistoryCodec.encode(entry))).isEqualTo(entry);
        }
    }

    @Test
    void everyConstantHasACounterpart() throws Exception {
        for (JobState state : JobState.values()) {
            assertThat(StateEnums.JOB.decode(StateEnums.JOB.encode(state))).isEqualTo(state);
        }
        for (TaskState state : TaskState.values()) {
            assertThat(StateEnums.TASK.decode(StateEnums.TASK.encode(state))).isEqualTo(state);
        }
        for (AttemptState state : AttemptState.values()) {
            assertThat(StateEnums.ATTEMPT.decode(StateEnums.ATTEMPT.encode(state)))
                    .isEqualTo(state);
        }
        for (WorkerState state : WorkerState.values()) {
            assertThat(StateEnums.WORKER.decode(StateEnums.WORKER.encode(state)))
                    .isEqualTo(state);
        }
        for (FailureCause.Kind kind : FailureCause.Kind.values()) {
            assertThat(StateEnums.FAILURE_CAUSE.decode(StateEnums.FAILURE_CAUSE.encode(kind)))
                    .isEqualTo(kind);
        }
        for (RetryReason again : RetryReason.values()) {
            assertThat(StateEnums.RETRY_REASON.decode(StateEnums.RETRY_REASON.encode(again)))
                    .isEqualTo(again);
        }
    }

    @Test
    void malformedStateIsRefused() {
        assertThatThrownBy(() -> StateEnums.JOB.decode(SavedJobState.JOB_UNSPECIFIED))
                .isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> StateCodec.decode(SavedState.newBuilder()
                        .addJobs(SavedJob.getDefaultInstance())
                        .build()))
                .isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> HistoryCodec.decode(SavedHistoryEntry.getDefaultInstance()))
                .isInstanceOf(MalformedMessageException.class);
    }
}
