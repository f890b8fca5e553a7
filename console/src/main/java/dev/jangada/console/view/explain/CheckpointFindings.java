package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.policy.Uploads;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.master.text.HistoryText;
import dev.jangada.master.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the checkpoints and uploads of a job for {@code jobs explain}. */
final class CheckpointFindings {

    private CheckpointFindings() {}

    /**
     * Describes checkpoints that were slow or abandoned. If a job without checkpoints rolled back, says why it has
     * none.
     */
    static List<Finding> of(Job job, List<HistoryEntry> history, StepsView steps) {
        int written = 0;
        long millis = 0;
        List<String> abandoned = new ArrayList<>();
        for (HistoryEntry entry : history) {
            if (entry.event() instanceof JobHistoryEvent.CheckpointWritten checkpoint) {
                written++;
                millis += checkpoint.tookMillis();
            } else if (entry.event() instanceof JobHistoryEvent.CheckpointAbandoned failed) {
                abandoned.add(HistoryText.obstacle(failed));
            }
        }
        List<Finding> findings = new ArrayList<>();
        if (steps.isNotable(millis)) {
            findings.add(new Finding(
                    millis,
                    "Writing " + Phrases.count(written, "checkpoint") + " took " + Phrases.duration(millis)
                            + ". Raise --checkpoint-every to write fewer."));
        }
        if (!abandoned.isEmpty()) {
            findings.add(new Finding(
                    0,
                    Phrases.count(abandoned.size(), "checkpoint") + " could not be written, and the job continued: "
                            + abandoned.get(abandoned.size() - 1) + "."));
        }
        boolean wentBack = job.taken().undone() > 0;
        if (wentBack && job.spec().output().isEmpty()) {
            findings.add(
                    new Finding(0, "The job writes no checkpoints, because it has no output to store them next to."));
        } else if (wentBack && job.spec().options().checkpointMillis() == 0) {
            findings.add(new Finding(0, "The job writes no checkpoints: --checkpoint-every is 0."));
        }
        return findings;
    }

    /** Describes the uploads that the job waits for, and those that have failed. */
    static List<Finding> uploads(Job job, ClusterState state, List<HistoryEntry> history) {
        List<Finding> findings = new ArrayList<>();
        List<String> holders = StoredOutputs.awaited(job.currentStep()).stream()
                .flatMap(result -> StepResult.parts(result).stream())
                .filter(part -> !part.isStored())
                .map(part -> part.worker().worker().value())
                .toList();
        if (!holders.isEmpty()) {
            List<String> workers = holders.stream().distinct().sorted().toList();
            findings.add(Finding.urgent("The step has finished its tasks and waits for the storage: "
                    + Phrases.count(holders.size(), "part") + " of its result must still be uploaded by "
                    + Phrases.list(workers, workers.size()) + "."));
        } else {
            backlog(job, state).ifPresent(text -> findings.add(new Finding(0, text)));
        }
        List<JobHistoryEvent.UploadFailed> failed = history.stream()
                .map(HistoryEntry::event)
                .filter(JobHistoryEvent.UploadFailed.class::isInstance)
                .map(JobHistoryEvent.UploadFailed.class::cast)
                .toList();
        if (!failed.isEmpty()) {
            JobHistoryEvent.UploadFailed last = failed.get(failed.size() - 1);
            String text = "The upload of " + Phrases.count(failed.size(), "output")
                    + " failed at least once, last on worker " + last.worker().worker() + ": " + last.error();
            findings.add(job.isEnded() ? new Finding(0, text) : Finding.urgent(text));
        }
        return findings;
    }

    /** Describes the outputs that workers should have stored by now. */
    private static Optional<String> backlog(Job job, ClusterState state) {
        List<String> holders = state.workers().stream()
                .flatMap(worker -> Uploads.due(state, worker, Integer.MAX_VALUE, state.timeMillis()).stream())
                .filter(output -> output.task().id().job().equals(job.id()))
                .map(output -> output.worker().worker().value())
                .toList();
        List<String> workers = holders.stream().distinct().toList();
        return holders.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrases.count(holders.size(), "finished output") + " must still be uploaded by "
                        + Phrases.list(workers, workers.size())
                        + ". An output that is not stored is lost with its worker. If this number grows,"
                        + " the storage is slower than the tasks.");
    }
}
