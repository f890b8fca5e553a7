package dev.jangada.master.leader;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.TypeSwitch;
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
    private static final TypeSwitch.Statement<AffectedEntities, Event> ADD = new TypeSwitch.Statement<
                    AffectedEntities, Event>(Event.class)
            // Workers and clients discover the leader by connecting to it.
            .ignore(Event.TermBegan.class)
            // This affects only masters.
            .ignore(Event.FormatRaised.class)
            .ignore(Event.QuotaChanged.class)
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
            .on(Event.TasksDropped.class, (all, event) -> all.announce(StepId.first(event.job())))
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
            .on(Event.MapOutputsLost.class, (all, event) -> all.announce(event.step()))
            .on(Event.ReduceOutputsLost.class, (all, event) -> all.changed(event.step()))
            .on(
                    Event.StepBegan.class,
                    (all, event) -> all.jobs.add(event.step().id().job()))
            .on(Event.StepEnded.class, (all, event) -> all.announce(event.step()))
            .on(Event.StepsUndone.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.OutputStored.class, (all, event) -> all.changed(event.output()))
            .on(Event.UploadFailed.class, (all, event) -> all.changed(event.output()))
            .on(Event.ResultAwaited.class, (all, event) -> all.isResultAwaited = true)
            .on(Event.CheckpointWritten.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.CheckpointAbandoned.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.CheckpointLost.class, (all, event) -> all.jobs.add(event.job()))
            .on(Event.ResultReleased.class, (all, event) -> all.known.add(event.step()))
            .on(Event.AttemptSuspected.class, (all, event) -> all.ended(event.attempt()))
            .on(Event.RecordSkipped.class, (all, event) -> all.changed(event.task()))
            // Any consequences arrive as separate events.
            .ignore(Event.HolderUnreachable.class)
            .on(Event.DeathRetracted.class, (all, event) -> {})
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

    void add(Event event) {
        ADD.run(this, event);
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
