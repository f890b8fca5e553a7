package dev.jangada.console.view.explain;

import dev.jangada.console.view.Phrases;
import dev.jangada.core.TypeSwitch;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.protocol.v1.HistoryEntry;

/** Converts the entries of a job's history to readable text. */
public final class HistoryText {
    private static final HistoryText TEXT = new HistoryText();

    private static final TypeSwitch.Expression<HistoryText, JobHistoryEvent, Line> LINES = new TypeSwitch.Expression<
                    HistoryText, JobHistoryEvent, Line>(JobHistoryEvent.class)
            .on(JobHistoryEvent.JobStateChanged.class, HistoryText::jobStateChanged)
            .on(JobHistoryEvent.LeaderChanged.class, HistoryText::leaderChanged)
            .on(JobHistoryEvent.SpeculationStarted.class, HistoryText::speculationStarted)
            .on(JobHistoryEvent.AttemptEnded.class, HistoryText::attemptEnded)
            .on(JobHistoryEvent.OutputsLost.class, HistoryText::outputsLost)
            .on(JobHistoryEvent.TaskRequeued.class, HistoryText::taskRequeued)
            .on(JobHistoryEvent.RecordSkipped.class, HistoryText::recordSkipped)
            .on(JobHistoryEvent.SuspensionChanged.class, HistoryText::suspensionChanged)
            .on(JobHistoryEvent.PriorityChanged.class, HistoryText::priorityChanged)
            .on(JobHistoryEvent.CleanupSkipped.class, HistoryText::cleanupSkipped)
            .on(JobHistoryEvent.StepBegan.class, HistoryText::stepBegan)
            .on(JobHistoryEvent.StepsUndone.class, HistoryText::stepsUndone)
            .on(JobHistoryEvent.OutputsRestored.class, HistoryText::outputsRestored)
            .on(JobHistoryEvent.CheckpointWritten.class, HistoryText::checkpointWritten)
            .on(JobHistoryEvent.UploadFailed.class, HistoryText::uploadFailed)
            .on(JobHistoryEvent.JoinSplit.class, HistoryText::joinSplit)
            .on(JobHistoryEvent.CheckpointAbandoned.class, HistoryText::checkpointAbandoned)
            .exhaustive();

    private HistoryText() {}

    /** The kind of a history event and its text. */
    public record Line(String kind, String text) {}

    /** Returns the entry as clients receive it. The cost check of the chaos module parses these texts. */
    public static HistoryEntry of(dev.jangada.core.event.HistoryEntry entry) {
        Line line = LINES.apply(TEXT, entry.event());
        return HistoryEntry.newBuilder()
                .setAtMillis(entry.timeMillis())
                .setTerm(entry.term())
                .setIndex(entry.index())
                .setKind(line.kind())
                .setText(line.text())
                .build();
    }

    private Line jobStateChanged(JobHistoryEvent.JobStateChanged event) {
        String because = event.reason().isEmpty() ? "" : ": " + event.reason();
        return new Line("JOB_STATE", "The job is " + event.to() + because + ".");
    }

    private Line leaderChanged(JobHistoryEvent.LeaderChanged event) {
        return new Line(
                "FAILOVER",
                "Master " + event.leader() + " became the leader; there was no leader for "
                        + Phrases.outage(event.outageMillis()) + ".");
    }

    private Line speculationStarted(JobHistoryEvent.SpeculationStarted event) {
        return new Line(
                "SPECULATION",
                "Speculative attempt " + event.attempt() + " started on " + event.worker() + ": " + event.reason()
                        + ".");
    }

    private Line attemptEnded(JobHistoryEvent.AttemptEnded event) {
        String kind = event.failure().map(failure -> " (" + failure + ")").orElse("");
        return new Line(
                "ATTEMPT_" + event.state(),
                "Attempt " + event.attempt() + " on " + event.worker() + " is " + event.state() + kind + ": "
                        + Phrases.sentence(event.reason()));
    }

    private Line outputsLost(JobHistoryEvent.OutputsLost event) {
        return new Line(
                "OUTPUT_LOST",
                Phrases.count(event.count(), "finished map output") + " on " + event.holder()
                        + " " + (event.count() == 1 ? "is" : "are") + " lost (" + event.cause() + "): "
                        + Phrases.maps(event.maps(), event.count())
                        + (event.step().isFirst() ? "" : " of " + event.step()) + ".");
    }

    private Line taskRequeued(JobHistoryEvent.TaskRequeued event) {
        return new Line("TASK_REQUEUED", Phrases.task(event.task()) + " will run again: " + why(event.reason()) + ".");
    }

    private Line recordSkipped(JobHistoryEvent.RecordSkipped event) {
        return new Line(
                "RECORD_SKIPPED",
                Phrases.task(event.task()) + " skips the record at " + event.where() + ": two attempts failed there.");
    }

    private Line suspensionChanged(JobHistoryEvent.SuspensionChanged event) {
        return new Line("JOB_STATE", "The job " + event.text() + ".");
    }

    private Line priorityChanged(JobHistoryEvent.PriorityChanged event) {
        return new Line("PRIORITY", "The job's priority was changed to " + event.priority() + ".");
    }

    private Line cleanupSkipped(JobHistoryEvent.CleanupSkipped event) {
        return new Line(
                "CLEANUP_SKIPPED", "The job's temporary output files were not removed: " + event.reason() + ".");
    }

    private Line stepBegan(JobHistoryEvent.StepBegan event) {
        String done = event.done()
                .map(label -> label.operator() + (label.iteration() == 0 ? "" : " of iteration " + label.iteration())
                        + " is done. ")
                .orElse("");
        return new Line("STEP", done + "The next step starts: " + event.step() + ".");
    }

    private Line stepsUndone(JobHistoryEvent.StepsUndone event) {
        return new Line(
                "STEPS_UNDONE",
                "The job rolled back to " + CheckpointFindings.target(event).orElse("its beginning")
                        + ", because a result that it needs was lost: " + event.cause() + ".");
    }

    private Line outputsRestored(JobHistoryEvent.OutputsRestored event) {
        return new Line("OUTPUTS_RESTORED", restored(event));
    }

    /** Describes the return of a worker whose outputs were given up, in one sentence. */
    static String restored(JobHistoryEvent.OutputsRestored event) {
        return "Worker " + event.holder().worker() + " returned with its outputs, so "
                + (event.position() > 0
                        ? "the job continued in step " + event.position() + ", where it had rolled back."
                        : Phrases.count(event.tasks(), "task") + " did not have to run again.");
    }

    private Line checkpointWritten(JobHistoryEvent.CheckpointWritten event) {
        return new Line(
                "CHECKPOINT",
                "A checkpoint was written " + CheckpointFindings.place(event.steps(), event.iteration())
                        + "; that took " + Phrases.seconds(event.tookMillis()) + ".");
    }

    private Line uploadFailed(JobHistoryEvent.UploadFailed event) {
        return new Line(
                "UPLOAD_FAILED",
                "Worker " + event.worker().worker() + " could not store the output of " + event.output() + ": "
                        + event.cause());
    }

    private Line joinSplit(JobHistoryEvent.JoinSplit event) {
        return new Line(
                "JOIN_SPLIT",
                "The join in " + event.step() + " has hot keys, so the input of "
                        + (event.ranges() == 1 ? "one reduce task" : event.ranges() + " reduce tasks")
                        + " was split across " + event.tasks() + " tasks.");
    }

    private Line checkpointAbandoned(JobHistoryEvent.CheckpointAbandoned event) {
        return new Line(
                "CHECKPOINT_ABANDONED",
                "A checkpoint could not be written, and the job continued without it: " + event.reason() + ".");
    }

    private static String why(RetryReason why) {
        return switch (why) {
            case ATTEMPT_FAILED -> "its attempt failed";
            case ATTEMPT_LOST -> "its attempt was lost with its worker";
            case FETCH_FAILED -> "its attempt could not read a map output";
            case ATTEMPT_RELEASED -> "its worker released its attempt";
            case PREEMPTED -> "its slot was given to another job";
            case JOB_SUSPENDED -> "the job was paused or held";
            case JOB_ROLLED_BACK -> "the job rolled back";
            case OUTPUT_LOST -> "its output was lost";
            case CONSUMED_LOST_OUTPUT -> "it read a map output that was lost and may differ when it is recomputed";
        };
    }
}
