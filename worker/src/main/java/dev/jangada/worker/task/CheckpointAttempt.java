package dev.jangada.worker.task;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.TraceIds;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.CheckpointPart;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.local.UntrustedFiles;
import dev.jangada.worker.shuffle.RunFileCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a map task of a checkpoint step, which copies one part of a result from a worker to the storage. Runs no user
 * code.
 */
final class CheckpointAttempt {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointAttempt.class);
    private static final int CHUNK_BYTES = 64 << 10;

    private final JobRuntime job;
    private final AttemptRef attempt;
    private final AttemptControl control;

    CheckpointAttempt(JobRuntime job, AttemptRef attempt, AttemptControl control) {
        this.job = job;
        this.attempt = attempt;
        this.control = control;
    }

    /** Returns whether a step writes a checkpoint. */
    static boolean isFor(JobRuntime step) {
        return step.description().getStep().getCopiesCount() > 0;
    }

    /** Deletes the files of superseded checkpoints, if the step's description asks for that. */
    static void prune(JobRuntime job) {
        StepDescription step = job.description().getStep();
        if (!step.hasPruning()) {
            return;
        }
        try {
            job.output().area().checkpoints().delete(CheckpointPart.superseded(step));
        } catch (StorageException e) {
            LOG.atWarn()
                    .addKeyValue(TraceIds.LOG_KEY, TraceIds.trace(job.description()))
                    .log(
                            "job={} keeps old checkpoints until its next one, or its end: {}",
                            step.getFirstJob(),
                            e.getMessage());
        }
    }

    AttemptOutcome run(AttemptSegments sources) throws TaskException, IOException, InterruptedException {
        CheckpointPart part = CheckpointPart.copiedBy(job.description().getStep(), attempt.getIndex());
        Path work = job.directory().makeWork(attempt);
        try (CompositeSegments segments = sources.whole(part)) {
            Segment whole = segments.next();
            copy(whole instanceof Segment.InFile here ? here.file() : download((Segment.Streamed) whole, work), part);
        } catch (SegmentUnavailableException e) {
            if (String.valueOf(e.getMessage())
                    .endsWith("has no partition " + RunFileCache.WHOLE)) { // The part is not lost.
                throw StorageException.permanent(
                        "The worker that holds " + part.file() + " runs a release without checkpoints; upgrade it.", e);
            }
            throw e;
        } finally {
            UntrustedFiles.deleteTree(work);
        }
        return AttemptOutcome.newBuilder()
                .setMapped(MapOutcome.getDefaultInstance())
                .build();
    }

    private void copy(Path run, CheckpointPart part) throws TaskException, IOException {
        try {
            new CheckpointFile(job.output().area().checkpoints(), job.identity(), part)
                    .write(RunFile.open(run), control);
        } catch (CorruptSegmentException | NoSuchFileException e) {
            throw new SegmentUnavailableException(0, e);
        }
    }

    /** Downloads the run file to local disk. Its index is at the end, but the checkpoint file needs the index first. */
    private Path download(Segment.Streamed whole, Path work) throws TaskException, IOException {
        Path file = work.resolve("part.run");
        try (InputStream in = whole.stream();
                OutputStream out = Files.newOutputStream(file)) {
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int read = read(in, chunk); read >= 0; read = read(in, chunk)) {
                control.check();
                out.write(chunk, 0, read);
            }
        }
        return file;
    }

    private static int read(InputStream in, byte[] chunk) throws SegmentUnavailableException {
        try {
            return in.read(chunk);
        } catch (IOException e) {
            throw new SegmentUnavailableException(0, e);
        }
    }
}
