package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.JobCounts;
import dev.jangada.core.value.StableHash;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks where a job stands among steps: whether it is a later step itself, what its plan says comes next, and which steps
 * it has taken. Mutable, owned by its {@link Job}; changes only in {@link EventApplier}.
 */
public final class JobSteps {
    private final @Nullable Step step;
    private @Nullable NextStep next;
    private @Nullable StepsTaken taken;
    private Checkpoints checkpoints = Checkpoints.NONE;

    /** Derived from what the live step reads. */
    private boolean isResultNeeded;

    JobSteps(@Nullable Step step) {
        this.step = step;
    }

    static JobSteps of(ClusterImage.StepsImage image) {
        JobSteps steps = new JobSteps(image.step().orElse(null));
        steps.next = image.next().orElse(null);
        steps.taken = image.taken().orElse(null);
        steps.checkpoints = image.checkpoints();
        return steps;
    }

    ClusterImage.StepsImage image() {
        return new ClusterImage.StepsImage(step(), next(), taken(), checkpoints);
    }

    /** Adds nothing for a job of one step: it hashes as it did before there were others. */
    void addTo(StableHash hash) {
        if (step != null) {
            hash.add("step").add(step.first().value()).add(step.number()).add(step.from());
            hash.add(step.reads().size());
            step.reads().forEach(id -> hash.add(id.value()));
            step.stored().forEach(id -> hash.add("stored").add(id.value()));
            if (step.writesCheckpoint()) {
                hash.add("writes a checkpoint");
            }
        }
        checkpoints.addTo(hash);
        if (next != null) {
            hash.add("next").add(next.from()).add(next.keeps().size());
            next.keeps().forEach(id -> hash.add(id.value()));
        }
        if (taken != null) {
            hash.add("taken").add(taken.since()).add(taken.last()).add(taken.undone());
            hash.add(taken.skips()).add(taken.counters().values().size());
            taken.counters().values().forEach((name, sum) -> hash.add(name).add(sum));
            JobCounts attempts = taken.attempts();
            if (attempts.started() > 0) { // since log format 5
                hash.add(attempts.started()).add(attempts.failed()).add(attempts.lost());
            }
        }
    }

    /** Its place among the steps of its job; empty for a job that a client has submitted. */
    public Optional<Step> step() {
        return Optional.ofNullable(step);
    }

    /** Whether it is a later step of another job. */
    public boolean isLaterStep() {
        return step != null;
    }

    /** Whether its job has this step only, as far as it has gone: then there is nothing to know of others. */
    boolean isSingleStep() {
        return step == null && taken == null && !isResultNeeded;
    }

    /** What comes after it, by its plan; dropped when its tasks are committed. */
    public Optional<NextStep> next() {
        return Optional.ofNullable(next);
    }

    boolean hasNext() {
        return next != null;
    }

    /** The steps that a job has taken; empty while it has not gone on after its first one. */
    public Optional<StepsTaken> taken() {
        return Optional.ofNullable(taken);
    }

    /** The checkpoints of a job that a client has submitted. */
    public Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Whether it is a step that writes a checkpoint. */
    public boolean writesCheckpoint() {
        return step != null && step.writesCheckpoint();
    }

    /** Whether the live step may read the result of this one. */
    public boolean isResultNeeded() {
        return isResultNeeded;
    }

    /** What it counts for {@link Limits#STATE_BYTES}. */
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
        taken = (taken == null ? StepsTaken.NONE : taken).done(step);
    }

    void ended(Job step) {
        taken = (taken == null ? StepsTaken.NONE : taken).ended(step);
    }

    void begun(Step step) {
        taken = (taken == null ? StepsTaken.NONE : taken).begun(step);
        if (step.writesCheckpoint()) {
            checkpoints = checkpoints.begunIn(step.number());
        }
    }

    void updateCheckpoints(UnaryOperator<Checkpoints> change) {
        checkpoints = change.apply(checkpoints);
    }

    void undo() {
        StepsTaken before = taken == null ? StepsTaken.NONE : taken;
        taken = checkpoints.latest().map(before::backTo).orElseGet(before::undo);
    }
}
