package dev.jangada.chaos.check;

import dev.jangada.core.Limits;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.HistoryEntry;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds rollbacks that the loss of a worker does not explain, because the job had time to store the inputs of its step.
 * It expects jobs with checkpoints, which is the default. Used by one thread.
 */
final class RollbackCheck {
    /** A step stores its inputs after 5 s. The rest is for the uploads, and for noticing that a worker is gone. */
    static final long TIME_TO_STORE_MILLIS = 20_000;

    private static final int MAX_LOSSES = 10_000;

    /** The dates at which workers were lost. */
    private final NavigableSet<Long> losses = new TreeSet<>();

    /** Records an event of the kind {@code WORKER_LOST}. */
    void workerLost(EventInfo event) {
        losses.add(event.getAtMillis());
        if (losses.size() > MAX_LOSSES) {
            losses.pollFirst();
        }
    }

    /** Describes an entry of a job's history if it is such a rollback. */
    Optional<String> whyAvoidable(ExplainJobResponse job, HistoryEntry entry) {
        if (!job.getJob().hasOutput()
                || !(Loss.decode(entry) instanceof JobHistoryEvent.StepsUndone undone)
                || !(undone.cause() instanceof Cause.WorkerLost)) {
            return Optional.empty();
        }
        return undisturbedMillis(job, entry)
                .filter(millis -> millis > TIME_TO_STORE_MILLIS)
                .map(millis -> job.getJob().getId() + ": " + entry.getText() + " Its step had run for " + millis / 1_000
                        + " s, so its inputs should have been stored.");
    }

    /** Returns how long the step before a rollback ran until a worker was lost, or anything else disturbed it. */
    private Optional<Long> undisturbedMillis(ExplainJobResponse job, HistoryEntry rollback) {
        long disturbed = rollback.getAtMillis();
        List<HistoryEntry> history = job.getHistoryList();
        int position = history.indexOf(rollback);
        // A long history has a gap, in which other steps may have begun.
        int oldest = history.size() < Limits.HISTORY_HEAD + Limits.HISTORY_TAIL ? 0 : Limits.HISTORY_HEAD;
        for (int i = position - 1; i >= oldest; i--) {
            JobHistoryEvent event = Loss.decode(history.get(i));
            long at = history.get(i).getAtMillis();
            if (event instanceof JobHistoryEvent.StepBegan) {
                long end = disturbed;
                return Optional.ofNullable(losses.ceiling(at)).map(lost -> Math.min(lost, end) - at);
            } else if (event instanceof JobHistoryEvent.LeaderChanged changed) {
                disturbed = at - changed.outageMillis();
            } else if (event instanceof JobHistoryEvent.UploadFailed) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }
}
