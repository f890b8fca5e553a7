package dev.jangada.core.decide;

import dev.jangada.api.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.Command;
import dev.jangada.core.FetchErrorKind;
import dev.jangada.core.LogFormat;
import dev.jangada.core.PlanSummary;
import dev.jangada.core.Reply;
import dev.jangada.core.StepLabel;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Checkpoint;
import dev.jangada.core.state.Checkpoints;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.FailureCause;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepsTaken;
import java.util.Optional;

/**
 * Decides when a job writes a checkpoint, when that counts, and when it counts no more. A checkpoint is written by a step of its
 * own, between two that compute: each of its maps copies one part of a result into the job's staging area.
 * docs/decisions/0064-checkpoints-are-steps.md says why.
 */
final class CheckpointDecisions {

    /** How often a task is tried while the storage fails, before the checkpoint that it reads is given up. */
    private static final int READS_TRIED = 3;

    private CheckpointDecisions() {}

    /** Whether a job whose step has just ended writes one now. A job without output has no staging area. */
    static boolean isDue(CommandContext turn, Job first) {
        long interval = first.spec().options().checkpointMillis();
        long since = Math.max(first.startedMillis(), first.steps().checkpoints().sinceMillis());
        return turn.format() >= LogFormat.V6
                && interval > 0
                && first.plan().orElseThrow().publishes()
                && turn.state().timeMillis() - since
                        >= currentInterval(first.steps().checkpoints(), interval);
    }

    /**
     * After a rollback the interval starts at zero and at least doubles with each checkpoint, up to the configured one.
     * So a job makes progress however long its interval is, if one step and its copy fit between two losses.
     */
    private static long currentInterval(Checkpoints checkpoints, long configured) {
        return checkpoints.rollbackMillis() == 0
                ? configured
                : Math.min(configured, checkpoints.sinceMillis() - checkpoints.rollbackMillis());
    }

    /** Begins the step that writes one after {@code done}. It needs no planner, since the core knows all parts. */
    static void begin(CommandContext turn, Job done, Step place) {
        int copies = 0;
        for (JobId result : turn.state().firstStep(done).steps().checkpoints().lacking(place.reads())) {
            copies += StepDecisions.parts(turn, result);
        }
        Optional<StepLabel> label =
                label(done).map(its -> new StepLabel("checkpoint", its.left(), its.round(), its.mostRounds()));
        PlanSummary plan = new PlanSummary(copies, 0, true, false, Blob.EMPTY, 0, 0, label);
        turn.emit(new Event.StepBegan(place));
        turn.emit(new Event.JobMoved(place.id(), JobState.PLANNING, Optional.empty()));
        turn.emit(new Event.JobPlanned(place.id(), plan, Optional.empty()));
        turn.emit(new Event.JobMoved(place.id(), JobState.RUNNING, Optional.empty()));
        if (copies == 0) {
            complete(turn, turn.state().job(place.id()).orElseThrow());
        }
    }

    private static Optional<StepLabel> label(Job step) {
        return step.plan().flatMap(PlanSummary::label);
    }

    /** Every copy is committed. */
    static void complete(CommandContext turn, Job step) {
        Step place = step.steps().place().orElseThrow();
        Job before =
                turn.state().job(place.reads().get(place.reads().size() - 1)).orElseThrow();
        StepsTaken taken = turn.state().firstStep(step).steps().taken().orElseThrow();
        Checkpoint checkpoint = new Checkpoint(
                place.from(),
                StepDecisions.results(turn, step),
                before.stepCounters(),
                taken.counters(),
                taken.skips(),
                taken.counted(),
                label(step).map(StepLabel::round).orElse(0));
        turn.emit(new Event.JobMoved(step.id(), JobState.PUBLISHING, Optional.empty()));
        turn.emit(new Event.JobMoved(step.id(), JobState.SUCCEEDED, Optional.empty()));
        turn.emit(new Event.CheckpointWritten(place.first(), checkpoint));
        goOn(turn, step);
    }

    /** A copy has failed for good. That must not fail a job which would succeed without checkpoints. */
    static void abandon(CommandContext turn, Job step, FailureCause verdict) {
        JobTermination.takeDown(turn, step, JobState.FAILING, verdict);
        JobTermination.finish(turn, step);
        turn.emit(new Event.CheckpointAbandoned(turn.state().firstStep(step).id(), verdict.sentence()));
        goOn(turn, step);
    }

    /** Begins the step that would have begun without a checkpoint. */
    private static void goOn(CommandContext turn, Job step) {
        Step place = step.steps().place().orElseThrow();
        turn.emit(new Event.JobForgotten(step.id()));
        StepDecisions.begin(turn, turn.state().firstStep(step), place.from(), place.reads(), place.stored());
    }

    /** Whether a report is about a result that the reader's step reads from the checkpoint. */
    static boolean isAbout(CommandContext turn, Command.ReportOutputLost report) {
        return turn.state()
                .job(report.reader().task().job())
                .filter(step ->
                        StepDecisions.stored(step).contains(report.lost().task().job()))
                .isPresent();
    }

    /** A checkpoint of which a part is missing or corrupt is lost as a whole, and the job goes back to its beginning. */
    static Reply unreadable(CommandContext turn, Command.ReportOutputLost report) {
        return AttemptDecisions.owned(
                turn,
                report.reader(),
                report.worker(),
                reader -> AttemptDecisions.live(turn, reader, () -> unreadable(turn, report, reader)));
    }

    private static void unreadable(CommandContext turn, Command.ReportOutputLost report, Attempt reader) {
        if (report.trouble() == FetchErrorKind.UNREACHABLE && reader.task().losses() + 1 < READS_TRIED) {
            return;
        }
        String cause = "its checkpoint can't be read, reported by " + report.reader() + " on " + report.worker() + ": "
                + report.cause();
        turn.emit(new Event.CheckpointLost(Step.first(report.reader().task().job())));
        StepDecisions.goBack(turn, reader, Limits.cut(cause, Limits.REASON_LENGTH));
    }
}
