package dev.jangada.core.state;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.cluster.Incarnation;
import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.lifecycle.Transitions;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.Checkpoints;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.report.Failure;
import dev.jangada.core.retry.FailedAttempt;
import dev.jangada.core.retry.FetchFailure;
import dev.jangada.core.retry.RecordedFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Applies events to the cluster state. No other code changes the state. Owned by its {@link ClusterState}.
 *
 * <p>Every lifecycle change is checked against {@link Transitions}. An event that does not fit the state causes an
 * {@link InvariantViolation}.
 */
final class EventApplier {
    private static final int MAX_MAPS_IN_HISTORY = 100;

    private final ClusterState cluster;
    private final TransitionListener listener;
    private EntryPosition now = new EntryPosition(0, 0, 0, LogFormat.FIRST);

    EventApplier(ClusterState cluster, TransitionListener listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    void apply(EntryPosition position, Event event) {
        now = position;
        // Long because it has a case for each kind of event.
        switch (event) {
            case Event.TermBegan it -> termBegan(it);
            case Event.FormatRaised it -> formatRaised(it);
            case Event.QuotaChanged it -> quotaChanged(it);
            case Event.IncarnationBegan it -> incarnationBegan(it);
            case Event.JobSubmitted it -> jobSubmitted(it);
            case Event.JobStateChanged it -> jobStateChanged(it);
            case Event.OfSuspension it -> suspensionChanged(it);
            case Event.JobSummarized it -> jobSummarized(it);
            case Event.TimeUseMeasured it -> job(it.job()).setTimeUse(it.timeUse());
            case Event.LinesSampled it -> job(it.job()).addSlowLines(it.lines());
            case Event.PriorityChanged it -> priorityChanged(it);
            case Event.OfRecovery it -> recoveryChanged(it);
            case Event.JobForgotten it -> jobForgotten(it);
            case Event.SplitsAdded it -> splitsAdded(it);
            case Event.StepPlanned it -> stepPlanned(it);
            case Event.ReducesSized it -> reducesSized(it);
            case Event.StageReady it -> stageReady(it);
            case Event.StageBlocked it -> stageBlocked(it);
            case Event.TasksDropped it -> tasksDropped(it);
            case Event.CleanupQueued it -> cleanupQueued(it);
            case Event.CleanupSkipped it -> cleanupSkipped(it);
            case Event.AttemptAssigned it -> attemptAssigned(it);
            case Event.AttemptStarted it -> attemptStarted(it);
            case Event.CommitGranted it -> commitGranted(it);
            case Event.AttemptCommitted it -> attemptCommitted(it);
            case Event.AttemptFailed it -> attemptFailed(it);
            case Event.AttemptSuspected it -> attemptSuspected(it);
            case Event.RecordSkipped it -> recordSkipped(it);
            case Event.AttemptLost it -> attemptLost(it);
            case Event.AttemptStopped it -> attemptStopped(it);
            case Event.TaskRequeued it -> taskRequeued(it);
            case Event.TaskFailed it -> taskFailed(it);
            case Event.MapOutputsLost it -> mapOutputsLost(it);
            case Event.ReduceOutputsLost it -> reduceOutputsLost(it);
            case Event.OutputStored it -> outputStored(it);
            case Event.UploadFailed it -> uploadFailed(it);
            case Event.ResultAwaited it -> resultAwaited(it);
            case Event.StepBegan it -> stepBegan(it);
            case Event.StepEnded it -> stepEnded(it);
            case Event.StepsUndone it -> stepsUndone(it);
            case Event.CheckpointWritten it -> checkpointWritten(it);
            case Event.CheckpointAbandoned it -> checkpointAbandoned(it);
            case Event.CheckpointLost it -> checkpointLost(it);
            case Event.ResultReleased it -> resultReleased(it);
            case Event.HolderUnreachable it -> holderUnreachable(it);
            case Event.DeathRetracted it -> deathRetracted(it);
            case Event.ReduceVoided it -> reduceVoided(it);
            case Event.WorkerRegistered it -> workerRegistered(it);
            case Event.WorkerResumed it -> workerResumed(it);
            case Event.EventRecorded it -> eventRecorded(it);
            case Event.TimeRecorded it -> timeRecorded(it);
            case Event.Revoked it -> revoked(it);
            case Event.AccessChanged it -> cluster.changeAccess(it.grant(), it.isGiven());
            case Event.WorkerProfileChanged it -> workerProfileChanged(it);
            case Event.WorkerDraining it -> workerDraining(it);
            case Event.WorkerSuspected it -> workerSuspected(it);
            case Event.WorkerReturned it -> workerReturned(it);
            case Event.WorkerFenced it -> workerFenced(it);
            case Event.WorkerRetired it -> workerRetired(it);
            case Event.WorkerForgotten it -> workerForgotten(it);
        }
        JournalApplier.apply(cluster, position, event);
    }

    private void termBegan(Event.TermBegan event) {
        cluster.begin(new TermRecord(now.term(), event.leader(), now.timeMillis(), event.outageMillis(), 0));
        for (Job job : cluster.liveJobs()) {
            job.countFailover();
            addHistory(job, new JobHistoryEvent.LeaderChanged(event.leader(), event.outageMillis()));
        }
    }

    private void formatRaised(Event.FormatRaised event) {
        if (event.format() <= cluster.format()) {
            throw new InvariantViolation(
                    "the log format cannot be raised from " + cluster.format() + " to " + event.format());
        }
        cluster.raiseFormat(event.format());
    }

    private void quotaChanged(Event.QuotaChanged event) {
        cluster.setQuota(event.bytes());
    }

    private void incarnationBegan(Event.IncarnationBegan event) {
        cluster.begin(new Incarnation(event.name(), now.term()));
    }

    private void jobSubmitted(Event.JobSubmitted event) {
        Job job = new Job(
                event.job(),
                event.token(),
                event.spec(),
                now.timeMillis(),
                cluster.incarnation().name());
        cluster.add(job);
        addHistory(job, new JobHistoryEvent.JobStateChanged(JobState.SUBMITTED, Optional.empty()));
    }

    private void jobStateChanged(Event.JobStateChanged event) {
        Job job = job(event.job());
        listener.onTransition(Transitions.JOB.edge(job.state(), event.to(), job));
        job.transitionTo(event.to(), event.failureCause().orElse(null), now.timeMillis());

        if (job.isEnded()) {
            cluster.ended(job);
        }
        addHistory(
                job,
                new JobHistoryEvent.JobStateChanged(
                        event.to(), event.failureCause().map(FailureCause::brief)));
    }

    private void suspensionChanged(Event.OfSuspension event) {
        new SuspensionApplier(cluster, job(event.job()), now, listener).apply(event);
    }

    private void jobSummarized(Event.JobSummarized event) {
        Job job = job(event.job());
        require(job.isEnded(), job, "is summarized in state " + job.state());
        job.summarize();
    }

    private void priorityChanged(Event.PriorityChanged event) {
        Job job = job(event.job());
        job.setPriority(event.priority());
        addHistory(job, new JobHistoryEvent.PriorityChanged(event.priority()));
    }

    private void recoveryChanged(Event.OfRecovery event) {
        new RecoveryApplier(cluster, job(event.job()), now, listener).apply(event);
    }

    private void jobForgotten(Event.JobForgotten event) {
        Job job = job(event.job());
        require(job.isEnded(), job, "is forgotten in state " + job.state());
        cluster.forget(job);
    }

    private void splitsAdded(Event.SplitsAdded event) {
        Step step = step(event.attempt().task().step());
        require(
                event.firstIndex() == step.splits().size(),
                step,
                "gets splits out of order, at index " + event.firstIndex());
        event.splits().forEach(step::addSplit);
    }

    private void stepPlanned(Event.StepPlanned event) {
        Step step = step(event.step());
        listener.onTransition(Transitions.STEP.edge(step.state(), StepState.RUNNING, step));
        step.planned(event.plan(), event.next().orElse(null));
        if (step.id().isFirst()) {
            step.job().addStage(TaskKind.PUBLISH, event.plan().publishes() ? 1 : 0, TaskState.BLOCKED);
        }
    }

    private void reducesSized(Event.ReducesSized event) {
        Step step = step(event.step());
        require(step.shuffle().layout().isEmpty(), step, "gets its reduce tasks twice");
        ReduceLayout layout = event.layout();
        step.sizeReduces(layout);
        if (!layout.splits().isEmpty()) {
            addHistory(
                    step.job(),
                    new JobHistoryEvent.JoinSplit(step.id(), layout.splits().size(), layout.splitTasks()));
        }
    }

    private void stageReady(Event.StageReady event) {
        stage(event.step(), event.stage()).moveAll(TaskState.BLOCKED, TaskState.READY, listener);
    }

    private void stageBlocked(Event.StageBlocked event) {
        stage(event.step(), event.stage()).moveAll(TaskState.READY, TaskState.BLOCKED, listener);
    }

    private void tasksDropped(Event.TasksDropped event) {
        job(event.job()).stages().forEach(stage -> stage.dropUnfinished(listener));
    }

    private void cleanupQueued(Event.CleanupQueued event) {
        Job job = job(event.job());
        require(job.stage(TaskKind.ABORT).isEmpty(), job, "is cleaned up twice");
        job.addStage(TaskKind.ABORT, 1, TaskState.READY);
    }

    private void cleanupSkipped(Event.CleanupSkipped event) {
        addHistory(job(event.job()), new JobHistoryEvent.CleanupSkipped(event.cause()));
    }

    private void attemptAssigned(Event.AttemptAssigned event) {
        TaskId id = event.attempt().task();
        Job job = job(id.job());
        Stage stage = stage(id.step(), id.kind());
        Worker worker = worker(event.worker());
        Task task = stage.taskForAssignment(id.index());
        require(task.started() == event.attempt().number(), task, "gets an attempt out of order:", event.attempt());
        if (event.isSpeculative()) {
            require(task.hasLiveAttempt(), task, "gets a speculative attempt, but is not running");
            addHistory(job, new JobHistoryEvent.SpeculationStarted(event.attempt(), event.worker(), event.reason()));
        } else {
            stage.move(id.index(), TaskState.RUNNING, listener);
        }
        Attempt attempt = new Attempt(task, event, now);
        task.add(attempt);
        worker.addLive(attempt);
        count(id, JobCounts::assigned);
        job.markStarted(now.timeMillis());
        cluster.assignedInTerm(now.timeMillis());
        if (id.kind() == TaskKind.PLAN) {
            step(id.step()).markStarted(now.timeMillis());
            step(id.step()).dropSplits();
        }
    }

    private void attemptStarted(Event.AttemptStarted event) {
        Attempt attempt = attempt(event.attempt());
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.RUNNING, attempt));
        attempt.start(now.timeMillis());
    }

    private void commitGranted(Event.CommitGranted event) {
        Attempt attempt = attempt(event.attempt());
        require(attempt.isLive(), attempt, "gets the right to commit, but is not live");
        attempt.grantCommit();
    }

    private void attemptCommitted(Event.AttemptCommitted event) {
        Attempt attempt = attempt(event.attempt());
        Task task = attempt.task();
        Step step = step(event.attempt().task().step());
        Worker worker = worker(attempt.worker());
        require(task.committed().isEmpty(), task, "is committed twice");
        step.measure(task, event.result().shuffled());
        task.attempts().forEach(Attempt::loseForGood);
        if (task.isChangedBy(event.result())) {
            step.stage(TaskKind.REDUCE).ifPresent(Stage::forgetGivenUpOutputs);
        }
        task.rememberOutput(event.result());
        boolean needed = step.needsMapOutputs();
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.COMMITTED, attempt));
        worker.removeLive(attempt);
        count(task.id(), counts -> counts.ended(AttemptState.COMMITTED));
        attempt.commit(event, step.counterTable(), now.timeMillis());
        cluster.usage().charge(step.job(), attempt, now, cluster.dates());
        task.restrict(task.restrictions().afterCommit());
        step.job().clearDeaths(event.attempt().task());
        step.counterTable().add(attempt.counters());
        if (task.kind() == TaskKind.PUBLISH) {
            step.job().published(event.result().counters());
        }
        stage(step.id(), event.attempt().task().kind()).move(task.index(), TaskState.COMMITTED, listener);
        if (task.isMap()) {
            step.mapOutputChanged(task);
        }
        if (attempt.keepsRunFile() && StepResult.isOutputNeeded(step, task.kind())) {
            worker.addOutput(step.id(), attempt);
        }
        if (event.attempt().task().kind() == TaskKind.REDUCE) {
            step.fetchFailureLog().reachedAll(worker.ref());
        }
        if (needed && !step.needsMapOutputs()) {
            releaseOutputs(step);
        }
    }

    private void releaseOutputs(Step step) {
        step.fetchFailureLog().clear();
        cluster.workers().forEach(worker -> worker.releaseOutputs(step.id()));
    }

    /** Updates the counts of the task's job and, unless the task belongs to the whole job, those of its step. */
    private void count(TaskId task, UnaryOperator<JobCounts> change) {
        Step step = step(task.step());
        step.job().setCounts(change.apply(step.job().counts()));
        if (!task.kind().belongsToJob()) {
            step.setCounts(change.apply(step.counts()));
        }
    }

    private void attemptFailed(Event.AttemptFailed event) {
        Attempt attempt = attempt(event.attempt());
        RecordedFailure failure = event.failure();
        if (failure.kind() == Failure.Kind.FETCH || failure.kind() == Failure.Kind.UNSHARED) {
            attempt.task().countLoss();
        } else {
            attempt.task().countFailure();
        }
        Job job = job(event.attempt().task().job());
        if (job.spec().options().skippableRecords() > 0) {
            Task task = attempt.task();
            failure.record()
                    .ifPresent(record -> task.restrict(task.restrictions().afterFailureAt(record)));
        }
        end(attempt, AttemptState.FAILED, failure.kind(), failure.cause());
        recordFailure(event.attempt(), attempt.worker(), failure);
    }

    private void attemptSuspected(Event.AttemptSuspected event) {
        Attempt attempt = attempt(event.attempt());
        RecordedFailure failure = event.failure();
        attempt.task().countLoss();
        attempt.task().restrict(attempt.task().restrictions().withRunsAlone(true));
        end(attempt, AttemptState.LOST, failure.kind(), failure.cause());
        recordFailure(event.attempt(), attempt.worker(), failure);
    }

    private void recordSkipped(Event.RecordSkipped event) {
        Job job = job(event.task().job());
        Task task = job.task(event.task())
                .orElseThrow(() -> new InvariantViolation(event.task() + " skips a record, but never ran"));
        task.forgiveFailures(event.forgiven());
        task.restrict(task.restrictions().withSkipped(event.record()));
        step(event.task().step()).countSkip();
        addHistory(
                job,
                new JobHistoryEvent.RecordSkipped(event.task(), event.record().where()));
    }

    private void deathRetracted(Event.DeathRetracted event) {
        job(event.task().job()).retractDeath(event.task());
    }

    private void attemptLost(Event.AttemptLost event) {
        Attempt attempt = attempt(event.attempt());
        attempt.task().countLoss();
        if (event.countsDeath()) {
            job(event.attempt().task().job()).countDeath(event.attempt().task());
        }
        end(attempt, AttemptState.LOST, null, event.cause());
        if (!event.logTail().isEmpty()) {
            RecordedFailure loss = new RecordedFailure(Failure.Kind.ENVIRONMENT, event.cause(), event.logTail());
            recordFailure(event.attempt(), attempt.worker(), loss);
        }
    }

    private void attemptStopped(Event.AttemptStopped event) {
        Attempt attempt = attempt(event.attempt());
        if (event.kind() == StopCause.RELEASED) {
            attempt.task().countRelease();
        } else if (event.kind() == StopCause.EXECUTOR_KILLED) {
            Task task = attempt.task();
            task.restrict(task.restrictions().withRunsAlone(true));
        }
        end(attempt, AttemptState.STOPPED, null, event.cause());
    }

    private void end(Attempt attempt, AttemptState to, Failure.@Nullable Kind kind, Cause why) {
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), to, attempt));
        AttemptId id = attempt.id();
        Job job = job(id.task().job());
        Cause cause = why.brief();
        attempt.end(to, cause, kind, now.timeMillis());
        cluster.usage().charge(job, attempt, now, cluster.dates());
        worker(attempt.worker()).removeLive(attempt);
        count(id.task(), counts -> counts.ended(to));
        addHistory(job, new JobHistoryEvent.AttemptEnded(id, attempt.worker(), to, Optional.ofNullable(kind), cause));
    }

    private void taskRequeued(Event.TaskRequeued event) {
        TaskId id = event.task();
        Step step = step(id.step());
        boolean needed = step.needsMapOutputs();
        stage(id.step(), id.kind()).move(id.index(), event.to(), listener);
        if (!needed && step.needsMapOutputs()) { // All reduces were committed, and this one runs again.
            cluster.index(stage(id.step(), TaskKind.MAP));
        }
        addHistory(job(id.job()), new JobHistoryEvent.TaskRequeued(id, event.reason()));
    }

    private void taskFailed(Event.TaskFailed event) {
        TaskId id = event.task();
        stage(id.step(), id.kind()).move(id.index(), TaskState.FAILED, listener);
    }

    private void mapOutputsLost(Event.MapOutputsLost event) {
        Step step = step(event.step());
        Stage maps = stage(event.step(), TaskKind.MAP);
        for (int map : event.maps()) {
            Task task = maps.taskForAssignment(map);
            loseOutput(step, task, event.cause());
            maps.move(map, TaskState.READY, listener);
            step.mapOutputChanged(task);
        }
        List<Integer> listed = event.maps()
                .subList(0, Math.min(MAX_MAPS_IN_HISTORY, event.maps().size()));

        addHistory(
                step.job(),
                new JobHistoryEvent.OutputsLost(
                        step.id(), event.holder(), event.maps().size(), listed, event.cause()));
    }

    private void reduceOutputsLost(Event.ReduceOutputsLost event) {
        Step step = step(event.step());
        Stage reduces = stage(event.step(), TaskKind.REDUCE);
        for (int reduce : event.reduces()) {
            Task task = reduces.taskForAssignment(reduce);
            loseOutput(step, task, event.cause());
            reduces.move(reduce, TaskState.READY, listener);
            addHistory(step.job(), new JobHistoryEvent.ReduceOutputLost(task.id(), event.holder(), event.cause()));
        }
    }

    private void loseOutput(Step step, Task task, Cause cause) {
        Attempt attempt =
                task.committed().orElseThrow(() -> new InvariantViolation(task + " has no committed output to lose"));
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.OUTPUT_LOST, attempt));
        dropOutput(step, attempt);
        step.counterTable().subtract(attempt.counters());
        boolean mayReturn =
                cluster.holder(attempt.worker()).filter(Worker::isSuspected).isPresent();
        if (mayReturn && !attempt.isStored() && !step.job().isSuspended()) {
            attempt.giveUp(cause);
        } else {
            attempt.uncommit(AttemptState.OUTPUT_LOST, cause);
        }
        task.countLoss();
    }

    private void dropOutput(Step step, Attempt output) {
        if (output.isStored()) {
            stage(step.id(), output.task().kind()).addStored(-1);
        } else {
            cluster.worker(output.worker().worker()).ifPresent(holder -> holder.removeOutput(step.id(), output));
        }
    }

    private void outputStored(Event.OutputStored event) {
        Attempt output = attempt(event.output());
        Step step = step(event.output().task().step());
        require(output.keepsRunFile() && !output.isStored(), output, "has no output to store");
        output.markStored();
        worker(output.worker()).removeOutput(step.id(), output);
        stage(step.id(), output.task().kind()).addStored(1);
        Job job = step.job();
        job.setCheckpoints(job.checkpoints().storedIn(job.taken().last()));
    }

    private void uploadFailed(Event.UploadFailed event) {
        Attempt output = attempt(event.output());
        if (output.uploadFailures() == 0) {
            addHistory(
                    job(event.output().task().job()),
                    new JobHistoryEvent.UploadFailed(event.output(), output.worker(), event.error()));
        }
        output.setUploadFailures(event.failures());
        worker(output.worker())
                .outputs(event.output().task().step(), output.task().kind())
                .uploadFailed(output);
    }

    private void resultAwaited(Event.ResultAwaited event) {
        require(StoredOutputs.isWaiting(step(event.step())), event.step(), "waits for its result too early");
    }

    private void stepBegan(Event.StepBegan event) {
        StepId id = event.step().id();
        Job job = job(id.job());
        require(id.number() > job.taken().last(), id, "begins, but its step number was already used");
        require(job.currentStep().state().isEnded(), id, "begins before the end of", job.currentStep());
        Optional<StepLabel> done = Optional.empty();
        for (Step result : job.results(job.begin(event.step(), now.timeMillis()))) {
            done = result.label();
            if (!result.isResultNeeded()) {
                result.setResultNeeded(true);
                result.stage(StepResult.producerKind(result)).ifPresent(cluster::index);
            }
        }
        addHistory(job, new JobHistoryEvent.StepBegan(id, done));
    }

    private void stepEnded(Event.StepEnded event) {
        Step step = step(event.step());
        listener.onTransition(Transitions.STEP.edge(step.state(), event.state(), step));
        step.stages().forEach(stage -> stage.dropUnfinished(listener));
        step.end(event.state());
        StepSummarizer.record(cluster, step, now.timeMillis());
        releaseOutputs(step);
        if (event.state() == StepState.FINISHED) {
            step.job().finished(step);
        }
    }

    private void stepsUndone(Event.StepsUndone event) {
        Job job = job(event.job());
        FinishedWork kept = job.checkpoints().latest().map(Checkpoint::work).orElse(FinishedWork.NONE);
        FinishedWork discarded =
                job.taken().work().plus(job.currentStep().work()).minus(kept);
        addHistory(job, new JobHistoryEvent.StepsUndone(event.cause(), rollback(job), discarded));
        job.rollBack(now.timeMillis());
    }

    private Optional<JobHistoryEvent.Rollback> rollback(Job job) {
        Checkpoints checkpoints = job.checkpoints();
        if (checkpoints.written() == 0) {
            return Optional.empty();
        }
        int finished = job.position() - 1;
        int kept = checkpoints.latest().map(Checkpoint::steps).orElse(0);
        int iteration = checkpoints.latest().map(Checkpoint::iteration).orElse(0);
        return Optional.of(new JobHistoryEvent.Rollback(kept, iteration, finished - kept));
    }

    private void checkpointWritten(Event.CheckpointWritten event) {
        Job job = job(event.job());
        Checkpoint written = event.checkpoint();
        Step step = job.currentStep();
        long since;
        long took;
        if (step.state().isWorking()) { // The checkpoint is at the start of this step, which has not waited for it.
            since = Math.max(job.checkpoints().sinceMillis(), step.beganMillis());
            took = 0;
        } else {
            since = now.timeMillis();
            took = since
                    - StepResult.parts(step).stream()
                            .mapToLong(Attempt::endedMillis)
                            .max()
                            .orElse(since);
        }
        job.setCheckpoints(job.checkpoints().with(written).since(since));
        addHistory(job, new JobHistoryEvent.CheckpointWritten(written.steps(), written.iteration(), took));
    }

    private void checkpointAbandoned(Event.CheckpointAbandoned event) {
        Job job = job(event.job());
        job.setCheckpoints(job.checkpoints().since(now.timeMillis()));
        addHistory(job, new JobHistoryEvent.CheckpointAbandoned(event.output(), event.error()));
    }

    private void checkpointLost(Event.CheckpointLost event) {
        Job job = job(event.job());
        job.setCheckpoints(job.checkpoints().withoutLatest());
    }

    private void resultReleased(Event.ResultReleased event) {
        Step step = step(event.step());
        step.setResultNeeded(false);
        releaseOutputs(step);
        step.job().remove(step);
    }

    private void holderUnreachable(Event.HolderUnreachable event) {
        step(event.step()).fetchFailureLog().add(new FetchFailure(event.reader(), event.holder()));
    }

    private void reduceVoided(Event.ReduceVoided event) {
        Attempt attempt = attempt(event.attempt());
        Step step = step(event.attempt().task().step());
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.VOIDED, attempt));
        if (attempt.keepsRunFile()) {
            dropOutput(step, attempt);
        }
        step.counterTable().subtract(attempt.counters());
        attempt.uncommit(AttemptState.VOIDED, new Cause.ConsumedLostOutput());
    }

    private void workerRegistered(Event.WorkerRegistered event) {
        Worker worker = cluster.workerOrNull(event.worker().worker());
        if (worker == null) {
            cluster.add(new Worker(event.worker(), event.incarnation(), event.profile(), now.timeMillis()));
            return;
        }
        require(
                event.worker().epoch() > worker.ref().epoch(),
                worker,
                "registers without a higher epoch: " + event.worker());
        worker.register(event.worker(), event.incarnation(), event.profile());
        move(worker, WorkerState.ACTIVE, Optional.empty());
    }

    private void workerResumed(Event.WorkerResumed event) {
        Worker worker = worker(event.worker());
        require(worker.isTrusted() || worker.isDrained(), worker, "is resumed in an invalid epoch");
        move(worker, WorkerState.ACTIVE, Optional.empty());
    }

    private void eventRecorded(Event.EventRecorded event) {
        cluster.journal().add(now.timeMillis(), new ClusterEvent.Observed(event.observation()));
    }

    private void timeRecorded(Event.TimeRecorded event) {
        cluster.changeDates(new DateOffsets.Change(event.sinceMillis(), event.dateOffsetMillis()));
    }

    private void revoked(Event.Revoked event) {
        cluster.revoke(event.subject(), event.issuedBeforeMillis());
    }

    private void workerProfileChanged(Event.WorkerProfileChanged event) {
        worker(event.worker()).changeProfile(event.profile());
    }

    private void workerDraining(Event.WorkerDraining event) {
        move(worker(event.worker()), WorkerState.DRAINING, Optional.empty());
    }

    private void workerSuspected(Event.WorkerSuspected event) {
        cluster.liveJobs().forEach(job -> job.currentStep().fetchFailureLog().forget(event.worker()));
        move(worker(event.worker()), WorkerState.SUSPECTED, Optional.of(event.reason()));
    }

    private void workerReturned(Event.WorkerReturned event) {
        Worker worker = worker(event.worker());
        require(worker.isSuspected(), worker, "returns, but is not suspected");
        worker.register(event.worker(), event.incarnation(), event.profile());
        move(worker, WorkerState.ACTIVE, Optional.empty());
    }

    private void workerFenced(Event.WorkerFenced event) {
        cluster.liveJobs().forEach(job -> job.currentStep().fetchFailureLog().forget(event.worker()));
        move(worker(event.worker()), WorkerState.FENCED, Optional.of(event.reason()));
    }

    private void workerRetired(Event.WorkerRetired event) {
        Worker worker = worker(event.worker());
        move(worker, WorkerState.GONE, worker.loss());
    }

    private void workerForgotten(Event.WorkerForgotten event) {
        Worker worker = worker(event.worker());
        require(!worker.state().keepsOutputs(), worker, "is forgotten while its epoch is valid");
        cluster.forget(worker);
    }

    private void move(Worker worker, WorkerState to, Optional<WorkerLoss> loss) {
        listener.onTransition(Transitions.WORKER.edge(worker.state(), to, worker));
        worker.transitionTo(to, loss, now);
        cluster.index(worker);
    }

    /**
     * Drops the log tail if the state is full, because a failure cannot be refused. Only the failure that ends a job
     * keeps its exception.
     */
    private void recordFailure(AttemptId attempt, WorkerRef worker, RecordedFailure failure) {
        boolean isFull = cluster.stateBytes() + StateBytes.of(failure) > cluster.quotaBytes();
        RecordedFailure kept = new RecordedFailure(
                failure.kind(), failure.cause(), isFull ? "" : failure.logTail(), failure.record(), Blob.EMPTY);
        job(attempt.task().job()).remember(new FailedAttempt(attempt, worker, kept));
    }

    private void addHistory(Job job, JobHistoryEvent event) {
        job.remember(now, event);
    }

    private Job job(JobId id) {
        return cluster.job(id).orElseThrow(() -> missing(id));
    }

    private Step step(StepId id) {
        return cluster.step(id).orElseThrow(() -> missing("step " + id));
    }

    private Stage stage(StepId step, TaskKind kind) {
        return job(step.job()).stage(step, kind).orElseThrow(() -> missing("stage " + kind + " of " + step));
    }

    private Attempt attempt(AttemptId id) {
        return cluster.attempt(id).orElseThrow(() -> missing(id));
    }

    private Worker worker(WorkerRef ref) {
        Worker worker = worker(ref.worker());
        require(worker.ref().epoch() == ref.epoch(), worker, "does not match the epoch in the event:", ref);
        return worker;
    }

    private Worker worker(WorkerId id) {
        return cluster.worker(id).orElseThrow(() -> missing("worker " + id));
    }

    private static InvariantViolation missing(Object thing) {
        return new InvariantViolation("an event refers to " + thing + ", which does not exist");
    }

    private static void require(boolean condition, Object thing, String what) {
        if (!condition) {
            throw new InvariantViolation(thing + " " + what);
        }
    }

    /** Builds the message only on failure, because this check runs for every attempt. */
    private static void require(boolean condition, Object thing, String what, Object of) {
        if (!condition) {
            throw new InvariantViolation(thing + " " + what + " " + of);
        }
    }
}
