package dev.jangada.worker.task;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.protocol.TraceIds;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.local.JobDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the outputs of committed attempts to the job's staging area, and deletes obsolete copies. Runs no user code.
 */
public final class OutputUpload {
    /** An upload that makes no progress for this long is stopped. */
    public static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(OutputUpload.class);

    private OutputUpload() {}

    /** Stores an output in the calling thread. Every byte is verified, so a damaged file is never stored. */
    public static Outcome run(JobRuntime job, Assignment upload, AttemptControl control) {
        AttemptRef output = upload.getAttempt();
        control.enter();
        try {
            copy(job, upload, control);
            return Outcomes.committed(output, AttemptOutcome.getDefaultInstance());
        } catch (IOException | CorruptSegmentException | RuntimeException e) {
            return control.isStopped() ? stopped(output) : failed(upload, e);
        } finally {
            control.leave();
        }
    }

    private static void copy(JobRuntime job, Assignment upload, AttemptControl control)
            throws IOException, CorruptSegmentException {
        AttemptRef output = upload.getAttempt();
        WorkerToken self = job.context().worker();
        Path file = JobDirectory.mapOutput(job.context().directory(), self, output);
        String name = StoredNames.of(output, self.getEpoch());
        StoredFiles storage = job.output().area().storedFiles();
        // Such a copy would free nothing, and would take the last space from a master on the same disk.
        if (upload.getShortOfSpace() && storage.sharesDiskWith(file)) {
            throw StorageException.permanent("the disk of worker " + self.getWorker()
                    + " is short of space, and the job's output is on the same disk: free some space there");
        }
        try (FileChannel in = FileChannel.open(file);
                StoredFiles.Writer out = storage.create(name)) {
            RunFile.copy(in, file.toString(), name, (bytes, offset, length) -> {
                if (control.isStopped()) {
                    throw new InterruptedIOException();
                }
                out.write(bytes, offset, length);
                control.progressed();
            });
            out.commit();
        }
    }

    private static Outcome failed(Assignment upload, Exception e) {
        AttemptRef output = upload.getAttempt();
        if (e instanceof StorageException storage) {
            // Other jobs may be waiting for this disk, so they do not wait for space in the storage too.
            boolean isRetried = storage.retryable() && !(storage.isFull() && upload.getShortOfSpace());
            return Outcomes.failed(
                    output,
                    isRetried ? FailureKind.ENVIRONMENT : FailureKind.PERMANENT,
                    String.valueOf(e.getMessage()),
                    "");
        }
        boolean isLost = e instanceof CorruptSegmentException || e instanceof NoSuchFileException;
        return Outcomes.failed(
                output,
                isLost ? FailureKind.FETCH : FailureKind.ENVIRONMENT,
                "its worker could not copy it to the storage: " + e,
                "");
    }

    /** Returns the outcome of a stopped upload. The masters ignore it if the output is no longer needed. */
    public static Outcome stopped(AttemptRef output) {
        return Outcomes.released(
                output,
                "the upload was stopped, or made no progress for " + TIMEOUT.toMinutes()
                        + " minutes: check the storage of the job's output");
    }

    /** Deletes the stored outputs that no step can need any more, if the step's description asks for that. */
    static void prune(JobRuntime job) {
        StepDescription step = job.description().getStep();
        if (!step.hasPruning()) {
            return;
        }
        try {
            job.output().area().storedFiles().delete(StoredNames.obsolete(step));
        } catch (StorageException e) {
            LOG.atWarn()
                    .addKeyValue(TraceIds.LOG_KEY, TraceIds.trace(job.description()))
                    .log(
                            "job={} keeps obsolete stored outputs until its next checkpoint, or its end: {}",
                            step.getFirstJob(),
                            e.getMessage());
        }
    }
}
