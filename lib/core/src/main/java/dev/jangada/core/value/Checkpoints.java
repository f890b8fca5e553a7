package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the checkpoints of a job. Since log format 6.
 *
 * @param latest the one to which the job would go back; empty before the first, when it is lost, and when no step is left
 * @param begun how many steps have begun to write one
 * @param written how many of those were completed
 * @param lastStep the number of the last step that has begun to write one; 0 if none has
 * @param sinceMillis when one was last completed or abandoned, or the job went back; 0 if none of that has happened
 * @param rollbackMillis when the job last went back; 0 if it has not, and before log format 8
 * @param rollbacks how often the job went back since it last completed a checkpoint; 0 before log format 8
 */
public record Checkpoints(
        Optional<Checkpoint> latest,
        int begun,
        int written,
        int lastStep,
        long sinceMillis,
        long rollbackMillis,
        int rollbacks) {

    /** Those of a job that has needed none. */
    public static final Checkpoints NONE = new Checkpoints(Optional.empty(), 0, 0, 0, 0, 0, 0);

    /** The results that the latest one has of {@code steps}, oldest first. */
    public List<Checkpoint.Result> resultsOf(List<JobId> steps) {
        Set<JobId> wanted = new LinkedHashSet<>(steps);
        return latest.map(Checkpoint::results).orElse(List.of()).stream()
                .filter(result -> wanted.contains(result.step()))
                .toList();
    }

    /** Those of {@code steps} whose results the latest one lacks. A result never changes, so it is copied once. */
    public List<JobId> missing(List<JobId> steps) {
        Set<JobId> there = new LinkedHashSet<>(latest.map(Checkpoint::ids).orElse(List.of()));
        return steps.stream().filter(step -> !there.contains(step)).toList();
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

    /** Adds nothing for a job that has needed none: it hashes as it did before there were any. */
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
