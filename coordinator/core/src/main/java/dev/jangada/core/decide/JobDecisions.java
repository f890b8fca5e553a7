package dev.jangada.core.decide;

import dev.jangada.core.JobId;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.cluster.ForgottenJob;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StateBytes;
import java.util.Optional;
import java.util.function.Function;

/** Decides the commands that submit, cancel, expire, summarize and forget jobs. */
final class JobDecisions {
    private JobDecisions() {}

    /**
     * Creates a job, or returns the job that the token has already created, even if it has ended or is forgotten.
     * Otherwise:
     *
     * <ol>
     *   <li>A job is created, and the leader fails before it replies.
     *   <li>The job ends before the client reaches the next leader.
     *   <li>The client resends its request, and the job runs twice.
     * </ol>
     *
     * <p>A known token with a different spec is refused. Otherwise the client would take the result of another job for
     * its own.
     */
    static Reply submit(CommandContext context, Command.SubmitJob command) {
        ClusterState state = context.state();
        JobSpec spec = command.spec();
        Optional<Job> known = state.jobByToken(command.token());
        if (known.isPresent()) {
            Job job = known.get();
            boolean isSame =
                    (job.resume().revision().isPresent() || spec.origin().fingerprint() != 0)
                            ? job.submittedHash() == spec.hash()
                            : job.spec().with(spec.origin()).equals(spec);
            return isSame ? new Reply.JobAccepted(job.id()) : conflict(job.id().value());
        }
        Optional<ForgottenJob> forgotten = state.forgotten(command.token());
        if (forgotten.isPresent()) {
            ForgottenJob job = forgotten.get();
            return job.specHash() == spec.hash()
                    ? new Reply.JobAccepted(job.job())
                    : conflict(job.job().value());
        }
        return create(context, command.token(), spec);
    }

    /**
     * Creates a job, unless its output is in use. A held job gives up its output, and the new job waits for its
     * cleanup. If two jobs could run for one output:
     *
     * <ol>
     *   <li>The first job writes parts to its staging directory.
     *   <li>The planner of the second job takes that directory for an abandoned one, and removes it.
     * </ol>
     */
    private static Reply create(CommandContext context, String token, JobSpec spec) {
        ClusterState state = context.state();
        Optional<String> problem = JobSpecValidator.validate(token, spec);
        if (problem.isPresent()) {
            return CommandContext.refused(Refusal.INVALID, problem.get());
        }
        if (context.format() < LogFormat.SECOND
                && spec.output().filter(JobSpec.Output::isShared).isPresent()) {
            return CommandContext.refused(
                    Refusal.INVALID, "a job can replace partitions only once all masters have been upgraded");
        }
        Optional<Job> other = spec.output().flatMap(state::jobByOutput);
        if (other.isPresent() && !SuspensionDecisions.isReplaceable(other.get(), spec.origin())) {
            return CommandContext.refused(
                    Refusal.OUTPUT_IN_USE,
                    other.get().id().value() + " writes to "
                            + spec.output().orElseThrow().describe() + " and is "
                            + (other.get().isSuspended()
                                    ? "paused or held: resume it with jangada jobs resume"
                                    : other.get().state() + ": wait for it")
                            + ", cancel it, or choose another output");
        }
        if (state.liveJobs().size() >= Limits.LIVE_JOBS) {
            return CommandContext.refused(
                    Refusal.LIMIT, "there are " + Limits.LIVE_JOBS + " live jobs: wait until one of them ends");
        }
        Optional<Reply> tooLarge = StateQuota.checkLiveJobs(context, spec)
                .or(() -> StateQuota.checkBytes(
                        context, spec, "this job", StateBytes.of(spec), "move large data into files"));
        if (tooLarge.isPresent()) {
            return tooLarge.get();
        }
        other.ifPresent(held -> SuspensionDecisions.endHold(context, held));
        Event.JobSubmitted submitted = new Event.JobSubmitted(state.nextJobId(), token, spec);
        context.emit(submitted);
        return new Reply.JobAccepted(submitted.job());
    }

    private static Reply conflict(String job) {
        return CommandContext.refused(
                Refusal.TOKEN_CONFLICT,
                "this token was used to submit " + job + ", which is a different job: use a new token");
    }

    /**
     * Stops a job, even while it publishes. Otherwise storage that hangs would hold the job and a slot forever. The
     * cleanup can hang on the same storage, so a forced cancellation does not wait for it.
     */
    static Reply cancel(CommandContext context, Command.CancelJob command) {
        return withJob(context, command.job(), job -> {
            FailureCause cause = FailureCause.of(new StopReason.Cancelled(
                    Limits.truncate(command.user(), Limits.SUBJECT_LENGTH),
                    Limits.truncate(command.comment(), Limits.REASON_LENGTH)));
            if (job.state().canBeStopped()) {
                JobTermination.stop(context, job, JobState.CANCELLING, cause);
            }
            if (command.isForced() && job.state().isStopping()) {

                JobTermination.skipCleanup(context, job, cause);
                return CommandContext.accepted();
            }
            return switch (job.state()) {
                case CANCELLING, CANCELLED -> CommandContext.accepted();

                case SUBMITTED, PLANNING, RUNNING, PUBLISHING, FAILING, FAILED, SUCCEEDED ->
                    CommandContext.refused(
                            Refusal.WRONG_STATE, job + " is " + job.state() + ": there is nothing to cancel");
            };
        });
    }

    static Reply expire(CommandContext context, Command.ExpireJob command) {
        return withJob(context, command.job(), job -> {
            if (job.heldUntilMillis()
                    .filter(end -> context.position().timeMillis() >= end)
                    .isPresent()) {
                SuspensionDecisions.endHold(context, job);
                return CommandContext.accepted();
            }
            long deadline = job.spec().options().deadlineMillis();
            long took = context.position().timeMillis() - job.submittedMillis();
            if (!job.state().canBeStopped()) {
                return CommandContext.refused(
                        Refusal.WRONG_STATE, job + " is " + job.state() + ", so its deadline no longer applies");
            }
            if (deadline == 0 || took < deadline) {
                return CommandContext.refused(Refusal.WRONG_STATE, job + " has not exceeded its deadline");
            }
            JobTermination.stop(
                    context, job, JobState.FAILING, FailureCause.of(new StopReason.DeadlinePassed(deadline)));
            return CommandContext.accepted();
        });
    }

    /** Drops the details of a job that has ended. A live job needs its tasks. */
    static Reply summarize(CommandContext context, Command.SummarizeJob command) {
        return withJob(context, command.job(), job -> {
            if (!job.state().isEnded()) {
                return CommandContext.refused(Refusal.WRONG_STATE, job + " is " + job.state() + ": it is still live");
            }
            if (!job.isSummarized()) {
                command.timeUse()
                        .filter(_ -> context.format() >= LogFormat.SECOND)
                        .ifPresent(use -> context.emit(new Event.TimeUseMeasured(command.job(), use)));
                context.emit(new Event.JobSummarized(command.job()));
            }
            return CommandContext.accepted();
        });
    }

    /**
     * Removes a job that has ended. If a live job were removed, nothing would stop its attempts or remove its staged
     * files, and a second job could take its output.
     */
    static Reply forget(CommandContext context, Command.ForgetJob command) {
        return withJob(context, command.job(), job -> {
            if (!job.isEnded()) {
                return CommandContext.refused(Refusal.WRONG_STATE, job + " is " + job.state() + ": it has not ended");
            }
            context.emit(new Event.JobForgotten(command.job()));
            return CommandContext.accepted();
        });
    }

    /** Applies {@code then} to the job if it exists. Otherwise returns a refusal. */
    static Reply withJob(CommandContext context, JobId id, Function<Job, Reply> then) {
        return context.state().job(id).map(then).orElseGet(() -> unknown(id.value()));
    }

    static Reply unknown(String job) {
        return CommandContext.refused(
                Refusal.UNKNOWN_JOB, "there is no job " + job + "; it may have been removed after its retention time");
    }
}
