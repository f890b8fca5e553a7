package dev.jangada.worker.attempt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.testsupport.Timeouts;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AttemptControlTest {
    private final AttemptControl control = new AttemptControl();

    /** Starts a thread that waits for the right to commit, and returns once its pulse has advanced. */
    private FutureTask<Boolean> waiting() {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            control.enter();
            Thread.currentThread().interrupt(); // User code may leave an interrupt behind.
            control.awaitCommitRight();
            return true;
        });
        new Thread(task).start();
        await().until(() -> control.pulse() > 2);
        assertThat(task.isDone()).isFalse();
        return task;
    }

    @Test
    void attemptStaysAliveUntilItGetsTheRightToCommit() throws Exception {
        FutureTask<Boolean> task = waiting();
        control.grantCommit();
        assertThat(task.get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void stopEndsTheWait() {
        FutureTask<Boolean> task = waiting();
        control.stop();
        assertThatThrownBy(() -> task.get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS))
                .hasCauseInstanceOf(TaskCancelledException.class);
    }

    @Test
    void stoppedAttemptDoesNotUseItsGrant() {
        control.grantCommit();
        control.stop();
        assertThatThrownBy(control::awaitCommitRight).isInstanceOf(TaskCancelledException.class);
    }
}
