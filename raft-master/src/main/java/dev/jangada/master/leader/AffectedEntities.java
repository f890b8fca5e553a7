package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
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
final class AffectedEntities implements Event.Visitor {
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

    private void ended(AttemptId attempt) {
        jobs.add(attempt.task().job());
        ended.add(attempt);
    }

    @Override
    public void termBegan(Event.TermBegan event) {
        // Workers and clients discover the leader by connecting to it.
    }

    @Override
    public void formatRaised(Event.FormatRaised event) {
        // This affects only masters.
    }

    @Override
    public void incarnationBegan(Event.IncarnationBegan event) {
        // The incarnation is sent with the descriptions of later jobs.
    }

    @Override
    public void jobSubmitted(Event.JobSubmitted event) {
        jobs.add(event.job());
    }

    @Override
    public void jobStateChanged(Event.JobStateChanged event) {
        jobs.add(event.job());
        moved.add(event.job());
        known.add(StepId.first(event.job()));
    }

    @Override
    public void priorityChanged(Event.PriorityChanged event) {
        jobs.add(event.job());
    }

    @Override
    public void suspensionChanged(Event.OfSuspension event) {
        jobs.add(event.job());
        moved.add(event.job());
        known.add(StepId.first(event.job()));
    }

    @Override
    public void jobSummarized(Event.JobSummarized event) {
        // Workers and watches are done with a job that has ended.
    }

    @Override
    public void timeRecorded(Event.TimeRecorded event) {
        // This affects no worker and no job.
    }

    @Override
    public void jobForgotten(Event.JobForgotten event) {
        jobs.add(event.job());
        moved.add(event.job());
        known.add(StepId.first(event.job()));
    }

    @Override
    public void splitsAdded(Event.SplitsAdded event) {
        // Splits are not needed until the plan is committed.
    }

    @Override
    public void stepPlanned(Event.StepPlanned event) {
        jobs.add(event.step().job());
    }

    @Override
    public void reducesSized(Event.ReducesSized event) {
        jobs.add(event.step().job());
    }

    @Override
    public void stageReady(Event.StageReady event) {
        jobs.add(event.step().job());
    }

    @Override
    public void stageBlocked(Event.StageBlocked event) {
        jobs.add(event.step().job());
    }

    @Override
    public void tasksDropped(Event.TasksDropped event) {
        jobs.add(event.job());
        known.add(StepId.first(event.job()));
    }

    @Override
    public void cleanupQueued(Event.CleanupQueued event) {
        jobs.add(event.job());
    }

    @Override
    public void cleanupSkipped(Event.CleanupSkipped event) {
        jobs.add(event.job());
    }

    @Override
    public void attemptAssigned(Event.AttemptAssigned event) {
        jobs.add(event.attempt().task().job());
        workers.add(event.worker().worker());
        assigned++;
    }

    @Override
    public void attemptStarted(Event.AttemptStarted event) {
        jobs.add(event.attempt().task().job());
    }

    @Override
    public void commitGranted(Event.CommitGranted event) {
        workers.add(event.worker().worker());
    }

    @Override
    public void attemptCommitted(Event.AttemptCommitted event) {
        ended(event.attempt());
        if (event.attempt().task().kind() == TaskKind.MAP) {
            mapped.add(event.attempt().task().step());
        }
    }

    @Override
    public void attemptFailed(Event.AttemptFailed event) {
        ended(event.attempt());
        if (event.failure().kind() == Failure.Kind.TIMED_OUT) { // the worker reported any other failure itself
            known.add(event.attempt().task().step());
        }
    }

    @Override
    public void attemptLost(Event.AttemptLost event) {
        ended(event.attempt());
    }

    @Override
    public void attemptStopped(Event.AttemptStopped event) {
        ended(event.attempt());
        known.add(event.attempt().task().step());
    }

    @Override
    public void taskRequeued(Event.TaskRequeued event) {
        jobs.add(event.task().job());
    }

    @Override
    public void taskFailed(Event.TaskFailed event) {
        jobs.add(event.task().job());
    }

    @Override
    public void mapOutputsLost(Event.MapOutputsLost event) {
        jobs.add(event.step().job());
        known.add(event.step());
    }

    @Override
    public void reduceOutputsLost(Event.ReduceOutputsLost event) {
        jobs.add(event.step().job());
    }

    @Override
    public void stepBegan(Event.StepBegan event) {
        jobs.add(event.step().id().job());
    }

    @Override
    public void stepEnded(Event.StepEnded event) {
        jobs.add(event.step().job());

        known.add(event.step());
    }

    @Override
    public void stepsUndone(Event.StepsUndone event) {
        jobs.add(event.job());
    }

    @Override
    public void outputStored(Event.OutputStored event) {
        jobs.add(event.output().task().job());
    }

    @Override
    public void uploadFailed(Event.UploadFailed event) {
        jobs.add(event.output().task().job());
    }

    @Override
    public void resultAwaited(Event.ResultAwaited event) {
        isResultAwaited = true;
    }

    @Override
    public void checkpointWritten(Event.CheckpointWritten event) {
        jobs.add(event.job());
    }

    @Override
    public void checkpointAbandoned(Event.CheckpointAbandoned event) {
        jobs.add(event.job());
    }

    @Override
    public void checkpointLost(Event.CheckpointLost event) {
        jobs.add(event.job());
    }

    @Override
    public void resultReleased(Event.ResultReleased event) {
        known.add(event.step());
    }

    @Override
    public void attemptSuspected(Event.AttemptSuspected event) {
        ended(event.attempt());
    }

    @Override
    public void recordSkipped(Event.RecordSkipped event) {
        jobs.add(event.task().job());
    }

    @Override
    public void holderUnreachable(Event.HolderUnreachable event) {
        // Any consequences arrive as separate events.
    }

    @Override
    public void reduceVoided(Event.ReduceVoided event) {
        jobs.add(event.attempt().task().job());
    }

    @Override
    public void workerRegistered(Event.WorkerRegistered event) {
        joined.add(event.worker());
        workers.add(event.worker().worker());
    }

    @Override
    public void workerProfileChanged(Event.WorkerProfileChanged event) {
        workers.add(event.worker());
    }

    @Override
    public void workerDraining(Event.WorkerDraining event) {
        workers.add(event.worker());
    }

    @Override
    public void workerSuspected(Event.WorkerSuspected event) {
        suspected.add(event.worker());
        haveSuspicionsChanged = true;
    }

    @Override
    public void workerReturned(Event.WorkerReturned event) {
        joined.add(event.worker());
        workers.add(event.worker().worker());
        haveSuspicionsChanged = true;
    }

    @Override
    public void recoveryChanged(Event.OfRecovery event) {
        jobs.add(event.job());
        if (event instanceof Event.UndoneStepsReleased released) {
            known.addAll(released.steps());
        } else if (event instanceof Event.OutputsRestored restored) {
            restored.outputs().forEach(output -> mapped.add(output.task().step()));
        }
    }

    @Override
    public void workerFenced(Event.WorkerFenced event) {
        haveSuspicionsChanged = true;
        fenced.add(event.worker());
    }

    @Override
    public void workerRetired(Event.WorkerRetired event) {
        retired.add(event.worker());
        workers.add(event.worker());
    }

    @Override
    public void workerForgotten(Event.WorkerForgotten event) {
        fenced.add(event.worker()); // a drained worker may have a session, and must register again
    }

    @Override
    public void workerResumed(Event.WorkerResumed event) {
        workers.add(event.worker());
    }

    @Override
    public void eventRecorded(Event.EventRecorded event) {
        // This affects no worker and no job.
    }

    @Override
    public void revoked(Event.Revoked event) {
        // Authorization reads revocations from the state.
    }
}
