package dev.jangada.worker.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.TaskStage;
import org.junit.jupiter.api.Test;

class TaskHistoryTest {
    private static AttemptRef map(String step) {
        return AttemptRef.newBuilder().setJob(step).setStage(TaskStage.MAP).build();
    }

    private static JobDescription after(int restarts) {
        return JobDescription.newBuilder()
                .setStep(StepDescription.newBuilder().setRollbacks(restarts))
                .build();
    }

    @Test
    void taskIsSeenUntilEachOfItsAttemptsIsWithdrawn() {
        TaskHistory history = new TaskHistory();
        AttemptRef second = map("job-1").toBuilder().setNumber(1).build();
        history.add(map("job-1"), after(0));
        history.add(second, after(0));

        history.withdraw(second);
        assertThat(history.hasSeen(second, after(0))).isTrue();
        history.withdraw(map("job-1"));
        assertThat(history.hasSeen(second, after(0))).isFalse();
    }

    @Test
    void stepsShareStaticStateUntilTheJobGoesBack() {
        TaskHistory history = new TaskHistory();
        history.add(map("job-1"), JobDescription.getDefaultInstance());
        history.forget("job-1");

        assertThat(history.hasSeen(map("job-1-2"), after(0))).isFalse();
        assertThat(history.hasSeen(map("job-1-3"), after(1))).isTrue();

        history.clear();
        history.add(map("job-1-3"), after(1));
        assertThat(history.hasSeen(map("job-1-4"), after(1))).isFalse();
    }
}
