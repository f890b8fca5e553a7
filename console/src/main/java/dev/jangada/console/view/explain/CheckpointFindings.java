package dev.jangada.console.view.explain;

import dev.jangada.console.view.Finding;
import dev.jangada.console.view.StepsView;
import dev.jangada.core.TaskKind;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.policy.Uploads;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StoredOutputs;
import dev.jangada.core.state.Worker;
import dev.jangada.master.text.HistoryText;
import dev.jangada.master.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Describes the checkpoints and uploads of a job for {@code jobs explain}. */
final class CheckpointFindings {

    private CheckpointFindings() {}

    /** Some outputs, and the workers that have them. */
    private record Holders(int outputs, List<String> workers) {
        static Holders of(ClusterState state, ToIntFunction<Worker> count) {
            List<Worker> holders = state.workers().stream()
                    .filter(worker -> count.applyAsInt(worker) > 0)
                    .toList();
            return new Holders(
                    holders.stream().mapToInt(count).sum(),
                    holders.stream().map(worker -> worker.id().value()).toList());
        }

        String names() {
            return Phrases.list(workers, workers.size());
        }
    }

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
        List<Step> awaited = StoredOutputs.awaited(job.currentStep());
        Holders parts = Holders.of(
                state,
                worker -> awaited.stream()
                        .mapToInt(result -> worker.outputs(result.id(), StepResult.producerKind(result))
                                .size())
                        .sum());
        if (parts.outputs() > 0) {
            findings.add(Finding.urgent("The step has finished its tasks and waits for the storage: "
                    + Phrases.count(parts.outputs(), "part") + " of its result must still be uploaded by "
                    + parts.names() + "."));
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
        Holders due = Holders.of(
                state,
                worker -> job.steps().stream()
                        .mapToInt(step -> Uploads.countDue(worker, step, TaskKind.MAP, state.timeMillis())
                                + Uploads.countDue(worker, step, TaskKind.REDUCE, state.timeMillis()))
                        .sum());
        return due.outputs() == 0
                ? Optional.empty()
                : Optional.of(Phrases.count(due.outputs(), "finished output") + " must still be uploaded by "
                        + due.names()
                        + ". An output that is not stored is lost with its worker. If this number grows,"
                        + " the storage is slower than the tasks.");
    }
}
