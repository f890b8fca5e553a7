package dev.jangada.core.decide;

import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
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

    /**
     * Returns a refusal if the plan is inconsistent with the job's other steps or exceeds a limit.
     *
     * <p>A plan may keep only results that its own step may read. Otherwise the next step could be sent to a result
     * that has been released, or that belongs to another job.
     */
    static Optional<Reply> checkPlan(Step step, AttemptResult.Planned planned) {
        boolean publishes = step.job().firstStep().plan().orElse(planned.plan()).publishes();
        if (planned.plan().publishes() != publishes) {
            return refused(
                    Refusal.INVALID,
                    step
                            + (publishes
                                    ? " must publish an output, like the first step of its job"
                                    : " must not publish, because its job has no output"));
        }
        return planned.next()
                .flatMap(next -> checkPlan(
                        step, planned.plan().maps(), (int) planned.plan().maxReduces(), next));
    }

    static Optional<Reply> checkPlan(Step step, int maps, int reduces, NextStep next) {
        if (next.from().size() > Limits.STEP_FROM_BYTES) {
            return refused(
                    Refusal.INVALID,
                    "the start position of the next step may have at most " + Limits.STEP_FROM_BYTES
                            + " bytes, but has " + next.from().size()
                            + ": use fewer data sets and broadcast variables, or divide the job");
        }
        List<StepId> reads = new ArrayList<>(step.spec().stored());
        reads.addAll(step.spec().reads());
        if (!reads.containsAll(next.keeps())
                || new LinkedHashSet<>(next.keeps()).size() < next.keeps().size()) {
            return refused(
                    Refusal.INVALID,
                    "the plan of " + step + " keeps the results of " + next.keeps() + ", but may read only " + reads);
        }
        Set<StepId> kept = new LinkedHashSet<>(next.keeps());
        long parts = reduces > 0 ? reduces : maps;
        for (Checkpoint.Result result : results(step)) {
            parts += kept.contains(result.step()) ? result.parts() : 0;
        }
        if (parts > Limits.PARTS_PER_STEP) {
            return refused(
                    Refusal.LIMIT,
                    "a step may read at most " + Limits.PARTS_PER_STEP + " result parts, but the step after " + step
                            + " would read " + parts
                            + (reduces > 0
                                    ? ": lower --reduce-tasks, or raise --split-size"
                                    : ": raise --split-size, or lower --reduce-tasks"));
        }

        return step.id().number() < Limits.STEPS_PER_JOB
                ? Optional.empty()
                : refused(
                        Refusal.LIMIT,
                        "a job may have at most " + Limits.STEPS_PER_JOB
                                + " steps: lower the iteration limit of its loops, or divide the job");
    }

    /** Returns all results that a step may read, from the checkpoint or from workers, oldest first. */
    static List<Checkpoint.Result> results(Step step) {
        return results(step.job(), step.spec().stored(), step.spec().reads());
    }

    private static List<Checkpoint.Result> results(Job job, List<StepId> stored, List<StepId> reads) {
        List<Checkpoint.Result> results = new ArrayList<>(job.checkpoints().resultsOf(stored));
        for (StepId id : reads) {
            Step result = job.step(id).orElseThrow();
            int parts =
                    result.stage(StepResult.producerKind(result)).orElseThrow().size();
            results.add(new Checkpoint.Result(
                    id, parts, StoredOutputs.filesOf(result), result.shuffle().result()));
        }
        return results;
    }

    private static Optional<Reply> refused(Refusal code, String message) {
        return Optional.of(CommandContext.refused(code, message));
    }

    /**
     * Ends the step {@code done}, whose tasks are all committed, and starts the next step. If all that it may read is
     * stored, that is a checkpoint.
     *
     * <p>If the leader proposed the next step in a command of its own:
     *
     * <ol>
     *   <li>The last task of a step commits, and the leader fails before it proposes the next step.
     *   <li>The job has no task to run, and stays so unless every new leader looks for such jobs.
     * </ol>
     */
    static void advance(CommandContext context, Step done) {
        NextStep next = done.next().orElseThrow();
        if (done.job()
                .undone()
                .filter(undone -> undone.taken().counted() == done.job().position())
                .isPresent()) {
            RecoveryDecisions.releaseUndone(context, done.job()); // All of their work has been done again.
        }
        boolean isStored = StoredOutputs.awaited(done).isEmpty();
        context.emit(new Event.StepEnded(done.id(), StepState.FINISHED));
        List<StepId> kept = new ArrayList<>();
        for (StepId earlier : done.spec().reads()) {
            if (next.keeps().contains(earlier)) {
                kept.add(earlier);
            } else {
                context.emit(new Event.ResultReleased(earlier));
            }
        }
        kept.add(done.id());
        List<StepId> stored =
                done.spec().stored().stream().filter(next.keeps()::contains).toList();
        if (isStored) {
            CheckpointDecisions.record(context, done, next.from(), results(done.job(), stored, kept));
        }
        begin(context, done.job(), next.from(), kept, stored);
    }

    /**
     * Starts the next step of a job whose current step has ended.
     *
     * <p>A step number is never reused, even after a rollback. Otherwise:
     *
     * <ol>
     *   <li>Step 5 is rolled back, and a new step 5 starts.
     *   <li>A late report or upload of the old step names the same task and attempt, and is accepted as the new step's.
     * </ol>
     */
    static void begin(CommandContext context, Job job, Blob from, List<StepId> reads, List<StepId> stored) {
        StepId id = new StepId(job.id(), job.taken().last() + 1);
        context.emit(new Event.StepBegan(new StepSpec(id, from, reads, stored)));
    }

    /** Releases the results that {@code step} was allowed to read. */
    static void releaseReads(CommandContext context, Step step) {
        for (StepId result : step.spec().reads()) {
            context.emit(new Event.ResultReleased(result));
        }
    }

    /**
     * Rolls the job back after the loss of a result that its running step may read. The inputs of that result have been
     * released, so the job returns to its checkpoint, or to its beginning if it has none.
     *
     * <p>If only the lost part were recomputed:
     *
     * <ol>
     *   <li>Step 3 reads the result of step 2, and the result of step 1 has been released.
     *   <li>A part of step 2 is lost. Its task runs again, but has no input.
     * </ol>
     *
     * <p>The running step is stopped first. Otherwise it could still finish, and start a second sequence of steps
     * beside the one that begins here.
     *
     * @param lost an attempt that produced the result or, for a checkpoint, the attempt that could not read it
     */
    static void rollBack(CommandContext context, Attempt lost, Cause cause) {
        Job job = context.job(lost.id().task());
        Step undone = job.currentStep();
        JobTermination.discard(context, undone);
        releaseReads(context, undone);
        context.emit(new Event.StepsUndone(job.id(), cause));
        int times = rollbacksCharged(job);
        if (times >= RetryBudgets.lossBudget(job, TaskKind.PLAN)) {
            FailureCause failureCause = RetryBudgets.failureCause(StopReason.Limit.RESULTS_LOST, lost, times, cause);
            JobTermination.stop(context, job, JobState.FAILING, failureCause);
            return;
        }
        Optional<Checkpoint> to = job.checkpoints().latest();
        Blob from = to.map(Checkpoint::from).orElse(Blob.EMPTY);
        begin(context, job, from, List.of(), to.map(Checkpoint::ids).orElse(List.of()));
    }

    /**
     * Returns how many rollbacks count against the loss budget. A checkpoint is progress, so earlier rollbacks do not
     * count. All count again if the checkpoint is lost. Otherwise storage that corrupts every checkpoint would keep the
     * job running forever.
     */
    private static int rollbacksCharged(Job job) {
        Checkpoints checkpoints = job.checkpoints();
        return checkpoints.latest().isPresent()
                ? checkpoints.rollbacks()
                : job.taken().undone();
    }
}
