package dev.jangada.core.decide;

import dev.jangada.core.Command;
import dev.jangada.core.JobSpec;
import dev.jangada.core.LogFormat;
import dev.jangada.core.Refusal;
import dev.jangada.core.Reply;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.FailureCause;
import dev.jangada.core.state.ForgottenJob;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.SpecHash;
import dev.jangada.core.state.StateBytes;
import java.util.Optional;

/** Decides the commands of clients on jobs, and drops old jobs. */
final class JobDecisions {
    private JobDecisions() {}

    static Reply submit(CommandContext turn, Command.SubmitJob command) {
        ClusterState state = turn.state();
        // Before format 6 some masters don't see the interval; and a submit may be repeated after the format was
        // raised.
        JobSpec said = command.spec().with(command.spec().origin().inFormat(turn.format()));
        JobSpec asBefore = said.with(said.options().checkpointEvery(JobSpec.Options.CHECKPOINT_MILLIS));
        JobSpec spec = turn.format() >= LogFormat.V6 ? said : asBefore;
        Optional<Job> known = state.jobByToken(command.token());
        if (known.isPresent()) {
            Job job = known.get();
            JobSpec first = job.spec().with(spec.origin());
            return first.equals(spec) || first.equals(asBefore)
                    ? new Reply.JobAccepted(job.id())
                    : conflict(job.id().value());
        }
        Optional<ForgottenJob> forgotten = state.forgotten(command.token());
        if (forgotten.isPresent()) {
            ForgottenJob job = forgotten.get();
            return job.specHash() == SpecHash.of(spec) || job.specHash() == SpecHash.of(asBefore)
                    ? new Reply.JobAccepted(job.job())
                    : conflict(job.job().value());
        }
        Optional<String> wrong = SpecCheck.wrong(command.token(), spec);
        if (wrong.isPresent()) {
            return CommandContext.refused(Refusal.INVALID, wrong.get());
        }
        Optional<Job> other = spec.output().flatMap(state::jobByOutput);
        if (other.isPresent()) {
            return CommandContext.refused(
                    Refusal.OUTPUT_IN_USE,
                    other.get().id().value() + " writes to " + spec.output().orElse("") + " and is "
                            + other.get().state() + ": wait for it, cancel it, or choose another output");
        }
        if (state.liveSubmitted() >= Limits.LIVE_JOBS) {
            return CommandContext.refused(
                    Refusal.LIMIT, "there are " + Limits.LIVE_JOBS + " live jobs: wait until one of them ends");
        }
        Optional<Reply> tooLarge = StateRoom.tooManyJobs(turn, spec)
                .or(() -> StateRoom.refusal(turn, spec, "this job", StateBytes.of(spec)));
        if (tooLarge.isPresent()) {
            return tooLarge.get();
        }
        Event.JobSubmitted submitted = new Event.JobSubmitted(state.nextJobId(), command.token(), spec);
        turn.emit(submitted);
        return new Reply.JobAccepted(submitted.job());
    }

    private static Reply conflict(String job) {
        return CommandContext.refused(
                Refusal.TOKEN_CONFLICT,
                "this token was used to submit " + job + ", which is another job: use a new token");
    }

    static Reply cancel(CommandContext turn, Command.CancelJob command) {
        Optional<Job> found = turn.state().job(command.job());
        if (found.isEmpty()) {
            return unknown(command.job().value());
        }
        Job job = found.get();
        if (job.steps().isLater()) {
            return ofStep(turn, job);
        }
        String reason = Limits.cut(command.reason(), Limits.REASON_LENGTH);
        if (job.state().canBeStopped(turn.format())) {
            JobTermination.stop(turn, job, JobState.CANCELLING, FailureCause.cancelled(reason));
        }
        if (command.isForced() && turn.format() >= LogFormat.V8 && job.state().isStopping()) {
            JobTermination.skipCleanup(turn, job, "the job was ended by force (" + reason + ")");
            return CommandContext.accepted();
        }
        return switch (job.state()) {
            case CANCELLING, CANCELLED -> CommandContext.accepted();
            case PUBLISHING ->
                CommandContext.refused(
                        Refusal.WRONG_STATE, job + " is done and publishes its output: it can't be cancelled any more");
            case SUBMITTED, PLANNING, RUNNING, STEPPING, FAILING, FAILED, SUCCEEDED ->
                CommandContext.refused(
                        Refusal.WRONG_STATE, job + " is " + job.state() + ": there is nothing to cancel");
        };
    }

    static Reply expire(CommandContext turn, Command.ExpireJob command) {
        Optional<Job> found = turn.state().job(command.job());
        if (found.isEmpty()) {
            return unknown(command.job().value());
        }
        Job job = found.get();
        if (job.steps().isLater()) {
            return ofStep(turn, job);
        }
        long deadline = job.spec().options().deadlineMillis();
        long took = turn.stamp().timeMillis() - job.submittedMillis();
        if (!job.state().canBeStopped(turn.format())) {
            return CommandContext.refused(
                    Refusal.WRONG_STATE, job + " is " + job.state() + ": its deadline means nothing any more");
        }
        if (deadline == 0 || took < deadline) {
            return CommandContext.refused(Refusal.WRONG_STATE, job + " is in time");
        }
        JobTermination.stop(turn, job, JobState.FAILING, FailureCause.late(deadline));
        return CommandContext.accepted();
    }

    static Reply forget(CommandContext turn, Command.ForgetJob command) {
        Optional<Job> found = turn.state().job(command.job());
        if (found.isEmpty()) {
            return unknown(command.job().value());
        }
        if (!found.get().isEnded()) {
            return CommandContext.refused(
                    Refusal.WRONG_STATE, found.get() + " is " + found.get().state() + ": it has not ended");
        }
        if (found.get().steps().isLater()) {
            return ofStep(turn, found.get());
        }
        turn.state().lastStep(found.get()).ifPresent(last -> turn.emit(new Event.JobForgotten(last.id())));
        turn.emit(new Event.JobForgotten(command.job()));
        return CommandContext.accepted();
    }

    private static Reply ofStep(CommandContext turn, Job step) {
        return CommandContext.refused(
                Refusal.WRONG_STATE,
                step + " is a step of " + turn.state().firstStep(step) + ", and ends with it: name that");
    }

    static Reply unknown(String job) {
        return CommandContext.refused(Refusal.UNKNOWN_JOB, "there is no job " + job + "; it may have been forgotten");
    }
}
