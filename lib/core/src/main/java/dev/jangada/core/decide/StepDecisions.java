package dev.jangada.core.decide;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.AttemptResult;
import dev.jangada.core.command.NextStep;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how a job advances to its next step, and how it rolls back.
 *
 * <p>Each step starts in the decision that ends the previous one, so neither the leader nor the client has to act
 * between steps.
 */
final class StepDecisions {
    private StepDecisions() {}

    /** Returns a refusal if the plan is inconsistent with the job's other steps or exceeds a limit. */
    static Optional<Reply> checkPlan(CommandContext context, Job job, AttemptResult.Planned planned) {
        Job first = context.state().firstStep(job);
        boolean publishes = first.plan().orElse(planned.plan()).publishes();
        if (planned.plan().publishes() != publishes) {
            return refused(
                    Refusal.INVALID,
                    job
                            + (publishes
                                    ? " must publish an output, like the first step of its job"
                                    : " must not publish, because its job has no output"));
        }
        return planned.next()
                .flatMap(next -> checkPlan(
                        context,
                        job,
                        planned.plan().maps(),
                        (int) planned.plan().maxReduces(),
                        next));
    }

    private static Optional<Reply> checkPlan(CommandContext context, Job job, int maps, int reduces, NextStep next) {
        if (next.from().size() > Limits.STEP_FROM_BYTES) {
            return refused(
                    Refusal.INVALID,
                    "the start position of the next step may have at most " + Limits.STEP_FROM_BYTES
                            + " bytes, but has " + next.from().size()
                            + ": use fewer data sets and broadcast variables, or divide the job");
        }
        List<JobId> reads = new ArrayList<>(stored(job));
        reads.addAll(reads(job));
        if (!reads.containsAll(next.keeps())
                || new LinkedHashSet<>(next.keeps()).size() < next.keeps().size()) {
            return refused(
                    Refusal.INVALID,
                    "the plan of " + job + " keeps the results of " + next.keeps() + ", but may read only " + reads);
        }
        Set<JobId> kept = new LinkedHashSet<>(next.keeps());
        long parts = reduces > 0 ? reduces : maps;
        for (Checkpoint.Result result : results(context, job)) {
            parts += kept.contains(result.step()) ? result.parts() : 0;
        }
        if (parts > Limits.PARTS_PER_STEP) {
            return refused(
                    Refusal.LIMIT,
                    "a step may read at most " + Limits.PARTS_PER_STEP + " result parts, but the step after " + job
                            + " would read " + parts
                            + (reduces > 0
                                    ? ": lower --reducers, or raise --split-size"
                                    : ": raise --split-size, or lower --reducers"));
        }
        Job first = context.state().firstStep(job);
        return last(first) < Limits.STEPS_PER_JOB
                ? Optional.empty()
                : refused(
                        Refusal.LIMIT,
                        "a job may have at most " + Limits.STEPS_PER_JOB
                                + " steps: lower the iteration limit of its loops, or divide the job");
    }

    /** Returns all results that a step may read, from the checkpoint or from workers, oldest first. */
    static List<Checkpoint.Result> results(CommandContext context, Job step) {
        return results(context, context.state().firstStep(step), stored(step), reads(step));
    }

    private static List<Checkpoint.Result> results(
            CommandContext context, Job first, List<JobId> stored, List<JobId> reads) {
        List<Checkpoint.Result> results =
                new ArrayList<>(first.steps().checkpoints().resultsOf(stored));
        for (JobId id : reads) {
            Job result = context.state().job(id).orElseThrow();
            results.add(new Checkpoint.Result(
                    id,
                    parts(context, id),
                    StoredOutputs.filesOf(result),
                    result.shuffle().result()));
        }
        return results;
    }

    /** Returns the number of parts of a result that is stored on workers. */
    static int parts(CommandContext context, JobId result) {
        Job step = context.state().job(result).orElseThrow();
        return step.stage(StepResult.producerKind(step)).orElseThrow().size();
    }

    private static Optional<Reply> refused(Refusal code, String message) {
        return Optional.of(CommandContext.refused(code, message));
    }

    /** Returns the steps whose results {@code step} may read from the checkpoint. */
    static List<JobId> stored(Job step) {
        return step.steps().step().map(Step::stored).orElse(List.of());
    }

    /** Returns the steps whose results {@code step} may read from workers. */
    private static List<JobId> reads(Job step) {
        return step.steps().step().map(Step::reads).orElse(List.of());
    }

    /**
     * Ends the step {@code done}, whose tasks are all committed, and starts the next step. If all that it may read is
     * stored, that is a checkpoint.
     */
    static void advance(CommandContext context, Job done, NextStep next) {
        boolean isStored = StoredOutputs.awaited(context.state(), done).isEmpty();
        context.emit(new Event.JobStateChanged(done.id(), JobState.STEPPING, Optional.empty()));
        List<JobId> kept = new ArrayList<>();
        for (JobId earlier : reads(done)) {
            if (next.keeps().contains(earlier)) {
                kept.add(earlier);
            } else {
                context.emit(new Event.ResultReleased(earlier));
            }
        }
        kept.add(done.id());
        List<JobId> stored =
                stored(done).stream().filter(next.keeps()::contains).toList();
        Job first = context.state().firstStep(done);
        if (isStored) {
            CheckpointDecisions.record(context, done, next.from(), results(context, first, stored, kept));
        }
        begin(context, first, next.from(), kept, stored);
    }

    /** Starts a step. */
    static void begin(CommandContext context, Job first, Blob from, List<JobId> reads, List<JobId> stored) {
        int number = last(first) + 1;
        context.emit(new Event.StepBegan(new Step(first.id(), number, from, reads, stored)));
    }

    private static int last(Job first) {
        return first.steps().taken().map(StepsTaken::last).orElse(1);
    }

    /** Releases the results that {@code step} was allowed to read. */
    static void releaseReads(CommandContext context, Job step) {
        for (JobId result : reads(step)) {
            context.emit(new Event.ResultReleased(result));
        }
    }

    /** Stops the job's running later step, if there is one. Later steps need no cleanup. */
    static void stopLive(CommandContext context, Job first, JobState to, FailureCause failureCause) {
        Optional<Job> live =
                context.state().lastStep(first).filter(step -> step.state().isWorking());
        if (live.isPresent()) {
            JobTermination.stopStep(context, live.get(), to, failureCause);
            JobTermination.finish(context, live.get());
            releaseReads(context, live.get());
        }
    }

    /**
     * Rolls the job back after the loss of a result that its running step may read. The inputs of that result have been
     * released, so the job returns to its checkpoint, or to its beginning if it has none.
     *
     * @param lost an attempt that produced the result or, for a checkpoint, the attempt that could not read it
     */
    static void rollBack(CommandContext context, Attempt lost, String cause) {
        Job first = context.state()
                .firstStep(context.state().job(lost.id().task().job()).orElseThrow());
        Job undone = context.state().lastStep(first).orElseThrow();
        stopLive(
                context,
                first,
                JobState.CANCELLING,
                FailureCause.cancelled("a result that it may read is lost: " + cause));
        context.emit(new Event.StepsUndone(first.id(), cause));
        int times = rollbacksCharged(first);
        if (times >= RetryBudgets.lossBudget(first, TaskKind.PLAN)) {
            FailureCause failureCause = RetryBudgets.failureCause(FailureCause.Kind.RESULTS_LOST, lost, times, cause);
            JobTermination.stop(context, first, JobState.FAILING, failureCause);
            return;
        }
        context.emit(new Event.JobForgotten(undone.id()));
        Optional<Checkpoint> to = first.steps().checkpoints().latest();
        Blob from = to.map(Checkpoint::from).orElse(Blob.EMPTY);
        begin(context, first, from, List.of(), to.map(Checkpoint::ids).orElse(List.of()));
    }

    /**
     * Returns how many rollbacks count against the loss budget. A checkpoint is progress, so earlier rollbacks do not
     * count. All count again if the checkpoint is lost. Otherwise storage that corrupts every checkpoint would keep the
     * job running forever.
     */
    private static int rollbacksCharged(Job first) {
        Checkpoints checkpoints = first.steps().checkpoints();
        return checkpoints.latest().isPresent()
                ? checkpoints.rollbacks()
                : first.steps().taken().map(StepsTaken::undone).orElseThrow();
    }
}
