package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.summary.StepSummaries;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The multi-step state of a {@link Job}: which step it is, which step follows, and which steps and checkpoints are
 * done. Mutable and owned by its job. Only {@link EventApplier} changes it.
 */
public final class JobSteps {
    private final @Nullable Step step;
    private @Nullable NextStep next;
    private @Nullable StepsTaken taken;
    private Checkpoints checkpoints = Checkpoints.NONE;
    private StepSummaries summaries = StepSummaries.NONE;

    /** Derived from the summaries. */
    private long summaryBytes;

    /** Derived from the inputs of the running step. */
    private boolean isResultNeeded;

    JobSteps(@Nullable Step step) {
        this.step = step;
    }

    static JobSteps of(ClusterImage.StepsImage image) {
        JobSteps steps = new JobSteps(image.step().orElse(null));
        steps.next = image.next().orElse(null);
        steps.taken = image.taken().orElse(null);
        steps.checkpoints = image.checkpoints();
        steps.setSummaries(image.summaries());
        return steps;
    }

    ClusterImage.StepsImage image() {
        return new ClusterImage.StepsImage(step(), next(), taken(), checkpoints, summaries);
    }

    /** Returns the description of this later step, or empty for a job that a client submitted. */
    public Optional<Step> step() {
        return Optional.ofNullable(step);
    }

    /** Returns whether this is the second or a later step of a submitted job. */
    public boolean isLaterStep() {
        return step != null;
    }

    /** Returns whether the job has had only one step so far. */
    boolean isSingleStep() {
        return step == null && taken == null && !isResultNeeded;
    }

    /** Returns the next step according to the plan. It is dropped once this step's tasks are committed. */
    public Optional<NextStep> next() {
        return Optional.ofNullable(next);
    }

    boolean hasNext() {
        return next != null;
    }

    /** Returns the summary of the job's steps, or empty while the job is in its first step. */
    public Optional<StepsTaken> taken() {
        return Optional.ofNullable(taken);
    }

    /** Returns the checkpoint status. Only the first step has one. */
    public Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Returns the summaries of the steps that have ended. Only the first step has them. */
    public StepSummaries summaries() {
        return summaries;
    }

    /** Returns the size that counts against {@link Limits#SUMMARY_BYTES}. */
    long summaryBytes() {
        return summaryBytes;
    }

    void setSummaries(StepSummaries changed) {
        summaries = changed;
        summaryBytes = changed.bytes();
    }

    /** Returns whether the running step may read this step's result. */
    public boolean isResultNeeded() {
        return isResultNeeded;
    }

    /** Returns the size that counts against {@link Limits#STATE_BYTES}. */
    long bytes() {
        return (step == null ? 0L : step.from().size())
                + (next == null ? 0L : next.from().size())
                + checkpoints.latest().map(Checkpoint::bytes).orElse(0L);
    }

    boolean reads(JobId result) {
        return step != null && step.reads().contains(result);
    }

    void setNext(@Nullable NextStep planned) {
        next = planned;
    }

    void setResultNeeded(boolean byLiveStep) {
        isResultNeeded = byLiveStep;
    }

    void done(Job step) {
        taken = (taken == null ? StepsTaken.NONE : taken).done(step.stepCounters(), step.skips());
    }

    void ended(Job step) {
        taken = (taken == null ? StepsTaken.NONE : taken).ended(step.counts());
    }

    void begun(Step step) {
        taken = (taken == null ? StepsTaken.NONE : taken).begun(step);
    }

    void updateCheckpoints(UnaryOperator<Checkpoints> change) {
        checkpoints = change.apply(checkpoints);
    }

    void undo() {
        StepsTaken before = taken == null ? StepsTaken.NONE : taken;
        taken = checkpoints.latest().map(before::backTo).orElseGet(before::undo);
    }

    /** Keeps no steps, the steps of the checkpoint, or all finished steps. */
    void keep(int steps, int finished) {
        StepsTaken before = taken == null ? StepsTaken.NONE : taken;
        if (steps == 0) {
            taken = before.keeping(0, CounterSet.EMPTY, 0);
            checkpoints = checkpoints.withoutLatest();
        } else if (steps == finished) {
            taken = before.keeping(steps, before.counters(), before.skips());
        } else {
            Checkpoint to = checkpoints.latest().orElseThrow();
            taken = before.keeping(steps, to.counters(), to.skips());
        }
    }
}
