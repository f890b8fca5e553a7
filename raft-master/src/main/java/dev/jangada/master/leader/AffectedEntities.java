package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.event.Event;
import dev.jangada.core.report.Failure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the jobs, workers and attempts that the events of one batch affect, so that the leader notifies only the
 * sessions and watchers concerned. An instance is used once, on the leader loop.
 */
final class AffectedEntities {

    /** The workers that received attempts or changed state. */
    final Set<WorkerId> workers = new HashSet<>();
    /** The worker epochs that are no longer valid. */
    final Set<WorkerRef> fenced = new HashSet<>();
    /** The workers that began an epoch, or returned to one. */
    final Set<WorkerRef> joined = new HashSet<>();
    /** The workers that became suspected. Some may have returned since. */
    final Set<WorkerRef> suspected = new HashSet<>();
    /** The workers that were retired. */
    final Set<WorkerId> retired = new HashSet<>();
    /** The jobs whose description for clients has changed. */
    final Set<JobId> jobs = new HashSet<>();
    /** The jobs that changed state. */
    final Set<JobId> moved = new HashSet<>();
    /** The steps whose workers may have to stop attempts, fetch different map outputs or forget the step. */
    final Set<StepId> known = new HashSet<>();
    /** The steps with a new map output. The workers that run their reduce tasks must be notified. */
    final Set<StepId> mapped = new HashSet<>();
    /** The attempts that ended. */
    final List<AttemptId> ended = new ArrayList<>();
    /** The number of attempts that were assigned. */
    int assigned;
    /** Whether a step began to wait for uploads. */
    boolean isResultAwaited;
    /** Whether the set of suspected workers has changed. */
    boolean haveSuspicionsChanged;

    /** Whether a certificate was revoked. */
    boolean hasRevocation;

    void add(Event event) {
        // Long because it has a case for each kind of event.
        switch (event) {
            // Workers and clients discover the leader by connecting to it.
            case Event.TermBegan _ -> {}
            // This affects only masters.
            case Event.FormatRaised _ -> {}
            case Event.QuotaChanged _ -> {}
            // The incarnation is sent with the descriptions of later jobs.
            case Event.IncarnationBegan _ -> {}
            case Event.JobSubmitted it -> jobs.add(it.job());
            case Event.JobStateChanged it -> moved(it.job());
            case Event.PriorityChanged it -> jobs.add(it.job());
            case Event.OfSuspension it -> moved(it.job());
            // Workers and watches are done with a job that has ended.
            case Event.JobSummarized _, Event.TimeUseMeasured _, Event.LinesSampled _ -> {}
            // This affects no worker and no job.
            case Event.TimeRecorded _ -> {}
            case Event.JobForgotten it -> moved(it.job());
            // Splits are not needed until the plan is committed.
            case Event.SplitsAdded _ -> {}
            case Event.StepPlanned it -> changed(it.step());
            case Event.ReducesSized it -> changed(it.step());
            case Event.StageReady it -> changed(it.step());
            case Event.StageBlocked it -> changed(it.step());
            case Event.TasksDropped it -> announce(StepId.first(it.job()));
            case Event.CleanupQueued it -> jobs.add(it.job());
            case Event.CleanupSkipped it -> jobs.add(it.job());
            case Event.AttemptAssigned it -> attemptAssigned(it);
            case Event.AttemptStarted it -> changed(it.attempt());
            case Event.CommitGranted it -> workers.add(it.worker().worker());
            case Event.AttemptCommitted it -> attemptCommitted(it);
            case Event.AttemptFailed it -> attemptFailed(it);
            case Event.AttemptLost it -> ended(it.attempt());
            case Event.AttemptStopped it -> attemptStopped(it);
            case Event.TaskRequeued it -> changed(it.task());
            case Event.TaskFailed it -> changed(it.task());
            case Event.MapOutputsLost it -> announce(it.step());
            case Event.ReduceOutputsLost it -> changed(it.step());
            case Event.StepBegan it -> jobs.add(it.step().id().job());
            case Event.StepEnded it -> announce(it.step());
            case Event.StepsUndone it -> jobs.add(it.job());
            case Event.OutputStored it -> changed(it.output());
            case Event.UploadFailed it -> changed(it.output());
            case Event.ResultAwaited _ -> isResultAwaited = true;
            case Event.CheckpointWritten it -> jobs.add(it.job());
            case Event.CheckpointAbandoned it -> jobs.add(it.job());
            case Event.CheckpointLost it -> jobs.add(it.job());
            case Event.ResultReleased it -> known.add(it.step());
            case Event.AttemptSuspected it -> ended(it.attempt());
            case Event.RecordSkipped it -> changed(it.task());
            // Any consequences arrive as separate events.
            case Event.HolderUnreachable _ -> {}
            case Event.DeathRetracted _ -> {}
            case Event.ReduceVoided it -> changed(it.attempt());
            case Event.WorkerRegistered it -> workerRegistered(it);
            case Event.WorkerProfileChanged it -> workers.add(it.worker());
            case Event.WorkerDraining it -> workers.add(it.worker());
            case Event.WorkerSuspected it -> workerSuspected(it);
            case Event.WorkerReturned it -> workerReturned(it);
            case Event.OfRecovery it -> recoveryChanged(it);
            case Event.WorkerFenced it -> workerFenced(it);
            case Event.WorkerRetired it -> workerRetired(it);
            case Event.WorkerForgotten it -> workerForgotten(it);
            case Event.WorkerResumed it -> workers.add(it.worker());
            // This affects no worker and no job.
            case Event.EventRecorded _ -> {}
            case Event.Revoked _ -> hasRevocation = true;
            // Each assignment comes with the current rights of its job.
            case Event.AccessChanged _ -> {}
        }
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

    /** Notes a change that the workers of a step must hear of. */
    private void announce(StepId step) {
        jobs.add(step.job());
        known.add(step);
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
