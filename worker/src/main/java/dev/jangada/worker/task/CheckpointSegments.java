package dev.jangada.worker.task;

import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.worker.attempt.CheckpointPart;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.shuffle.FetchException;
import dev.jangada.worker.shuffle.SegmentFetcher;
import dev.jangada.worker.shuffle.SegmentSupplier;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Supplies an attempt with the segments of a result that is stored in a checkpoint. Used by the attempt's thread. */
final class CheckpointSegments implements SegmentSupplier {

    private final JobRuntime job;
    private final String step;
    private final SegmentFetcher.Request wanted;
    private int supplied;

    CheckpointSegments(JobRuntime job, String step, SegmentFetcher.Request wanted) {
        this.job = job;
        this.step = step;
        this.wanted = wanted;
    }

    @Override
    public Segment next() throws TaskException, IOException {
        CheckpointPart part = new CheckpointPart(step, wanted.from() + supplied++);
        try {
            return new CheckpointFile(job.output().area().checkpoints(), job.identity(), part).read(wanted.partition());
        } catch (FetchException e) {
            throw new SegmentUnavailableException(part.part(), e);
        }
    }

    @Override
    public Optional<LostOutput> lost(int index, FetchErrorKind problem, String cause) {
        return Optional.of(LostOutput.newBuilder()
                .setReader(wanted.reader())
                .setLost(new CheckpointPart(step, index).reference())
                .setTrouble(problem)
                .setCause(Outcomes.head(cause, Outcomes.REASON_LENGTH))
                .build());
    }

    @Override
    public List<LostOutput> unreachableOthers(int index) {
        return List.of();
    }

    @Override
    public void close() {
        // The reader closes each segment.
    }
}
