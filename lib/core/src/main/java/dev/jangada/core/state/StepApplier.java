package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import java.util.List;
import java.util.Optional;

/** Applies the events about steps and checkpoints. Part of {@link EventApplier}. */
final class StepApplier {

    private StepApplier() {}

    static void began(ClusterState cluster, Job first, Step stepInfo, EntryPosition now) {
        Job step = Job.of(stepInfo, first, now.timeMillis());
        step.addStage(TaskKind.PLAN, stepInfo.writesCheckpoint() ? 0 : 1, TaskState.READY);
        cluster.begin(first, step);
        List<JobId> reads = stepInfo.reads();
        Optional<StepLabel> done = reads.isEmpty()
                ? Optional.empty()
                : cluster.job(reads.get(reads.size() - 1)).flatMap(Job::plan).flatMap(PlanSummary::label);
        if (!stepInfo.writesCheckpoint()) {
            first.remember(now, new JobHistoryEvent.StepBegan(step.id(), done));
        }
        step.remember(now, new JobHistoryEvent.JobStateChanged(JobState.SUBMITTED, ""));
    }

    /** Adds a step to its job's totals if the step has just finished. */
    static void stateChanged(Job first, Job step, EntryPosition now) {
        boolean isLater = step.steps().isLaterStep();
        boolean isDone = step.state() == JobState.STEPPING || (step.state() == JobState.SUCCEEDED && isLater);
        if (isDone) {
            first.steps().done(step);
        }
        if (now.format() >= LogFormat.V5 && isLater && (isDone || step.isEnded())) {
            first.steps().ended(step);
        }
    }

    static void undone(Job first, String cause, EntryPosition now) {
        first.remember(
                now,
                new JobHistoryEvent.StepsUndone(Limits.truncate(cause, Limits.REASON_LENGTH), rollback(first.steps())));
        first.steps().undo();
        if (now.format() >= LogFormat.V6) {
            first.steps().updateCheckpoints(checkpoints -> checkpoints.since(now.timeMillis()));
        }
        if (now.format() >= LogFormat.V8) {
            first.steps().updateCheckpoints(checkpoints -> checkpoints.rolledBack(now.timeMillis()));
        }
    }

    private static Optional<JobHistoryEvent.Rollback> rollback(JobSteps steps) {
        Checkpoints checkpoints = steps.checkpoints();
        if (checkpoints.begun() == 0) {
            return Optional.empty();
        }
        StepsTaken taken = steps.taken().orElseThrow();
        int finished = checkpoints.lastStep() == taken.last() ? taken.counted() : taken.counted() - 1;
        int kept = checkpoints.latest().map(Checkpoint::steps).orElse(0);
        int round = checkpoints.latest().map(Checkpoint::round).orElse(0);
        return Optional.of(new JobHistoryEvent.Rollback(kept, round, finished - kept));
    }

    static void checkpointWritten(ClusterState cluster, Job first, Checkpoint written, EntryPosition now) {
        long took = now.timeMillis() - cluster.lastStep(first).orElseThrow().submittedMillis();
        first.steps().updateCheckpoints(checkpoints -> checkpoints.with(written).since(now.timeMillis()));
        first.remember(now, new JobHistoryEvent.CheckpointWritten(written.steps(), written.round(), took));
    }

    static void checkpointAbandoned(Job first, String why, EntryPosition now) {
        first.steps().updateCheckpoints(checkpoints -> checkpoints.since(now.timeMillis()));
        first.remember(now, new JobHistoryEvent.CheckpointAbandoned(Limits.truncate(why, Limits.REASON_LENGTH)));
    }
}
