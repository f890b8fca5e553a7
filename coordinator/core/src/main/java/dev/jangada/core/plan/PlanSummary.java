package dev.jangada.core.plan;

import dev.jangada.api.Resources;
import dev.jangada.core.Blob;
import java.util.List;
import java.util.Optional;

/**
 * The result of a PLAN task, apart from the splits.
 *
 * @param maps the number of map tasks, which equals the number of splits
 * @param reduces the number of partitions, which is the number of reduce tasks unless there is a {@code sizing}; 0 for
 *     a map-only step
 * @param deterministic whether rerunning a map task gives the same output
 * @param publishes whether the job has an output to publish
 * @param shared data that is sent to every task, such as partition boundaries
 * @param inputFiles the number of input files
 * @param inputBytes the total length of the input files
 * @param inputVersion identifies the state of the job's inputs, so that a client can tell whether they have changed
 * @param listing the files that the job reads; only the first step has it, and only workers interpret it
 * @param label the description of the step, if the job has several
 * @param sizing present if the core chooses the reduce tasks
 * @param isTentative whether one reduce task runs the whole job, and may ask for ordinary steps instead
 * @param outline the place of the step in the job's graph
 * @param needs the needs of its map tasks, of its reduce tasks, and of tasks in later steps; may be empty
 */
public record PlanSummary(
        int maps,
        int reduces,
        boolean deterministic,
        boolean publishes,
        Blob shared,
        int inputFiles,
        long inputBytes,
        long inputVersion,
        Blob listing,
        Optional<StepLabel> label,
        Optional<ReduceSizing> sizing,
        boolean isTentative,
        PlanOutline outline,
        List<Resources> needs) {
    /** The maximum size of a listing. Workers keep a longer one in the job's storage. */
    public static final int MAX_LISTING_BYTES = 80 << 10;

    /** Creates the plan of a single-step job. */
    public PlanSummary(
            int maps,
            int reduces,
            boolean deterministic,
            boolean publishes,
            Blob shared,
            int inputFiles,
            long inputBytes) {
        this(
                maps,
                reduces,
                deterministic,
                publishes,
                shared,
                inputFiles,
                inputBytes,
                0,
                Blob.EMPTY,
                Optional.empty(),
                Optional.empty(),
                false,
                PlanOutline.NONE,
                List.of());
    }

    /** Returns a copy with a different label. */
    public PlanSummary withLabel(Optional<StepLabel> other) {
        return with(shared, other, sizing, isTentative, outline, needs);
    }

    /** Returns a copy with a different outline. */
    public PlanSummary withOutline(PlanOutline other) {
        return with(shared, label, sizing, isTentative, other, needs);
    }

    /** Returns a copy with different needs. */
    public PlanSummary withNeeds(List<Resources> other) {
        return with(shared, label, sizing, isTentative, outline, other);
    }

    /** Returns a copy without the shared data, for use once no task needs it. */
    public PlanSummary withoutShared() {
        return with(Blob.EMPTY, label, sizing, isTentative, outline, needs);
    }

    /** Returns a copy that adapts to the size of the data in the given ways. */
    public PlanSummary adapting(Optional<ReduceSizing> other, boolean tentative) {
        return with(shared, label, other, tentative, outline, needs);
    }

    private PlanSummary with(
            Blob shared,
            Optional<StepLabel> label,
            Optional<ReduceSizing> sizing,
            boolean isTentative,
            PlanOutline outline,
            List<Resources> needs) {
        return new PlanSummary(
                maps,
                reduces,
                deterministic,
                publishes,
                shared,
                inputFiles,
                inputBytes,
                inputVersion,
                listing,
                label,
                sizing,
                isTentative,
                outline,
                List.copyOf(needs));
    }

    /** Returns the size that counts against the quota of the state. */
    public long bytes() {
        return (long) shared.size() + listing.size() + outline.bytes();
    }

    /** Returns the largest number of reduce tasks that the step can get. */
    public long maxReduces() {
        return (long) reduces
                + sizing.filter(given -> given.probeOutputs() > 1)
                        .map(ReduceSizing::parallelism)
                        .orElse(0);
    }
}
