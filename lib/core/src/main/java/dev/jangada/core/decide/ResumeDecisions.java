package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.AttemptResult;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.command.ResumeRequest;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.ResumePoint;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.ResumeState;
import dev.jangada.core.value.Suspension;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a suspended job resumes.
 *
 * <p>Masters neither run user code nor see the inputs. If either may have changed, a CHECK task first compares them with
 * the finished work. The request changes nothing until that task commits.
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
            boolean needsCheck =
                    request.changesJob() || job.resume().heldFailure().isPresent();
            Optional<String> problem = JobSpecValidator.validate(request.token(), request.applyTo(job.spec()))
                    .or(() -> needsCheck ? validate(job, request) : Optional.empty());
            if (problem.isPresent()) {
                return CommandContext.refused(Refusal.INVALID, problem.get());
            }
            context.emit(needsCheck ? new Event.CheckQueued(job.id(), request) : resumed(job, request));
            return CommandContext.accepted();
        });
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
        if (job.stage(TaskKind.CHECK).map(Stage::size).orElse(0) >= Limits.CHECKS_PER_JOB) {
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
        int earlier = job.checkpoints()
                .latest()
                .map(checkpoint -> checkpoint.steps() + 1)
                .filter(step -> step < wanted)
                .orElse(1);
        return Optional.of("the results that step " + wanted + " reads are no longer kept: use --from-step " + earlier);
    }

    /** Resumes a job whose CHECK task has committed. */
    static void checked(CommandContext context, Job job, AttemptResult.Checked result) {
        Suspension.Pending pending = job.resume().pending().orElseThrow();
        ResumeRequest request = pending.request();
        Step step = job.currentStep();
        Optional<ResumePoint> point = ResumePoint.of(job, request.fromStep());
        if (!step.id().equals(pending.step()) || point.isEmpty()) {
            // The job has moved to another step, for example after a loss, so the check was about other results.
            validate(job, request)
                    .ifPresentOrElse(
                            problem -> refuse(context, job, problem),
                            () -> context.emit(new Event.CheckQueued(job.id(), request)));
            return;
        }
        if (step.state() == StepState.RUNNING && !step.isCommitted(TaskKind.MAP)) {
            // Committed reduces have read a map output that is lost, and that may now come out different.
            LossDecisions.loseUnwatchedOutputs(context, step);
            LossDecisions.resetReduces(context, step.stage(TaskKind.REDUCE).orElseThrow());
        }
        context.emit(new Event.JobRevised(job.id(), result.inputs()));
        if (!point.get().keepsCurrentStep()) {
            discard(context, job, step, point.get());
        }
        context.emit(resumed(job, request));
    }

    /** Refuses the pending request. The job stays suspended and keeps its results. */
    static void refuse(CommandContext context, Job job, String reason) {
        context.emit(new Event.ResumeRefused(job.id(), reason));
    }

    private static Event resumed(Job job, ResumeRequest request) {
        return new Event.JobResumed(job.id(), request.token(), ResumePoint.describeKept(job));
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
