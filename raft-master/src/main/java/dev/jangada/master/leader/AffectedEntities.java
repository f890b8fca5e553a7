package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.TypeSwitch;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Failure;
import dev.jangada.core.event.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the jobs, workers and attempts that the events of one batch affect, so that the leader notifies only the
 * sessions and watchers concerned. An instance is used once, on the leader loop.
 */
final class AffectedEntities {
    private static final TypeSwitch.Statement<AffectedEntities, Event> ADD = new TypeSwitch.Statement<
                    AffectedEntities, Event>(Event.class)
            // Workers and clients discover the leader by connecting to it.
            .ignore(Event.TermBegan.class)
            // This affects only masters.
            .ignore(Event.FormatRaised.class)
            // The incarnation is sent with the descriptions of later jobs.
            .ignore(Event.IncarnationBegan.class)
            .on(Event.JobSubmitted.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.JobStateChanged.class, (all, event) -> all.moved(event.job()))
            .on(Event.PriorityChanged.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.OfSuspension.class, (all, event) -> all.moved(event.job()))
            // Workers and watches are done with a job that has ended.
            .ignore(Event.JobSummarized.class)
            // This affects no worker and no job.
            .ignore(Event.TimeRecorded.class)
            .on(Event.JobForgotten.class, (all, event) -> all.moved(event.job()))
            // Splits are not needed until the plan is committed.
            .ignore(Event.SplitsAdded.class)
            .on(Event.StepPlanned.class, (all, event) -> all.changed(event.step()))
            .on(Event.ReducesSized.class, (all, event) -> all.changed(event.step()))
            .on(Event.StageReady.class, (all, event) -> all.changed(event.step()))
            .on(Event.StageBlocked.class, (all, event) -> all.changed(event.step()))
            .on(Event.TasksDropped.class, AffectedEntities::tasksDropped)
            .on(Event.CleanupQueued.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.CleanupSkipped.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.AttemptAssigned.class, AffectedEntities::attemptAssigned)
            .on(Event.AttemptStarted.class, (all, event) -> all.changed(event.attempt()))
            .on(
                    Event.CommitGranted.class,
                    (all, event) -> all.workers.add(event.worker().worker()))
            .on(Event.AttemptCommitted.class, AffectedEntities::attemptCommitted)
            .on(Event.AttemptFailed.class, AffectedEntities::attemptFailed)
            .on(Event.AttemptLost.class, (all, event) -> all.ended(event.attempt()))
            .on(Event.AttemptStopped.class, AffectedEntities::attemptStopped)
            .on(Event.TaskRequeued.class, (all, event) -> all.changed(event.task()))
            .on(Event.TaskFailed.class, (all, event) -> all.changed(event.task()))
            .on(Event.MapOutputsLost.class, AffectedEntities::mapOutputsLost)
            .on(Event.ReduceOutputsLost.class, (all, event) -> all.changed(event.step()))
            .on(
                    Event.StepBegan.class,
                    (all, event) -> all.jobs.add(event.step().id().job()))
            .on(Event.StepEnded.class, AffectedEntities::stepEnded)
            .on(Event.StepsUndone.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.OutputStored.class, (all, event) -> all.changed(event.output()))
            .on(Event.UploadFailed.class, (all, event) -> all.changed(event.output()))
            .on(Event.ResultAwaited.class, AffectedEntities::resultAwaited)
            .on(Event.CheckpointWritten.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.CheckpointAbandoned.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.CheckpointLost.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.ResultReleased.class, (all, event) -> all.known.add(event.step()))
            .on(Event.AttemptSuspected.class, (all, event) -> all.ended(event.attempt()))
            .on(Event.RecordSkipped.class, (all, event) -> all.changed(event.task()))
            // Any consequences arrive as separate events.
            .ignore(Event.HolderUnreachable.class)
            .on(Event.ReduceVoided.class, (all, event) -> all.changed(event.attempt()))
            .on(Event.WorkerRegistered.class, AffectedEntities::workerRegistered)
            .on(Event.WorkerProfileChanged.class, (all, event) -> all.workers.add(event.worker()))
            .on(Event.WorkerDraining.class, (all, event) -> all.workers.add(event.worker()))
            .on(Event.WorkerSuspected.class, AffectedEntities::workerSuspected)
            .on(Event.WorkerReturned.class, AffectedEntities::workerReturned)
            .on(Event.OfRecovery.class, AffectedEntities::recoveryChanged)
            .on(Event.WorkerFenced.class, AffectedEntities::workerFenced)
            .on(Event.WorkerRetired.class, AffectedEntities::workerRetired)
            .on(Event.WorkerForgotten.class, AffectedEntities::workerForgotten)
            .on(Event.WorkerResumed.class, (all, event) -> all.workers.add(event.worker()))
            // This affects no worker and no job.
            .ignore(Event.EventRecorded.class)
            // Authorization reads revocations from the state.
            .ignore(Event.Revoked.class)
            .exhaustive();

    private final Set<WorkerId> workers = new HashSet<>();
    private final Set<WorkerRef> fenced = new HashSet<>();
    private final Set<WorkerRef> joined = new HashSet<>();
    private final Set<WorkerRef> suspected = new HashSet<>();
    private final Set<WorkerId> retired = new HashSet<>();
    private final Set<JobId> jobs = new HashSet<>();
    private final Set<JobId> moved = new HashSet<>();
    private final Set<StepId> known = new HashSet<>();
    private final Set<StepId> mapped = new HashSet<>();
    private final List<AttemptId> ended = new ArrayList<>();
    private int assigned;
    private boolean isResultAwaited;
    private boolean haveSuspicionsChanged;

    void add(Event event) {
        ADD.run(this, event);
    }

    /** Returns the workers that received attempts or changed state. */
    Set<WorkerId> workers() {
        return workers;
    }

    /** Returns the worker epochs that are no longer valid. */
    Set<WorkerRef> fenced() {
        return fenced;
    }

    /** Returns the workers that began an epoch, or returned to one. */
    Set<WorkerRef> joined() {
        return joined;
    }

    /** Returns the workers that became suspected. Some may have returned since. */
    Set<WorkerRef> suspected() {
        return suspected;
    }

    /** Returns whether the set of suspected workers has changed. */
    boolean haveSuspicionsChanged() {
        return haveSuspicionsChanged;
    }

    /** Returns the workers that were retired. */
    Set<WorkerId> retired() {
        return retired;
    }

    /** Returns the jobs whose description for clients has changed. */
    Set<JobId> jobs() {
        return jobs;
    }

    /** Returns the jobs that changed state. */
    Set<JobId> moved() {
        return moved;
    }

    /** Returns the steps with a new map output. The workers that run their reduce tasks must be notified. */
    Set<StepId> mapped() {
        return mapped;
    }

    /** Returns the steps whose workers may have to stop attempts, fetch different map outputs or forget the step. */
    Set<StepId> known() {
        return known;
    }

    /** Returns the attempts that ended. */
    List<AttemptId> ended() {
        return ended;
    }

    /** Returns the number of attempts that were assigned. */
    int assigned() {
        return assigned;
    }

    /** Returns whether a step began to wait for uploads. */
    boolean isResultAwaited() {
        return isResultAwaited;
    }

    private void changed(StepId step) {
        jobs.add(step.job());
    }

    private void changed(TaskId task) {
        jobs.add(task.job());
    }

    private void changed(AttemptId attempt) {
        jobs.add(attempt.task().job());
    }

    private void moved(JobId job) {
        jobs.add(job);
        moved.add(job);
        known.add(StepId.first(job));
    }

    private void ended(AttemptId attempt) {
        jobs.add(attempt.task().job());
        ended.add(attempt);
    }

    private void tasksDropped(Event.TasksDropped event) {
        jobs.add(event.job());
        known.add(StepId.first(event.job()));
    }

    private void attemptAssigned(Event.AttemptAssigned event) {
        jobs.add(event.attempt().task().job());
        workers.add(event.worker().worker());
        assigned++;
    }

    private void attemptCommitted(Event.AttemptCommitted event) {
        ended(event.attempt());
        if (event.attempt().task().kind() == TaskKind.MAP) {
            mapped.add(event.attempt().task().step());
        }
    }

    private void attemptFailed(Event.AttemptFailed event) {
        ended(event.attempt());
        if (event.failure().kind() == Failure.Kind.TIMED_OUT) { // the worker reported any other failure itself
            known.add(event.attempt().task().step());
        }
    }

    private void attemptStopped(Event.AttemptStopped event) {
        ended(event.attempt());
        known.add(event.attempt().task().step());
    }

    private void mapOutputsLost(Event.MapOutputsLost event) {
        jobs.add(event.step().job());
        known.add(event.step());
    }

    private void stepEnded(Event.StepEnded event) {
        jobs.add(event.step().job());

        known.add(event.step());
    }

    private void resultAwaited(Event.ResultAwaited event) {
        isResultAwaited = true;
    }

    private void workerRegistered(Event.WorkerRegistered event) {
        joined.add(event.worker());
        workers.add(event.worker().worker());
    }

    private void workerSuspected(Event.WorkerSuspected event) {
        suspected.add(event.worker());
        haveSuspicionsChanged = true;
    }

    private void workerReturned(Event.WorkerReturned event) {
        joined.add(event.worker());
        workers.add(event.worker().worker());
        haveSuspicionsChanged = true;
    }

    private void recoveryChanged(Event.OfRecovery event) {
        jobs.add(event.job());
        if (event instanceof Event.UndoneStepsReleased released) {
            known.addAll(released.steps());
        } else if (event instanceof Event.OutputsRestored restored) {
            restored.outputs().forEach(output -> mapped.add(output.task().step()));
        }
    }

    private void workerFenced(Event.WorkerFenced event) {
        haveSuspicionsChanged = true;
        fenced.add(event.worker());
    }

    private void workerRetired(Event.WorkerRetired event) {
        retired.add(event.worker());
        workers.add(event.worker());
    }

    private void workerForgotten(Event.WorkerForgotten event) {
        fenced.add(event.worker()); // a drained worker may have a session, and must register again
    }
}
