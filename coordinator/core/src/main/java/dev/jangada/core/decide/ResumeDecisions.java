package dev.jangada.core.decide;

import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.progress.Suspension;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.ResumeChoice;
import dev.jangada.core.state.ResumePoint;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StateBytes;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StoredOutputs;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a suspended job resumes.
 *
 * <p>Masters neither run user code nor see the inputs. If either may have changed, a CHECK task first compares them
 * with the finished work. The request changes nothing until that task commits. {@link ResumeChoice} then decides which
 * work is kept.
 *
 * <p>If the request took effect at once:
 *
 * <ol>
 *   <li>The request replaces the jars, and tasks run the new code.
 *   <li>Their outputs are mixed with incompatible outputs of the old code.
 *   <li>The check refuses the new code, but the finished work is already spoiled.
 * </ol>
 */
final class ResumeDecisions {
    private ResumeDecisions() {}

    static Reply resume(CommandContext context, Command.ResumeJob command) {
        ResumeRequest request = command.request();
        if (context.state()
                .job(command.job())
                .filter(job -> isRepeated(job.resume(), request.token()))
                .isPresent()) {
            return CommandContext.accepted();
        }
        return SuspensionDecisions.withOpenJob(context, command.job(), "resumed", job -> {
            if (!job.isSuspended()) {
                return CommandContext.refused(Refusal.WRONG_STATE, job + " is neither paused nor held");
            }
            if (job.resume().pending().isPresent()) {
                return CommandContext.refused(
                        Refusal.WRONG_STATE,
                        "another request to resume " + job
                                + " is being checked: wait for it, or withdraw it by pausing the job");
            }
            if (job.state() == JobState.PUBLISHING && !onlyContinues(job, request)) {
                return CommandContext.refused(
                        Refusal.WRONG_STATE, job + " has only its output left to publish: resume it without options");
            }
            boolean needsCheck = job.state().isWorking()
                    && (!onlyContinues(job, request) || (mayHaveNewInputs(job) && !request.keepsResults()));
            Optional<String> problem = JobSpecValidator.validate(request.token(), request.applyTo(job.spec()))
                    .or(() -> needsCheck ? validate(job, request) : Optional.empty());
            if (problem.isPresent()) {
                return CommandContext.refused(Refusal.INVALID, problem.get());
            }
            long bytes = StateBytes.of(request.applyTo(job.spec()));
            Optional<Reply> tooLarge =
                    StateQuota.checkBytes(context, job.spec(), "a resume", bytes, "shorten its plan");
            if (request.replacesArguments() && tooLarge.isPresent()) {
                return tooLarge.get();
            }
            context.emit(
                    needsCheck ? new Event.CheckQueued(job.id(), request) : continued(job, request, InputNotice.NONE));
            return CommandContext.accepted();
        });
    }

    private static boolean onlyContinues(Job job, ResumeRequest request) {
        return !request.changesJob()
                && !request.isDryRun()
                && job.resume().heldFailure().isEmpty();
    }

    /** Returns whether a job has listed inputs that may have changed since. A runtime job cannot be checked. */
    private static boolean mayHaveNewInputs(Job job) {
        return !job.spec().inputs().isEmpty()
                && !job.spec().isRuntimeJob()
                && job.firstStep().plan().isPresent();
    }

    private static boolean isRepeated(ResumeState state, String token) {
        return state.pending()
                        .filter(pending -> pending.request().token().equals(token))
                        .isPresent()
                || state.outcome()
                        .filter(outcome -> outcome.token().equals(token))
                        .isPresent();
    }

    private static Optional<String> validate(Job job, ResumeRequest request) {
        if (hasUsedAllChecks(job)) {
            return Optional.of("a job may be resumed at most " + Limits.CHECKS_PER_JOB + " times: run it again");
        }
        int wanted = request.fromStep();
        if (wanted != 0 && job.spec().isRuntimeJob()) {
            return Optional.of(job + " is a runtime job and cannot start over: omit --from-step, or run it again");
        }
        int current = job.position();
        if (wanted < 0 || wanted > current) {
            return Optional.of(job + " is in step " + current + ", so --from-step must be 1 to " + current);
        }
        if (ResumePoint.of(job, wanted).isPresent()) {
            return Optional.empty();
        }
        int earlier = ResumePoint.before(job, wanted).keptSteps() + 1;
        return Optional.of("the results that step " + wanted + " reads are no longer kept: use --from-step " + earlier);
    }

    private static boolean hasUsedAllChecks(Job job) {
        return job.stage(TaskKind.CHECK).map(Stage::size).orElse(0) >= Limits.CHECKS_PER_JOB;
    }

    /** Checks a request again, unless the job can no longer resume as it asks. */
    private static void checkAgain(CommandContext context, Job job, ResumeRequest request) {
        int wanted = request.fromStep();
        if (hasUsedAllChecks(job)) {
            refuse(context, job, new ResumeAnswer.TooManyChecks());
        } else if (wanted > job.position() || ResumePoint.of(job, wanted).isEmpty()) {
            int earlier = ResumePoint.before(job, wanted).keptSteps() + 1;
            refuse(context, job, new ResumeAnswer.StepNotKept(wanted, earlier));
        } else {
            context.emit(new Event.CheckQueued(job.id(), request));
        }
    }

    /** Resumes a job whose CHECK task has committed. */
    static void checked(CommandContext context, Job job, AttemptResult.Checked result) {
        Suspension.Pending pending = job.resume().pending().orElseThrow();
        ResumeRequest request = pending.request();
        Step step = job.currentStep();
        Optional<ResumePoint> point = ResumePoint.of(job, request.fromStep());
        if (!step.id().equals(pending.step()) || point.isEmpty()) {
            // The job has moved to another step, for example after a loss, so the check was about other results.
            checkAgain(context, job, request);
            return;
        }
        ResumeChoice choice = new ResumeChoice(job, request, point.get(), result);
        if (choice.refusal().isPresent()) {
            refuse(context, job, choice.refusal().get());
        } else if (listsAgainUnasked(job, request, choice.point(), result.notice())) {
            refuse(context, job, new ResumeAnswer.InputChanged(result.notice().change()));
        } else if (request.isDryRun()) {
            context.emit(new Event.ResumePreviewed(job.id(), choice.plan(result.notice())));
        } else if (onlyContinues(job, request)
                && result.changes().isEmpty()
                && result.successor().isEmpty()
                && !ResumePoint.current(job).startsOver(job)) {
            context.emit(continued(job, request, result.notice().afterResume(false)));
        } else {
            ResumeAnswer.Accepted plan = choice.plan(result.notice());
            revise(context, job, choice.point(), result);
            context.emit(new Event.JobResumed(
                    job.id(),
                    request.token(),
                    new ResumeAnswer.Accepted(
                            ResumePoint.finishedWork(job), plan.ignoredChange(), plan.repetition(), plan.notice())));
            if (result.successor().isPresent() && StoredOutputs.isWaiting(job.currentStep())) {
                UploadDecisions.endOrWait(context, job.currentStep()); // It may no longer need what it waits for.
            }
        }
    }

    /**
     * Returns whether a paused job would read other files than those of its start, although its user expects it to
     * continue. A held job has failed, and repairing its input is a usual reason to resume it.
     */
    private static boolean listsAgainUnasked(Job job, ResumeRequest request, ResumePoint point, InputNotice notice) {
        return job.resume().heldFailure().isEmpty()
                && request.fromStep() != 1
                && !notice.afterResume(point.startsOver(job)).change().isEmpty();
    }

    /** Changes the job, and discards the work after {@code point}. */
    private static void revise(CommandContext context, Job job, ResumePoint point, AttemptResult.Checked result) {
        Step step = job.currentStep();
        if (step.state() == StepState.RUNNING && point.keepsCurrentStep() && !point.keepsReduces()) {
            // This precedes the revision, which makes unfinished tasks forget the records that the old code skipped.
            LossDecisions.loseUnwatchedOutputs(context, step);
            Stage reduces = step.stage(TaskKind.REDUCE).orElseThrow();
            LossDecisions.resetReduces(context, reduces);
            if (reduces.size() > 0) {
                // The size decides the tasks of the next step, which must be those of a fresh run.
                context.emit(new Event.ResultSizeForgotten(job.id()));
            }
            if (step.isCommitted(TaskKind.MAP) && reduces.count(TaskState.BLOCKED) > 0) {
                context.emit(new Event.StageReady(step.id(), TaskKind.REDUCE));
            }
        }
        Blob inputs = point.startsOver(job) ? result.freshInputs() : result.inputs();
        context.emit(new Event.JobRevised(job.id(), inputs, result.needs()));
        if (!point.keepsCurrentStep()) {
            discard(context, job, step, point);
        } else if (result.successor().isPresent()) {
            context.emit(new Event.NextStepReplaced(
                    job.id(), result.successor().get().next()));
        }
    }

    /**
     * Returns why a check cannot replace what follows the current step. A step that becomes the last, or ceases to be,
     * must not keep what its last tasks have written. Otherwise:
     *
     * <ol>
     *   <li>Reduce 0 of the last step commits a part of the output, and reduce 1 fails.
     *   <li>The new program has a further step, which reads the results of the reduces.
     *   <li>Reduce 0 stays committed, although it has no result that a step could read.
     * </ol>
     */
    static Optional<String> validate(Job job, AttemptResult.Checked result) {
        Step step = job.currentStep();
        boolean isCurrent = job.resume()
                .pending()
                .filter(pending -> pending.step().equals(step.id()))
                .isPresent();
        if (result.successor().isEmpty() || !isCurrent) {
            return Optional.empty();
        }
        Optional<NextStep> next = result.successor().get().next();
        PlanSummary plan = step.plan().orElse(null);
        if (plan == null || plan.isTentative() || step.state() != StepState.RUNNING) {
            return Optional.of("the check replaces what follows " + step + ", which has no plan to continue");
        } else if (next.isPresent() != step.next().isPresent()
                && result.changes().stream()
                        .noneMatch(change -> change.isIncompatible() && change.step() <= job.position())) {
            return Optional.of("the check changes whether " + step + " is the last step, but keeps its results");
        }
        return next.flatMap(each -> StepDecisions.checkPlan(step, plan.maps(), (int) plan.maxReduces(), each))
                .map(refusal -> "the new program cannot continue after " + step + ": resume it with --from-step 1");
    }

    /** Refuses the pending request. The job stays suspended and keeps its results. */
    static void refuse(CommandContext context, Job job, ResumeAnswer refusal) {
        context.emit(new Event.ResumeRefused(job.id(), refusal));
    }

    private static Event continued(Job job, ResumeRequest request, InputNotice notice) {
        return new Event.JobResumed(
                job.id(),
                request.token(),
                ResumeAnswer.Accepted.keeping(ResumePoint.finishedWork(job)).with(notice));
    }

    /** Replaces the current step with a new one that starts at {@code point}. */
    private static void discard(CommandContext context, Job job, Step step, ResumePoint point) {
        boolean isRepeated = point.keptSteps() == job.position() - 1;
        JobTermination.discard(context, step);
        if (!isRepeated) {
            StepDecisions.releaseReads(context, step);
        }
        context.emit(new Event.StepsDiscarded(job.id(), point.keptSteps()));
        List<StepId> checkpointed =
                job.checkpoints().latest().map(Checkpoint::ids).orElse(List.of());
        StepDecisions.begin(
                context,
                job,
                point.from(),
                isRepeated ? step.spec().reads() : List.of(),
                isRepeated ? step.spec().stored() : checkpointed);
    }

    /** Returns whether the job's code or inputs may have changed while {@code step} was running. */
    static boolean isRevised(Step step) {
        return step.job()
                .resume()
                .revision()
                .filter(revision -> revision.step().equals(step.id()))
                .isPresent();
    }
}
