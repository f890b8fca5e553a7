package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.ClusterState;
import dev.jangada.protocol.v1.FailureFact;
import dev.jangada.protocol.v1.HistoryFact;
import dev.jangada.protocol.v1.SavedAttempt;
import dev.jangada.protocol.v1.SavedHistoryEntry;
import dev.jangada.protocol.v1.SavedJob;
import dev.jangada.protocol.v1.SavedStage;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.SavedStep;
import dev.jangada.protocol.v1.SavedWorker;
import dev.jangada.testsupport.Slow;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class StateCodecTest {
    private static final Codec<HistoryEntry, SavedHistoryEntry> HISTORY =
            Codecs.of(HistoryEntry.class, SavedHistoryEntry.getDefaultInstance());

    @Test
    @Slow
    void everyComponentOfTheStateSurvivesASnapshot() throws Exception {
        RecordFiller filler = new RecordFiller();
        for (int round = 0; round < 20; round++) {
            ClusterImage image = (ClusterImage) filler.fill(ClusterImage.class);
            byte[] bytes = Codecs.STATE.encode(image).toByteArray();
            assertThat(Codecs.STATE.decode(SavedState.parseFrom(bytes))).isEqualTo(image);
        }
    }

    @Test
    void emptyStateSurvivesASnapshot() throws Exception {
        ClusterImage image = new ClusterState().image();
        assertThat(Codecs.STATE.decode(Codecs.STATE.encode(image))).isEqualTo(image);
    }

    @Test
    void everyKindOfHistoryEventSurvivesASnapshot() throws Exception {
        RecordFiller filler = new RecordFiller();
        for (Class<?> kind : JobHistoryEvent.class.getPermittedSubclasses()) {
            HistoryEntry entry = new HistoryEntry(1, 2, 3, (JobHistoryEvent) filler.fill(kind));
            assertThat(HISTORY.decode(HISTORY.encode(entry))).isEqualTo(entry);
        }
    }

    private record InJob(JobState state) {}

    private record InStep(StepState state) {}

    private record InStage(List<TaskState> states) {}

    private record InAttempt(AttemptState state) {}

    private record InWorker(WorkerState state) {}

    private record InCause(StopReason.Limit limit) {}

    private record InRetry(RetryReason reason) {}

    @Test
    void everyConstantHasACounterpart() throws Exception {
        assertSurvive(JobState.values(), InJob::new, InJob.class, SavedJob.getDefaultInstance());
        assertSurvive(StepState.values(), InStep::new, InStep.class, SavedStep.getDefaultInstance());
        assertSurvive(
                TaskState.values(),
                state -> new InStage(List.of(state)),
                InStage.class,
                SavedStage.getDefaultInstance());
        assertSurvive(AttemptState.values(), InAttempt::new, InAttempt.class, SavedAttempt.getDefaultInstance());
        assertSurvive(WorkerState.values(), InWorker::new, InWorker.class, SavedWorker.getDefaultInstance());
        assertSurvive(
                StopReason.Limit.values(), InCause::new, InCause.class, FailureFact.TaskFailed.getDefaultInstance());
        assertSurvive(RetryReason.values(), InRetry::new, InRetry.class, HistoryFact.TaskRequeued.getDefaultInstance());
    }

    private static <E, V, M extends Message> void assertSurvive(
            E[] constants, Function<E, V> wrap, Class<V> type, M empty) throws Exception {
        Codec<V, M> codec = Codecs.of(type, empty);
        for (E constant : constants) {
            assertThat(codec.decode(codec.encode(wrap.apply(constant)))).isEqualTo(wrap.apply(constant));
        }
    }

    @Test
    void malformedStateIsRefused() {
        assertThatThrownBy(() ->
                        Codecs.of(InJob.class, SavedJob.getDefaultInstance()).decode(SavedJob.getDefaultInstance()))
                .isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> Codecs.STATE.decode(SavedState.newBuilder()
                        .addJobs(SavedJob.getDefaultInstance())
                        .build()))
                .isInstanceOf(MalformedMessageException.class);
        assertThatThrownBy(() -> HISTORY.decode(SavedHistoryEntry.getDefaultInstance()))
                .isInstanceOf(MalformedMessageException.class);
    }
}
