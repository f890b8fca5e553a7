package dev.jangada.core.decide;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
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
 * Decides how a job goes from one step to the next, and back. Each step begins in the decision that ends the
 * one before: there is no moment at which a leader or a client would have to do something.
 */
final class StepDecisions {
    private StepDecisions() {}

    /** Why a plan does not fit the steps of its job; empty if it does. */
    static Optional<Reply> checkPlan(CommandContext context, Job job, AttemptResult.Planned planned) {
        Job first = context.state().firstStep(job);
        boolean publishes = first.plan().orElse(planned.plan()).publishes();
        if (planned.plan().publishes() != publishes) {
            return refused(
                    Refusal.INVALID,
                    job + (publishes ? " is a step of a job that publishes" : " has nothing to publish"));
        }
        return planned.next()
                .flatMap(next -> checkPlan(
                        context, job, planned.plan().maps(), planned.plan().reduces(), next));
    }

    private static Optional<Reply> checkPlan(CommandContext context, Job job, int maps, int reduces, NextStep next) {
        if (context.format() < LogFormat.V4) {
            return refused(
                    Refusal.INVALID,
                    "the plan of " + job
                            + " names a next step, and some master is of a version that knows none: upgrade it");
        }
        if (next.from().size() > Limits.STEP_FROM_BYTES) {
            return refused(
                    Refusal.INVALID,
                    "where the next step begins is said in at most " + Limits.STEP_FROM_BYTES + " bytes, and here are "
                            + next.from().size());
        }
        List<JobId> reads = new ArrayList<>(stored(job));
        reads.addAll(reads(job));
        if (!reads.containsAll(next.keeps())
                || new LinkedHashSet<>(next.keeps()).size() < next.keeps().size()) {
            return refused(
                    Refusal.INVALID, "the plan of " + job + " keeps results of " + next.keeps() + " out of " + reads);
        }
        Set<JobId> kept = new LinkedHashSet<>(next.keeps());
        long parts = reduces > 0 ? reduces : maps;
        for (Checkpoint.Result result : results(context, job)) {
            parts += kept.contains(result.step()) ? result.parts() : 0;
        }
        if (parts > Limits.PARTS_PER_STEP) {
            return refused(
                    Refusal.LIMIT,
                    "a step reads at most " + Limits.PARTS_PER_STEP + " parts of results, and the one after " + job
                            + " would have " + parts + ": use fewer reduces");
        }
        Job first = context.state().firstStep(job);
        return last(first) - first.steps().checkpoints().begun() < Limits.STEPS_PER_JOB
                ? Optional.empty()
                : refused(Refusal.LIMIT, "a job has at most " + Limits.STEPS_PER_JOB + " steps");
    }

    /** All that a step may read, wherever it lies; oldest first. */
    static List<Checkpoint.Result> results(CommandContext context, Job step) {
        Checkpoints checkpoints = context.state().firstStep(step).steps().checkpoints();
        List<Checkpoint.Result> results = new ArrayList<>(checkpoints.resultsOf(stored(step)));
        reads(step).forEach(id -> results.add(new Checkpoint.Result(id, parts(context, id))));
        return results;
    }

    /** How many parts a result has that lies with workers. */
    static int parts(CommandContext context, JobId result) {
        Job step = context.state().job(result).orElseThrow();
        return step.stage(StepResult.producerKind(step)).orElseThrow().size();
    }

    private static Optional<Reply> refused(Refusal code, String message) {
        return Optional.of(CommandContext.refused(code, message));
    }

    /** The steps whose results a step may read from the checkpoint. */
    static List<JobId> stored(Job step) {
        return step.steps().step().map(Step::stored).orElse(List.of());
    }

    /** The steps whose results a step may read from workers. */
    private static List<JobId> reads(Job step) {
        return step.steps().step().map(Step::reads).orElse(List.of());
    }

    /** Every task of {@code done} is committed, and {@code next} follows. */
    static void advance(CommandContext context, Job done, NextStep next) {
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
        if (CheckpointDecisions.isDue(context, first)) {
            CheckpointDecisions.begin(
                    context, done, new Step(first.id(), last(first) + 1, next.from(), kept, stored, true));
        } else {
            begin(context, first, next.from(), kept, stored);
        }
    }

    /** Begins a step that computes. */
    static void begin(CommandContext context, Job first, Blob from, List<JobId> reads, List<JobId> stored) {
        int number = last(first) + 1;
        context.emit(new Event.StepBegan(new Step(first.id(), number, from, reads, stored, false)));
    }

    private static int last(Job first) {
        return first.steps().taken().map(StepsTaken::last).orElse(1);
    }

    /** Nobody needs any more what {@code step} was given to read. */
    static void releaseReads(CommandContext context, Job step) {
        for (JobId result : reads(step)) {
            context.emit(new Event.ResultReleased(result));
        }
    }

    /** Stops the live step of {@code first}, if there is one. Later steps leave nothing that would have to be cleaned up. */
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
     * A result is lost that the live step may read. What made the result is gone, too, so the job goes back to its
     * checkpoint, or to its beginning if it has none. All steps since then are undone.
     *
     * @param lost one of the attempts that made it; of a checkpoint, the one that could not read it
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
        int times = rollbacksCharged(context, first);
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
     * How many rollbacks count against the loss budget. A checkpoint is progress, so those before it do not count. All
     * count again when the checkpoint is lost; otherwise storage that damages every checkpoint would keep the job alive.
     */
    private static int rollbacksCharged(CommandContext context, Job first) {
        Checkpoints checkpoints = first.steps().checkpoints();
        return context.format() >= LogFormat.V8 && checkpoints.latest().isPresent()
                ? checkpoints.rollbacks()
                : first.steps().taken().map(StepsTaken::undone).orElseThrow();
    }
}
