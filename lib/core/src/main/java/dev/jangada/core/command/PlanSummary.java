package dev.jangada.core.command;

import dev.jangada.core.Blob;
import java.util.Optional;

/**
 * Holds the result of the PLAN task, beside the splits.
 *
 * @param maps number of map tasks = number of splits
 * @param reduces number of reduce tasks; 0 for a job without a reduce stage
 * @param deterministic whether running a map again gives the same output
 * @param publishes whether there is an output to publish (and to remove when the job fails)
 * @param shared bytes that every task of the job gets, such as partition boundaries
 * @param inputFiles number of input files
 * @param inputBytes their total length
 * @param label what the step does, if the job has several
 */
public record PlanSummary(
        int maps,
        int reduces,
        boolean deterministic,
        boolean publishes,
        Blob shared,
        int inputFiles,
        long inputBytes,
        Optional<StepLabel> label) {

    /** The plan of a job with one step. */
    public PlanSummary(
            int maps,
            int reduces,
            boolean deterministic,
            boolean publishes,
            Blob shared,
            int inputFiles,
            long inputBytes) {
        this(maps, reduces, deterministic, publishes, shared, inputFiles, inputBytes, Optional.empty());
    }

    /** The same with another label. */
    public PlanSummary withLabel(Optional<StepLabel> other) {
        return new PlanSummary(maps, reduces, deterministic, publishes, shared, inputFiles, inputBytes, other);
    }

    /** The same when no task needs the shared bytes any more. */
    public PlanSummary withoutShared() {
        return new PlanSummary(maps, reduces, deterministic, publishes, Blob.EMPTY, inputFiles, inputBytes, label);
    }
}
