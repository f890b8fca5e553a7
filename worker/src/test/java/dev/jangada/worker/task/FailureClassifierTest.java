package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.Checks;
import dev.jangada.engine.task.TaskIoException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.job.ExecutorContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FailureClassifierTest {
    private static final ExecutorContext SITE = new ExecutorContext(
            WorkerToken.newBuilder().setWorker("w1").build(), "here", Path.of("/var/lib/w1"), 1, 1 << 20);

    @Test
    void aFullDiskIsNamedWithItsWorkerAndTheRemedy() {
        assertThat(FailureClassifier.classify(new IOException("No space left on device"), SITE, false))
                .isEqualTo(new FailureClassifier.FailureCause(
                        FailureKind.ENVIRONMENT,
                        "the disk of worker w1 is full (/var/lib/w1): free some space there, or give the worker a"
                                + " larger disk"));
    }

    @Test
    void aFullDiskOfTheOutputIsNotTakenForTheWorkers() {
        String message = "Cannot write /out/part: No space left on device; free some space there.";
        IOException full = StorageException.temporary(message, new IOException("No space left on device"));
        assertThat(FailureClassifier.classify(new TaskIoException(full), SITE, false))
                .isEqualTo(new FailureClassifier.FailureCause(FailureKind.ENVIRONMENT, message));
    }

    @Test
    void aReadOnlyDiskIsNamedWithItsWorkerAndTheRemedy() {
        IOException deep = new FileSystemException("/var/lib/w1/x", null, "Read-only file system");
        assertThat(FailureClassifier.classify(new UncheckedIOException(deep), SITE, false))
                .isEqualTo(new FailureClassifier.FailureCause(
                        FailureKind.ENVIRONMENT,
                        "the disk of worker w1 is read-only (/var/lib/w1): check the disk and mount it writable, or"
                                + " stop the worker"));
    }

    @Test
    void permanentFailureIsRetriedOnlyIfItsRecordMayBeSkipped() {
        Throwable thrown = UserCodeException.atRecord(
                "the map function failed at",
                0,
                "file a.txt, byte offset 0",
                "",
                new JobDefinitionException("use another pattern"));
        assertThat(FailureClassifier.classify(thrown, SITE, false).kind()).isEqualTo(FailureKind.PERMANENT);
        assertThat(FailureClassifier.classify(thrown, SITE, true).kind()).isEqualTo(FailureKind.USER_CODE);
    }

    @Test
    void refusalOfACheckIsNeverSkipped() {
        Throwable thrown = UserCodeException.atRecord(
                "the reduce function failed at",
                0,
                "the key a",
                "",
                Checks.refusal(Check.MERGE, "it is not associative"));

        assertThat(FailureClassifier.classify(thrown, SITE, true).kind()).isEqualTo(FailureKind.PERMANENT);
    }
}
