package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The checkpoint status of a job, since log format 6.
 *
 * @param latest the checkpoint to which the job would roll back; empty if there is none, if it is lost, or after the
 *     last step
 * @param begun the number of copy steps, which write the checkpoints of workers that cannot store outputs
 * @param written the number of checkpoints completed
 * @param lastStep the number of the last step during which files were stored; 0 if there is none
 * @param sinceMillis the time of the last completed or abandoned checkpoint or rollback; 0 if there was none
 * @param rollbackMillis the time of the last rollback; 0 if there was none, and before log format 8
 * @param rollbacks the number of rollbacks since the last completed checkpoint; 0 before log format 8
 */
public record Checkpoints(
        Optional<Checkpoint> latest,
        int begun,
        int written,
        int lastStep,
        long sinceMillis,
        long rollbackMillis,
        int rollbacks) {

    /** The status of a job that has never started a checkpoint. */
    public static final Checkpoints NONE = new Checkpoints(Optional.empty(), 0, 0, 0, 0, 0, 0);

    /** Returns the results of {@code steps} that are in the latest checkpoint, oldest first. */
    public List<Checkpoint.Result> resultsOf(List<JobId> steps) {
        Set<JobId> wanted = new LinkedHashSet<>(steps);
        return latest.map(Checkpoint::results).orElse(List.of()).stream()
                .filter(result -> wanted.contains(result.step()))
                .toList();
    }

    /**
     * Returns the {@code steps} whose results are not in the latest checkpoint. Results are immutable, so each is
     * copied only once.
     */
    public List<JobId> missing(List<JobId> steps) {
        Set<JobId> there = new LinkedHashSet<>(latest.map(Checkpoint::ids).orElse(List.of()));
        return steps.stream().filter(step -> !there.contains(step)).toList();
    }

    /** Returns whether the job has had neither a checkpoint nor a copy step. */
    public boolean isUnused() {
        return begun == 0 && written == 0;
    }

    public Checkpoints storedIn(int step) {
        return new Checkpoints(latest, begun, written, step, sinceMillis, rollbackMillis, rollbacks);
    }

    public Checkpoints begunIn(int step) {
        return new Checkpoints(latest, begun + 1, written, step, sinceMillis, rollbackMillis, rollbacks);
    }

    public Checkpoints with(Checkpoint newer) {
        return new Checkpoints(Optional.of(newer), begun, written + 1, lastStep, sinceMillis, rollbackMillis, 0);
    }

    public Checkpoints withoutLatest() {
        return new Checkpoints(Optional.empty(), begun, written, lastStep, sinceMillis, rollbackMillis, rollbacks);
    }

    public Checkpoints since(long millis) {
        return new Checkpoints(latest, begun, written, lastStep, millis, rollbackMillis, rollbacks);
    }

    public Checkpoints rolledBack(long millis) {
        return new Checkpoints(latest, begun, written, lastStep, sinceMillis, millis, rollbacks + 1);
    }

    /** Adds nothing for {@link #NONE}, so that such a job has the same hash as before log format 6. */
    public void addTo(StableHash hash) {
        if (!equals(NONE)) {
            hash.add("checkpoints").add(begun).add(written).add(lastStep).add(sinceMillis);
            latest.ifPresent(checkpoint -> checkpoint.addTo(hash));
            if (rollbackMillis > 0 || rollbacks > 0) {
                hash.add("rollbacks").add(rollbackMillis).add(rollbacks);
            }
        }
    }
}
