package dev.jangada.master.view.explain;

import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.state.Job;
import dev.jangada.master.view.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells of the checkpoints of a job, in sentences. */
final class CheckpointFindings {

    private CheckpointFindings() {}

    /** Where a checkpoint stands in its job. */
    static String place(int steps, int round) {
        return (round == 0 ? "" : "in round " + round + ", ") + "after step " + steps;
    }

    /** The checkpoint to which a job went back; empty if it went back to its beginning. */
    static Optional<String> target(JobHistoryEvent.StepsUndone undone) {
        return undone.rollback()
                .filter(to -> to.steps() > 0)
                .map(to -> "its checkpoint " + place(to.steps(), to.round()));
    }

    /** Which checkpoints it has written, which it could not, or why it has none though it needed one. */
    static List<String> of(Job job, List<HistoryEntry> history) {
        String last = "";
        List<String> abandoned = new ArrayList<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.CheckpointWritten written) {
                last = "; the one " + place(written.steps(), written.round()) + ", took "
                        + Phrases.seconds(written.tookMillis());
            } else if (entry.event() instanceof JobHistoryEvent.CheckpointAbandoned failed) {
                abandoned.add(failed.reason());
            }
        }
        List<String> findings = new ArrayList<>();
        int written = job.steps().checkpoints().written();
        if (written > 0) {
            findings.add("The job has written " + Phrases.count(written, "checkpoint") + last + ".");
        }
        if (!abandoned.isEmpty()) {
            findings.add(Phrases.count(abandoned.size(), "checkpoint") + " could not be written, and the job went on: "
                    + abandoned.get(abandoned.size() - 1) + ".");
        }
        boolean wentBack =
                job.steps().taken().filter(taken -> taken.undone() > 0).isPresent();
        if (wentBack && job.spec().output().isEmpty()) {
            findings.add("The job writes no checkpoints: they lie beside the output, and it has none.");
        } else if (wentBack && job.spec().options().checkpointMillis() == 0) {
            findings.add("The job writes no checkpoints: --checkpoint-every is 0.");
        }
        return findings;
    }
}
