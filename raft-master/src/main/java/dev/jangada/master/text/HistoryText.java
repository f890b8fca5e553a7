package dev.jangada.master.text;

import dev.jangada.core.cause.StopReason;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.master.codec.Codecs;
import dev.jangada.protocol.v1.HistoryEntry;
import java.util.Optional;

/** Converts the entries of a job's history to readable text. */
public final class HistoryText {

    private static final CauseText CAUSES = CauseText.DETAILED;

    private HistoryText() {}

    /** Returns the entry as clients receive it.  */
    public static HistoryEntry of(dev.jangada.core.event.HistoryEntry entry) {
        HistoryEntry.Builder line = HistoryEntry.newBuilder();
        // Long because it has a case for each kind of event.
        HistoryEntry.Builder described = switch (entry.event()) {
            case JobHistoryEvent.JobStateChanged it -> jobStateChanged(line, it);
            case JobHistoryEvent.LeaderChanged it ->
                line.setKind("FAILOVER")
                        .setText("Master " + it.leader() + " became the leader; there was no leader for "
                                + Phrases.outage(it.outageMillis()) + ".");
            case JobHistoryEvent.SpeculationStarted it ->
                line.setKind("SPECULATION")
                        .setText("Speculative attempt " + it.attempt() + " started on " + it.worker() + ": "
                                + CAUSES.of(it.reason()) + ".");
            case JobHistoryEvent.AttemptEnded it -> attemptEnded(line, it);
            case JobHistoryEvent.OutputsLost it -> outputsLost(line, it);
            case JobHistoryEvent.ReduceOutputLost it -> reduceOutputLost(line, it);
            case JobHistoryEvent.TaskRequeued it ->
                line.setKind("TASK_REQUEUED")
                        .setText(Phrases.task(it.task()) + " will run again: " + why(it.reason()) + ".");
            case JobHistoryEvent.RecordSkipped it ->
                line.setKind("RECORD_SKIPPED")
                        .setText(Phrases.task(it.task()) + " skips the record at " + it.where()
                                + ": two attempts failed there.");
            case JobHistoryEvent.SuspensionChanged it ->
                line.setKind("JOB_STATE").setText(Phrases.sentence("The job " + ResumeText.of(it.change(), CAUSES)));
            case JobHistoryEvent.PriorityChanged it ->
                line.setKind("PRIORITY").setText("The job's priority was changed to " + it.priority() + ".");
            case JobHistoryEvent.CleanupSkipped it -> cleanupSkipped(line, it);
            case JobHistoryEvent.StepBegan it -> stepBegan(line, it);
            case JobHistoryEvent.StepsUndone it ->
                line.setKind("STEPS_UNDONE")
                        .setText("The job rolled back to "
                                + target(it).orElse("its beginning")
                                + ", because a result that it needs was lost: " + CAUSES.of(it.cause())
                                + ". " + cost(it));
            case JobHistoryEvent.OutputsRestored it ->
                line.setKind("OUTPUTS_RESTORED").setText(restored(it));
            case JobHistoryEvent.CheckpointWritten it ->
                line.setKind("CHECKPOINT")
                        .setText("A checkpoint was written "
                                + place(it.steps(), it.iteration())
                                + (it.tookMillis() == 0 ? "" : "; that took " + Phrases.seconds(it.tookMillis()))
                                + ".");
            case JobHistoryEvent.UploadFailed it ->
                line.setKind("UPLOAD_FAILED")
                        .setText("Worker " + it.worker().worker() + " could not store the output of " + it.output()
                                + ": " + it.error());
            case JobHistoryEvent.JoinSplit it ->
                line.setKind("JOIN_SPLIT")
                        .setText("The join in " + it.step() + " has hot keys, so the input of "
                                + (it.ranges() == 1 ? "one reduce task" : it.ranges() + " reduce tasks")
                                + " was split across " + it.tasks() + " tasks.");
            case JobHistoryEvent.CheckpointAbandoned it ->
                line.setKind("CHECKPOINT_ABANDONED")
                        .setText("A checkpoint could not be written, and the job continued without it: " + obstacle(it)
                                + ".");
        };
        return described
                .setAtMillis(entry.timeMillis())
                .setTerm(entry.term())
                .setIndex(entry.index())
                .setFact(Codecs.HISTORY_EVENT.encode(entry.event()))
                .build();
    }

    /** Describes the checkpoint that a job rolled back to. Returns empty if the job restarted from the beginning. */
    public static Optional<String> target(JobHistoryEvent.StepsUndone undone) {
        return undone.rollback()
                .filter(to -> to.steps() > 0)
                .map(to -> "its checkpoint " + place(to.steps(), to.iteration()));
    }

    /** Returns a sentence on the work that a rollback has discarded. */
    public static String cost(JobHistoryEvent.StepsUndone undone) {
        return "That discarded " + Phrases.count(undone.discarded().tasks(), "finished task") + " and "
                + Phrases.duration(undone.discarded().runMillis()) + " of task time.";
    }

    /** Describes what kept a checkpoint from being written. */
    public static String obstacle(JobHistoryEvent.CheckpointAbandoned abandoned) {
        return abandoned.output() + " could not be stored" + CauseText.detail(abandoned.error());
    }

    /** Returns the position of a checkpoint in its job, such as "in iteration 3, after step 7". */
    private static String place(int steps, int iteration) {
        return (iteration == 0 ? "" : "in iteration " + iteration + ", ") + "after step " + steps;
    }

    private static HistoryEntry.Builder reduceOutputLost(
            HistoryEntry.Builder entry, JobHistoryEvent.ReduceOutputLost event) {
        return entry.setKind("TASK_REQUEUED")
                .setText(Phrases.task(event.task()) + " will run again: its output was lost ("
                        + CAUSES.of(event.cause()) + ").");
    }

    private static HistoryEntry.Builder cleanupSkipped(
            HistoryEntry.Builder entry, JobHistoryEvent.CleanupSkipped event) {
        String why = event.cause().reason() instanceof StopReason.Cancelled forced
                ? "the job was ended by force (" + CauseText.comment(forced) + ")"
                : CAUSES.of(event.cause());
        return entry.setKind("CLEANUP_SKIPPED")
                .setText(Phrases.sentence("The job's temporary output files were not removed: " + why));
    }

    private static HistoryEntry.Builder jobStateChanged(
            HistoryEntry.Builder entry, JobHistoryEvent.JobStateChanged event) {
        String because = CauseText.detail(event.cause().map(CAUSES::of).orElse(""));
        return entry.setKind("JOB_STATE").setText(Phrases.sentence("The job is " + event.to() + because));
    }

    private static HistoryEntry.Builder attemptEnded(HistoryEntry.Builder entry, JobHistoryEvent.AttemptEnded event) {
        String kind = event.failure().map(failure -> " (" + failure + ")").orElse("");
        return entry.setKind("ATTEMPT_" + event.state())
                .setText("Attempt " + event.attempt() + " on " + event.worker() + " is " + event.state() + kind + ": "
                        + Phrases.sentence(CAUSES.of(event.cause())));
    }

    private static HistoryEntry.Builder outputsLost(HistoryEntry.Builder entry, JobHistoryEvent.OutputsLost event) {
        return entry.setKind("OUTPUT_LOST")
                .setText(Phrases.count(event.count(), "finished map output") + " on " + event.holder()
                        + " " + (event.count() == 1 ? "is" : "are") + " lost (" + CAUSES.of(event.cause()) + "): "
                        + Phrases.maps(event.maps(), event.count())
                        + (event.step().isFirst() ? "" : " of " + event.step()) + ".");
    }

    private static HistoryEntry.Builder stepBegan(HistoryEntry.Builder entry, JobHistoryEvent.StepBegan event) {
        String done = event.done()
                .map(label -> label.call() + (label.iteration() == 0 ? "" : " of iteration " + label.iteration())
                        + " is done. ")
                .orElse("");
        return entry.setKind("STEP").setText(done + "The next step starts: " + event.step() + ".");
    }

    /** Describes the return of a worker whose outputs were given up, in one sentence. */
    private static String restored(JobHistoryEvent.OutputsRestored event) {
        return "Worker " + event.holder().worker() + " returned with its outputs, so "
                + (event.position() > 0
                        ? "the job continued in step " + event.position() + ", where it had rolled back."
                        : Phrases.count(event.tasks(), "task") + " did not have to run again.");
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

            case CONSUMED_LOST_OUTPUT -> "it read a map output that was lost and may differ when it is recomputed";
        };
    }
}
