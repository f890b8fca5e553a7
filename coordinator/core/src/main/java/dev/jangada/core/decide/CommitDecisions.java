package dev.jangada.core.decide;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StateBytes;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import dev.jangada.core.summary.SlowLine;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Decides the commands that deliver results, and advances a job from one stage to the next. */
final class CommitDecisions {
    private CommitDecisions() {}

    /**
     * Grants the right to commit to a live attempt, and stops the task's other attempt. A live attempt is never
     * refused, because a holder has no other live attempt beside it, and the right ends with its holder.
     *
     * <p>If the right belonged to the task (see SPARK-39195):
     *
     * <ol>
     *   <li>Attempt 0 gets the right and fails.
     *   <li>Attempt 1 asks for it and is refused, and so is every later attempt.
     * </ol>
     *
     * <p>If the other attempt were not stopped, both could run the external commit. A holder that is cut off can still
     * finish its commit, as on YARN.
     */
    static Reply requestCommit(CommandContext context, Command.RequestCommit command) {
        AttemptId id = command.attempt();
        TaskKind kind = id.task().kind();
        if (kind != TaskKind.MAP && kind != TaskKind.REDUCE && kind != TaskKind.PUBLISH) {
            return CommandContext.refused(
                    Refusal.INVALID, id + " cannot get the right to commit: only map, reduce and publish attempts can");
        }
        return AttemptDecisions.withOwnedAttempt(context, id, command.worker(), attempt -> {
            if (attempt.holdsCommitRight()) {
                return CommandContext.accepted();
            }
            return AttemptDecisions.ifLive(context, attempt, () -> {
                stopOthers(context, attempt, Cause.Lead.COMMIT_RIGHT);
                context.emit(new Event.CommitGranted(id, attempt.worker()));
            });
        });
    }

    /**
     * Commits an attempt. If a task has two live attempts, the first commit wins and the other attempt is stopped.
     *
     * <p>If an attempt that is no longer live could commit:
     *
     * <ol>
     *   <li>Two attempts of a map finish together. The first commits, and a reduce reads its output.
     *   <li>The commit of the second is already on its way, and is accepted too.
     *   <li>The counters include the map twice, and another reduce may read a different output of the same map.
     * </ol>
     *
     * <p>A repeated commit is accepted again. Otherwise:
     *
     * <ol>
     *   <li>A commit is applied, and the leader fails before it replies.
     *   <li>The worker resends the commit to the next leader, which refuses it.
     *   <li>The worker deletes an output that the state lists as committed.
     * </ol>
     */
    static Reply commit(CommandContext context, Command.CommitAttempt command) {
        return AttemptDecisions.withOwnedAttempt(context, command.attempt(), command.worker(), attempt -> {
            if (attempt.state() == AttemptState.COMMITTED) {
                return CommandContext.accepted();
            }
            if (!attempt.isLive()) {
                return AttemptDecisions.notLive(context, attempt);
            }
            Step step = context.step(command.attempt().task());
            AttemptResult result = command.result() instanceof AttemptResult.Done done
                    ? withUsableCounters(context, step, command.attempt(), done)
                    : normalize(command.result());
            Optional<String> problem = AttemptResultValidator.validate(step, command.attempt(), result)
                    .or(() -> SizingDecisions.validate(step, result))
                    .or(() -> validateNeeds(context, result));
            if (problem.isPresent()) {
                return CommandContext.refused(Refusal.INVALID, problem.get());
            }
            if (result instanceof AttemptResult.Planned planned) {
                Optional<Reply> refusal = checkPlan(context, step, planned);
                if (refusal.isPresent()) {
                    return refusal.get();
                }
            }
            if (result instanceof AttemptResult.Checked checked) {
                Optional<Reply> refusal = StateQuota.checkBytes(
                        context,
                        step.job().spec(),
                        "resuming " + step,
                        Math.max(checked.inputs().size(), checked.freshInputs().size()),
                        "run the job again");
                if (refusal.isPresent()) {
                    return refusal.get();
                }
            }
            AttemptStatistics statistics = normalize(context, attempt, command.statistics());
            commitWinner(context, attempt, result, statistics);
            List<SlowLine> lines = SlowLine.within(command.slowLines(), statistics.runMillis());
            if (!lines.isEmpty() && context.format() >= LogFormat.SECOND) {
                context.emit(new Event.LinesSampled(step.job().id(), lines));
            }
            advanceJob(context, step, command.attempt().task().kind(), result);
            return CommandContext.accepted();
        });
    }

    /** Workers that are away count, because they may be restarting. A pool of preemptible workers may still grow. */
    private static Optional<String> validateNeeds(CommandContext context, AttemptResult result) {
        List<Resources> needs = result instanceof AttemptResult.Checked checked ? checked.needs() : List.of();
        needs = result instanceof AttemptResult.Planned planned ? planned.plan().needs() : needs;
        Collection<Worker> workers = context.state().workers();
        if (needs.size() > Limits.NEEDS_PER_PLAN) {
            return Optional.of("the operators of a job have too many different needs: give several the same resources");
        }
        return needs.stream()
                .flatMap(each -> ResourceLedger.unmet(each, workers.stream()).stream())
                .findFirst()
                .filter(problem -> workers.stream().map(Worker::profile).noneMatch(WorkerProfile::isPreemptible));
    }

    /** A published output must not be refused for its counters. Masters of the first format do not know them. */
    private static AttemptResult withUsableCounters(
            CommandContext context, Step step, AttemptId attempt, AttemptResult.Done result) {
        boolean areUsable = context.format() >= LogFormat.SECOND
                && attempt.task().kind() == TaskKind.PUBLISH
                && AttemptResultValidator.validate(step, attempt, result).isEmpty();
        return areUsable ? result : new AttemptResult.Done();
    }

    /** Truncates the label and the outline of a plan. */
    private static AttemptResult normalize(AttemptResult result) {
        if (!(result instanceof AttemptResult.Planned planned)) {
            return result;
        }
        Optional<StepLabel> label = planned.plan()
                .label()
                .map(reported -> new StepLabel(
                        Limits.truncate(reported.call(), Limits.LOCATION_LENGTH),
                        reported.left(),
                        reported.iteration(),
                        reported.maxIterations()));
        PlanOutline outline = planned.plan().outline().bounded();
        return new AttemptResult.Planned(
                planned.plan().withLabel(label).withOutline(outline), planned.next(), planned.counters());
    }

    private static Optional<Reply> checkPlan(CommandContext context, Step step, AttemptResult.Planned planned) {
        Optional<Reply> unfit = StepDecisions.checkPlan(step, planned);
        long from = planned.next().map(next -> next.from().size()).orElse(0);
        long tasks = (long) planned.plan().maps() + planned.plan().reduces();
        return unfit.isPresent()
                ? unfit
                : StateQuota.checkPlan(
                        context,
                        step,
                        planned.plan().bytes() + from + tasks * StateBytes.RESERVED_PER_TASK,
                        "use fewer tasks, with a larger --split-size or fewer --reduce-tasks");
    }

    private static void commitWinner(
            CommandContext context, Attempt attempt, AttemptResult result, AttemptStatistics statistics) {
        AttemptId id = attempt.id();
        stopOthers(context, attempt, Cause.Lead.COMMITTED);
        LossDecisions.resetReducesIfChanged(context, attempt, result);
        if (attempt.state() == AttemptState.ASSIGNED) {
            context.emit(new Event.AttemptStarted(id));
        }
        context.emit(new Event.AttemptCommitted(id, result, statistics));
    }

    private static void stopOthers(CommandContext context, Attempt attempt, Cause.Lead lead) {
        for (Attempt other : List.copyOf(attempt.task().attempts())) {
            if (other.isLive() && !other.equals(attempt)) {
                Cause cause = new Cause.LostTheRace(attempt.id(), attempt.worker(), lead);
                context.emit(new Event.AttemptStopped(other.id(), StopCause.LOST_THE_RACE, cause));
            }
        }
    }

    private static void advanceJob(CommandContext context, Step step, TaskKind done, AttemptResult result) {
        switch (done) {
            case PLAN -> {
                AttemptResult.Planned planned = (AttemptResult.Planned) result;
                context.emit(new Event.StepPlanned(step.id(), planned.plan(), planned.next()));
                StateQuota.makeRoom(context, step.job());
                if (step.job().state() == JobState.PLANNING) {
                    context.emit(new Event.JobStateChanged(step.job().id(), JobState.RUNNING, Optional.empty()));
                }
                afterTask(context, step);
            }
            case MAP, REDUCE -> {
                if (result instanceof AttemptResult.Intermediate
                        && step.plan().orElseThrow().isTentative()) {
                    SizingDecisions.distribute(context, step);
                } else {
                    afterTask(context, step);
                }
            }
            case PUBLISH ->
                context.emit(new Event.JobStateChanged(step.job().id(), JobState.SUCCEEDED, Optional.empty()));
            case CHECK -> ResumeDecisions.checked(context, step.job(), (AttemptResult.Checked) result);
            case ABORT -> JobTermination.cleanedUp(context, step.job(), result);
        }
    }

    /**
     * Unblocks the reduce stage once all maps are committed. Once all reduces are committed too, starts the next step
     * or publishes.
     *
     * <p>A lost map is rerun even if all reduces have already read its output, because the job's counters must include
     * it.
     *
     * <p>If the reduces started before all maps are committed, they could take all slots and wait there for maps that
     * get none.
     */
    static void afterTask(CommandContext context, Step step) {
        if (!step.isCommitted(TaskKind.MAP)) {
            return;
        }
        SizingDecisions.sizeReduces(context, step);
        Stage reduces = step.stage(TaskKind.REDUCE).orElseThrow();
        if (!reduces.isCommitted()) {
            if (reduces.count(TaskState.BLOCKED) > 0) {
                context.emit(new Event.StageReady(step.id(), TaskKind.REDUCE));
            }
            return;
        }
        if (step.next().isPresent()) {
            UploadDecisions.endOrWait(context, step);

        } else {
            publish(context, step);
        }
    }

    /** Ends the last step of a job, and publishes the output. A job without a PUBLISH task succeeds immediately. */
    private static void publish(CommandContext context, Step last) {
        Job job = last.job();
        RecoveryDecisions.releaseUndone(context, job);
        context.emit(new Event.StepEnded(last.id(), StepState.FINISHED));
        StepDecisions.releaseReads(context, last);
        context.emit(new Event.JobStateChanged(job.id(), JobState.PUBLISHING, Optional.empty()));
        Stage publish = job.stage(TaskKind.PUBLISH).orElseThrow();
        context.emit(
                publish.isCommitted()
                        ? new Event.JobStateChanged(job.id(), JobState.SUCCEEDED, Optional.empty())
                        : new Event.StageReady(publish.step(), TaskKind.PUBLISH));
    }

    static Reply addSplits(CommandContext context, Command.AddSplits command) {
        if (command.attempt().task().kind() != TaskKind.PLAN) {
            return CommandContext.refused(
                    Refusal.INVALID, command.attempt() + " is not a PLAN attempt and cannot add splits");
        }
        return AttemptDecisions.withOwnedAttempt(context, command.attempt(), command.worker(), attempt -> {
            if (attempt.state() == AttemptState.COMMITTED) {
                return CommandContext.accepted();
            }
            if (!attempt.isLive()) {
                return AttemptDecisions.notLive(context, attempt);
            }
            Step step = context.step(command.attempt().task());
            return addSplits(context, step, command);
        });
    }

    /**
     * Adds the splits that are not known yet. If a batch were appended without regard to its index:
     *
     * <ol>
     *   <li>A batch is applied, and the leader fails before it replies.
     *   <li>The worker resends the batch, and the step has each of its splits twice.
     * </ol>
     */
    private static Reply addSplits(CommandContext context, Step step, Command.AddSplits command) {
        List<Blob> known = step.splits();
        int first = command.firstIndex();
        if (first < 0 || first > known.size()) {
            return CommandContext.refused(
                    Refusal.INVALID, "splits are added at index " + first + ", but only " + known.size() + " exist");
        }
        int overlap = Math.min(known.size() - first, command.splits().size());
        if (!known.subList(first, first + overlap).equals(command.splits().subList(0, overlap))) {
            return CommandContext.refused(
                    Refusal.INVALID, "the splits at index " + first + " were resent with different contents");
        }
        List<Blob> added = command.splits().subList(overlap, command.splits().size());
        long bytes = 0;
        for (Blob split : added) {
            bytes += StateBytes.SPLIT + split.size();
        }
        if (known.size() + (long) added.size() > Limits.TASKS_PER_JOB) {
            return CommandContext.refused(
                    Refusal.LIMIT, "a step may have at most " + Limits.TASKS_PER_JOB + " splits: raise --split-size");
        }
        Optional<Reply> tooLarge = StateQuota.checkPlan(context, step, bytes, "raise --split-size or read fewer files");
        if (tooLarge.isPresent()) {
            return tooLarge.get();
        }
        if (!added.isEmpty()) {
            context.emit(new Event.SplitsAdded(command.attempt(), known.size(), added));
            StateQuota.makeRoom(context, step.job());
        }
        return CommandContext.accepted();
    }

    /** Limits the run time to the time since the assignment. */
    private static AttemptStatistics normalize(CommandContext context, Attempt attempt, AttemptStatistics reported) {
        long ran =
                Math.max(0, Math.min(reported.runMillis(), context.position().timeMillis() - attempt.assignedMillis()));
        TaskUsage usage = reported.usage().within(ran);
        return attempt.id().task().kind() == TaskKind.REDUCE
                        && !reported.hotKey().isEmpty()
                ? new AttemptStatistics(
                        ran,
                        Limits.truncate(reported.hotKey(), Limits.KEY_LENGTH),
                        Math.max(0, reported.hotKeyValues()),
                        usage)
                : new AttemptStatistics(ran, "", 0, usage);
    }
}
