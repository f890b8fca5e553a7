package dev.jangada.core.decide;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.core.state.UndoneSteps;
import dev.jangada.core.state.Worker;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides how a job continues without a suspected worker, and how it uses that worker's outputs if it returns. Giving
 * up an output starts its task again but destroys nothing, because the worker may be alive.
 */
final class RecoveryDecisions {
    private RecoveryDecisions() {}

    /**
     * Computes a suspected worker's outputs again. The worker must still be suspected. Otherwise:
     *
     * <ol>
     *   <li>The leader proposes to give up the outputs of w1, and w1 returns before that is committed.
     *   <li>The outputs are computed again although w1 serves them, and no later return restores them.
     * </ol>
     */
    static Reply giveUp(CommandContext context, Command.GiveUpOutputs command) {
        Optional<Worker> holder = context.state().holder(command.worker()).filter(Worker::isSuspected);
        if (holder.isEmpty()) {
            return CommandContext.refused(Refusal.WRONG_STATE, command.worker() + " is not suspected");
        }
        Optional<Job> found = context.state().job(command.job());
        if (found.isEmpty()) {
            return JobDecisions.unknown(command.job().value());
        }
        Job job = found.get();
        if (job.isSuspended()) {
            return CommandContext.refused(Refusal.WRONG_STATE, job + " is paused or held, and needs no outputs now");
        }
        // Steps that are kept from an earlier rollback are further ahead, and stay.
        if (holder.get().holdsInputOf(job.currentStep()) && job.undone().isEmpty()) {
            JobTermination.requeueRunning(
                    context, job, StopCause.JOB_ROLLED_BACK, RetryReason.JOB_ROLLED_BACK, new Cause.JobRolledBack());
            context.emit(new Event.UndoneStepsKept(job.id()));
        }
        Cause cause = new Cause.WorkerLost(
                command.worker(), Cause.Handling.GIVEN_UP, holder.get().loss().orElseThrow());
        LossDecisions.loseOutputs(context, job, holder.get(), output -> true, cause);
        StateQuota.makeRoom(context, job);
        return CommandContext.accepted();
    }

    /**
     * Brings each job up to date with a worker that has just returned. The outputs that it lacks are lost together.
     * Otherwise:
     *
     * <ol>
     *   <li>A power cut destroys the last hundred outputs of w1, which restarts.
     *   <li>Each attempt of a reduce finds one of them missing, until the task has exhausted its loss budget.
     * </ol>
     *
     * @param has tests whether the worker still has one of its outputs
     */
    static void returned(CommandContext context, Worker worker, Predicate<Attempt> has) {
        for (Job job : List.copyOf(context.state().liveJobs())) {
            if (!job.state().isWorking()) {
                continue;
            }
            job.undone().ifPresent(undone -> rollForward(context, job, undone, worker.ref(), has));
            boolean hasRestored = restore(context, job, worker.ref(), has);
            Cause cause = new Cause.RestartedWithoutOutput(worker.ref());
            LossDecisions.loseOutputs(context, job, worker, has.negate(), cause);
            Step step = job.currentStep();
            if (step.state() == StepState.RUNNING && (hasRestored || StoredOutputs.isWaiting(step))) {
                CommitDecisions.afterTask(context, step);
            }
        }
    }

    /** Commits the outputs that were given up and have not been computed again. Returns whether there were any. */
    private static boolean restore(CommandContext context, Job job, WorkerRef holder, Predicate<Attempt> has) {
        Step step = job.currentStep();
        List<Attempt> givenUp = StepResult.recoverable(step, holder);
        if (givenUp.isEmpty()) {
            return false;
        }
        List<Attempt> intact = givenUp.stream()
                .filter(has)
                .filter(output -> mayRestore(step, output))
                .toList();
        // Only a commit can be refused, so the tasks run again if their counters do not fit.
        boolean overflows = step.counters().values().keySet().stream()
                .anyMatch(name ->
                        step.wouldOverflow(name, intact.stream().mapToLong(each -> step.counter(each, name))));
        List<Attempt> usable = overflows ? List.of() : intact;
        for (Attempt output : usable) {
            for (Attempt live : output.task().liveAttempts()) {
                context.emit(new Event.AttemptStopped(
                        live.id(),
                        StopCause.LOST_THE_RACE,
                        new Cause.LostTheRace(output.id(), holder, Cause.Lead.RESTORED)));
            }
        }
        context.emit(new Event.OutputsRestored(
                job.id(), holder, usable.stream().map(Attempt::id).toList()));
        return !usable.isEmpty();
    }

    /**
     * The tasks of a suspended job do not change, because a check may be comparing them with new code. An attempt with
     * the right to commit may already have changed something outside the cluster, so it must finish.
     *
     * <p>If maps may come out different, a reduce must have read their current outputs. Otherwise:
     *
     * <ol>
     *   <li>Reduce 0 is given up with w1. Map 0 runs again, and sends a record to another partition.
     *   <li>w1 returns, and reduce 0 is restored. Reduce 1 reads the new output, and has that record too.
     * </ol>
     */
    private static boolean mayRestore(Step step, Attempt output) {
        boolean mapsRepeat = step.isDeterministic() && !ResumeDecisions.isRevised(step);
        boolean isCurrent = output.task().kind() == TaskKind.MAP
                || mapsRepeat
                || (step.isCommitted(TaskKind.MAP) && output.consumedVersion() == step.mapOutputsVersion());
        return isCurrent
                && !step.job().isSuspended()
                && output.task().liveAttempts().stream().noneMatch(Attempt::holdsCommitRight);
    }

    /**
     * Returns to the step that the job left in a rollback, once all workers with its outputs are back. The work since
     * the rollback is discarded as a whole. If the job took results from both:
     *
     * <ol>
     *   <li>Step 1 is nondeterministic. It runs again after the rollback, with another result.
     *   <li>Step 3 joins the new result of step 1 with the old result of step 2, which was computed from the old one.
     * </ol>
     */
    private static void rollForward(
            CommandContext context, Job job, UndoneSteps undone, WorkerRef holder, Predicate<Attempt> has) {
        List<Attempt> outputs = undone.unstoredOutputs();
        List<Attempt> missing = outputs.stream()
                .filter(output -> output.worker().equals(holder) && !has.test(output))
                .toList();
        boolean hasResults = missing.stream()
                .allMatch(output ->
                        output.id().task().step().equals(undone.current().id()));
        boolean areAllBack = outputs.stream()
                .allMatch(output -> context.state().trusted(output.worker()).isPresent());
        Step current = job.currentStep();
        boolean isAhead = undone.taken().counted() > job.position() || committed(undone.current()) > committed(current);
        if (hasResults && areAllBack && isAhead) {
            JobTermination.discard(context, current);
            StepDecisions.releaseReads(context, current);
            context.emit(new Event.RolledForward(job.id(), undone.current().id(), holder));
        } else if (areAllBack || !missing.isEmpty()) {
            releaseUndone(context, job);
        }
    }

    private static int committed(Step step) {
        return step.stages().stream()
                .mapToInt(stage -> stage.count(TaskState.COMMITTED))
                .sum();
    }

    /** Releases the steps that a job has kept from a rollback, if there are any. */
    static void releaseUndone(CommandContext context, Job job) {
        job.undone().ifPresent(undone -> context.emit(new Event.UndoneStepsReleased(job.id(), undone.ids())));
    }

    /**
     * Releases the kept steps that need a worker which is about to delete its files. Otherwise:
     *
     * <ol>
     *   <li>A job rolls back because of w1. Then w2 is drained and resumed, and deletes its files in between.
     *   <li>w1 returns. The job discards its new work, and rolls forward to results that no longer exist.
     * </ol>
     */
    static void releaseUndoneOn(CommandContext context, WorkerRef holder) {
        for (Job job : context.state().liveJobs()) {
            if (job.undone().stream()
                    .flatMap(undone -> undone.unstoredOutputs().stream())
                    .anyMatch(output -> output.worker().equals(holder))) {
                releaseUndone(context, job);
            }
        }
    }
}
