package dev.jangada.core.progress;

import dev.jangada.core.StepId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The checkpoint status of a job.
 *
 * @param latest the checkpoint to which the job would roll back; empty if there is none, if it is lost, or after the
 *     last step
 * @param written the number of checkpoints completed
 * @param lastStep the number of the last step during which files were stored; 0 if there is none
 * @param sinceMillis the time of the last rollback, or of the last step boundary with a completed or abandoned
 *     checkpoint; 0 if there was none
 * @param rollbackMillis the time of the last rollback; 0 if there was none
 * @param rollbacks the number of rollbacks since the last completed checkpoint
 */
public record Checkpoints(
        Optional<Checkpoint> latest, int written, int lastStep, long sinceMillis, long rollbackMillis, int rollbacks) {

    /** The status of a job that has never started a checkpoint. */
    public static final Checkpoints NONE = new Checkpoints(Optional.empty(), 0, 0, 0, 0, 0);

    /** Returns the results of {@code steps} that are in the latest checkpoint, oldest first. */
    public List<Checkpoint.Result> resultsOf(List<StepId> steps) {
        Set<StepId> wanted = new LinkedHashSet<>(steps);
        return latest.map(Checkpoint::results).orElse(List.of()).stream()
                .filter(result -> wanted.contains(result.step()))
                .toList();
    }

    /**
     * Returns the {@code steps} whose results are not in the latest checkpoint. Results are immutable, so each is
     * stored only once.
     */
    public List<StepId> missing(List<StepId> steps) {
        Set<StepId> there = new LinkedHashSet<>(latest.map(Checkpoint::ids).orElse(List.of()));
        return steps.stream().filter(step -> !there.contains(step)).toList();
    }

    public Checkpoints storedIn(int step) {
        return new Checkpoints(latest, written, step, sinceMillis, rollbackMillis, rollbacks);
    }

    public Checkpoints with(Checkpoint newer) {
        return new Checkpoints(Optional.of(newer), written + 1, lastStep, sinceMillis, rollbackMillis, 0);
    }

    public Checkpoints withoutLatest() {
        return new Checkpoints(Optional.empty(), written, lastStep, sinceMillis, rollbackMillis, rollbacks);
    }

    public Checkpoints withLatestOf(Checkpoints earlier) {
        return new Checkpoints(earlier.latest, written, lastStep, sinceMillis, rollbackMillis, rollbacks);
    }

    public Checkpoints since(long millis) {
        return new Checkpoints(latest, written, lastStep, millis, rollbackMillis, rollbacks);
    }

    public Checkpoints rolledBack(long millis) {
        return new Checkpoints(latest, written, lastStep, millis, millis, rollbacks + 1);
    }
}
