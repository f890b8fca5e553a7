package dev.jangada.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.StepId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.master.text.HistoryText;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.OutputTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RollbackCheckTest {
    private static final WorkerRef WORKER = new WorkerRef(new WorkerId("w1"), 1);
    private static final JobInfo WITH_OUTPUT = JobInfo.newBuilder()
            .setId("job-1")
            .setOutput(OutputTarget.getDefaultInstance())
            .build();

    /** The step begins at 1 s, and the job rolls back 10 s after the loss. */
    private static Optional<String> check(JobInfo job, long lostAtMillis, HistoryEntry... between) {
        Cause cause = new Cause.WorkerLost(WORKER, Cause.Handling.GIVEN_UP, WorkerLoss.silentFor(5_000));
        List<HistoryEntry> history = new ArrayList<>();
        history.add(at(1_000, new JobHistoryEvent.StepBegan(StepId.parse("job-1-2"), Optional.empty())));
        history.addAll(List.of(between));
        history.add(
                at(lostAtMillis + 10_000, new JobHistoryEvent.StepsUndone(cause, Optional.empty(), FinishedWork.NONE)));
        ExplainJobResponse explanation = ExplainJobResponse.newBuilder()
                .setJob(job)
                .addAllHistory(history.stream().map(HistoryText::of).toList())
                .build();
        RollbackCheck check = new RollbackCheck();
        check.workerLost(EventInfo.newBuilder().setAtMillis(lostAtMillis).build());
        return check.whyAvoidable(explanation, explanation.getHistory(history.size() - 1));
    }

    private static HistoryEntry at(long millis, JobHistoryEvent event) {
        return new HistoryEntry(millis, 1, millis, event);
    }

    @Test
    void rollbackOfALongStepIsRejected() {
        assertThat(check(WITH_OUTPUT, 61_000))
                .hasValueSatisfying(why -> assertThat(why).contains("run for 60 s"));
    }

    @Test
    void waitForTheLostWorkerIsNoTimeToStore() {
        assertThat(check(WITH_OUTPUT, 16_000)).isEmpty();
    }

    @Test
    void jobThatCouldNotStoreItsResultsMayRollBack() {
        assertThat(check(JobInfo.getDefaultInstance(), 61_000)).isEmpty();
        assertThat(check(WITH_OUTPUT, 61_000, at(58_000, new JobHistoryEvent.LeaderChanged("m2", 55_000))))
                .isEmpty();
    }
}
