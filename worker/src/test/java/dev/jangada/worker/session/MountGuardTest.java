package dev.jangada.worker.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountGuardTest {
    @TempDir
    private Path root;

    private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<AttemptRef> started = new ArrayList<>();
    private final MountGuard guard = new MountGuard(new DirectoryChecks(), inbox::add, outcomes::add);
    private JobDescription job = JobDescription.getDefaultInstance();

    @BeforeEach
    void submit() throws IOException {
        String data = Files.createDirectory(root.resolve("data")).toString();
        job = JobDescription.newBuilder()
                .setRequest(JobRequest.newBuilder()
                        .addDirectories(SharedDirectory.newBuilder()
                                .setPath(data)
                                .setInode(DirectoryFingerprint.of(data).inode())
                                .setWritten(true)))
                .build();
    }

    private void unmount() throws IOException {
        Files.move(root.resolve("data"), root.resolve("real"));
        Files.createDirectory(root.resolve("data"));
    }

    private AttemptRef start(TaskStage stage) {
        AttemptRef attempt = AttemptNames.ref("job-1", stage, 0, 0);
        guard.start(attempt, job, () -> started.add(attempt));
        return attempt;
    }

    private void runNextEvent() throws InterruptedException {
        Objects.requireNonNull(inbox.poll(Timeouts.SHORT.toMillis(), TimeUnit.MILLISECONDS))
                .run();
    }

    private void assertUnshared(int count) {
        assertThat(outcomes).hasSize(count).allSatisfy(outcome -> {
            assertThat(outcome.getFailed().getKind()).isEqualTo(FailureKind.UNSHARED);
            assertThat(outcome.getFailed().getMessage())
                    .contains(root.resolve("data").toString(), "empty directory");
        });
    }

    @Test
    void planAndCleanupDoNotStartWithoutTheMount() throws Exception {
        unmount();

        start(TaskStage.PLAN);
        start(TaskStage.ABORT);
        runNextEvent();
        runNextEvent();

        assertThat(started).isEmpty();
        assertUnshared(2);
    }

    @Test
    void planDoesNotCountIfTheMountIsLostWhileItRuns() throws Exception {
        AttemptRef plan = start(TaskStage.PLAN);
        runNextEvent();
        assertThat(started).containsExactly(plan);
        unmount();

        guard.finished(Outcomes.committed(plan, AttemptOutcome.getDefaultInstance()), job);
        runNextEvent();

        assertUnshared(1);
    }

    @Test
    void errorIsPermanentOnlyIfTheWorkerHasTheMount() throws Exception {
        Outcome failed = Outcomes.failed(start(TaskStage.PUBLISH), FailureKind.PERMANENT, "no staging directory", "");
        guard.finished(failed, job);
        runNextEvent();
        assertThat(outcomes.remove(0)).isEqualTo(failed);
        unmount();

        guard.finished(failed, job);
        runNextEvent();

        assertUnshared(1);
    }

    @Test
    void attemptThatIsStoppedDuringItsCheckNeverStarts() throws Exception {
        guard.stop(start(TaskStage.PLAN));
        runNextEvent();
        runNextEvent();

        assertThat(started).isEmpty();
        assertThat(outcomes).singleElement().matches(Outcome::hasReleased);
    }
}
