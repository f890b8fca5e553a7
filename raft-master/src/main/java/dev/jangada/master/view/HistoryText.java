package dev.jangada.master.view;

import dev.jangada.core.state.JobHistoryEvent;
import dev.jangada.core.state.RetryReason;
import dev.jangada.protocol.v1.HistoryEntry;

/** A job's history in sentences. */
final class HistoryText implements JobHistoryEvent.Visitor<HistoryText.Line> {
    private static final HistoryText TEXT = new HistoryText();

    private HistoryText() {}

    /** Holds the kind of an event, and a sentence. */
    record Line(String kind, String text) {}

    static HistoryEntry of(dev.jangada.core.state.HistoryEntry entry) {
        Line line = entry.what().accept(TEXT);
        return HistoryEntry.newBuilder()
                .setAtMillis(entry.timeMillis())
                .setTerm(entry.term())
                .setIndex(entry.index())
                .setKind(line.kind())
                .setText(line.text())
                .build();
    }

    @Override
    public Line jobMoved(JobHistoryEvent.JobMoved happening) {
        String because = happening.because().isEmpty() ? "" : ": " + happening.because();
        return new Line("JOB_STATE", "The job is " + happening.to() + because + ".");
    }

    @Override
    public Line leaderChanged(JobHistoryEvent.LeaderChanged happening) {
        return new Line(
                "FAILOVER",
                "Master " + happening.leader() + " leads now; nobody led for "
                        + Sentences.outage(happening.outageMillis()) + ".");
    }

    @Override
    public Line backupStarted(JobHistoryEvent.BackupStarted happening) {
        return new Line(
                "BACKUP",
                "Attempt " + happening.attempt() + " starts on " + happening.worker() + " beside the one that runs: "
                        + happening.why() + ".");
    }

    @Override
    public Line attemptEnded(JobHistoryEvent.AttemptEnded happening) {
        String kind = happening.failure().map(failure -> " (" + failure + ")").orElse("");
        return new Line(
                "ATTEMPT_" + happening.state(),
                "Attempt " + happening.attempt() + " on " + happening.worker() + " is " + happening.state() + kind
                        + ": " + happening.why() + ".");
    }

    @Override
    public Line outputsLost(JobHistoryEvent.OutputsLost happening) {
        return new Line(
                "OUTPUT_LOST",
                Sentences.count(happening.count(), "finished map output") + " on " + happening.holder()
                        + " " + (happening.count() == 1 ? "is" : "are") + " gone (" + happening.cause() + "): "
                        + Sentences.maps(happening.maps(), happening.count())
                        + happening.step().map(step -> " of " + step).orElse("") + ".");
    }

    @Override
    public Line taskAgain(JobHistoryEvent.TaskAgain happening) {
        return new Line(
                "TASK_AGAIN", Sentences.task(happening.task()) + " is to run again: " + why(happening.why()) + ".");
    }

    @Override
    public Line recordSkipped(JobHistoryEvent.RecordSkipped happening) {
        return new Line(
                "RECORD_SKIPPED",
                Sentences.task(happening.task()) + " skips the record at " + happening.where()
                        + ": two attempts failed there.");
    }

    @Override
    public Line cleanupSkipped(JobHistoryEvent.CleanupSkipped happening) {
        return new Line("CLEANUP_SKIPPED", "What the job left at its output is not removed: " + happening.why() + ".");
    }

    @Override
    public Line stepBegan(JobHistoryEvent.StepBegan happening) {
        String done = happening
                .done()
                .map(label -> label.call() + (label.round() == 0 ? "" : " of round " + label.round()) + " is done. ")
                .orElse("");
        return new Line("STEP", done + "The next step begins: " + happening.step() + ".");
    }

    @Override
    public Line stepsUndone(JobHistoryEvent.StepsUndone happening) {
        return new Line(
                "STEPS_UNDONE",
                "The job goes back to " + CheckpointFindings.target(happening).orElse("its beginning")
                        + ", for a result that it needs is lost: " + happening.cause() + ".");
    }

    @Override
    public Line checkpointWritten(JobHistoryEvent.CheckpointWritten happening) {
        return new Line(
                "CHECKPOINT",
                "A checkpoint is written " + CheckpointFindings.place(happening.steps(), happening.round())
                        + "; that took " + Sentences.seconds(happening.tookMillis()) + ".");
    }

    @Override
    public Line checkpointAbandoned(JobHistoryEvent.CheckpointAbandoned happening) {
        return new Line(
                "CHECKPOINT_ABANDONED",
                "A checkpoint could not be written, and the job goes on without it: " + happening.why() + ".");
    }

    private static String why(RetryReason why) {
        return switch (why) {
            case ATTEMPT_FAILED -> "its attempt failed";
            case ATTEMPT_LOST -> "its attempt was lost with its worker";
            case FETCH_FAILED -> "its attempt could not read a map output";
            case ATTEMPT_RELEASED -> "its worker gave its attempt back";
            case OUTPUT_LOST -> "its output is gone";
            case CONSUMED_LOST_OUTPUT -> "it read a map output that is gone and may come out different next time";
        };
    }
}
