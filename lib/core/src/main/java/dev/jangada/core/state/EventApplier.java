package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.event.RetryReason;
import dev.jangada.core.event.StopCause;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.lifecycle.Transitions;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.value.Checkpoint;
import dev.jangada.core.value.Checkpoints;
import dev.jangada.core.value.FailedAttempt;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.FetchFailure;
import dev.jangada.core.value.Incarnation;
import dev.jangada.core.value.ReduceLayout;
import dev.jangada.core.value.StateBytes;
import dev.jangada.core.value.Step;
import dev.jangada.core.value.StepsTaken;
import dev.jangada.core.value.TermRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies events to the cluster state. No other code changes the state. Owned by its {@link ClusterState}.
 *
 * <p>Every lifecycle change is checked against {@link Transitions}. An event that does not fit the state causes an
 * {@link InvariantViolation}.
 */
final class EventApplier implements Event.Visitor {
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
        event.accept(this);
        JournalApplier.apply(cluster, position, event);
    }

    @Override
    public void termBegan(Event.TermBegan event) {
        cluster.begin(new TermRecord(now.term(), event.leader(), now.timeMillis(), event.outageMillis(), 0));
        for (Job job : cluster.liveJobs()) {
            job.countFailover();
            addHistory(job, new JobHistoryEvent.LeaderChanged(event.leader(), event.outageMillis()));
        }
    }

    @Override
    public void formatRaised(Event.FormatRaised event) {
        if (event.format() <= cluster.format()) {
            throw new InvariantViolation(
                    "the log format cannot be raised from " + cluster.format() + " to " + event.format());
        }
        cluster.raiseFormat(event.format());
    }

    @Override
    public void incarnationBegan(Event.IncarnationBegan event) {
        cluster.begin(new Incarnation(event.name(), now.term()));
    }

    @Override
    public void jobSubmitted(Event.JobSubmitted event) {
        Job job = new Job(
                event.job(),
                event.token(),
                event.spec(),
                now.timeMillis(),
                cluster.incarnation().name());
        job.addStage(TaskKind.PLAN, 1, TaskState.READY);
        cluster.add(job);
        addHistory(job, new JobHistoryEvent.JobStateChanged(JobState.SUBMITTED, ""));
    }

    @Override
    public void jobStateChanged(Event.JobStateChanged event) {
        Job job = job(event.job());
        listener.onTransition(Transitions.JOB.edge(job.state(), event.to(), job));
        boolean needed = job.needsMapOutputs();
        if (job.state().isWorking() && !event.to().isWorking()) {
            StepSummarizer.record(cluster, job, event.to(), now.timeMillis());
        }
        job.transitionTo(event.to(), event.failureCause().orElse(null), now.timeMillis());
        releaseOutputs(job, needed);
        addToJobTotals(job);
        if (job.isEnded()) {
            cluster.ended(job);
        }
        String reason = event.failureCause().map(FailureCause::describe).orElse("");
        addHistory(job, new JobHistoryEvent.JobStateChanged(event.to(), Limits.truncate(reason, Limits.REASON_LENGTH)));
    }

    @Override
    public void suspensionChanged(Event.OfSuspension event) {
        new SuspensionApplier(cluster, job(event.job()), now, listener).apply(event);
    }

    @Override
    public void jobForgotten(Event.JobForgotten event) {
        Job job = job(event.job());
        require(job.isEnded(), job, "is forgotten in state " + job.state());
        cluster.forget(job);
    }

    @Override
    public void splitsAdded(Event.SplitsAdded event) {
        Job job = job(event.attempt().task().job());
        require(
                event.firstIndex() == job.splits().size(),
                job,
                "gets splits out of order, at index " + event.firstIndex());
        event.splits().forEach(job::addSplit);
    }

    @Override
    public void jobPlanned(Event.JobPlanned event) {
        Job job = job(event.job());
        require(job.plan().isEmpty(), job, "is planned twice");
        job.planned(event.plan());
        job.steps().setNext(event.next().orElse(null));
    }

    @Override
    public void reducesSized(Event.ReducesSized event) {
        Job job = job(event.job());
        require(job.shuffle().layout().isEmpty(), job, "gets its reduce tasks twice");
        ReduceLayout layout = event.layout();
        job.sizeReduces(layout);
        if (!layout.splits().isEmpty()) {
            addHistory(
                    historyOwner(job),
                    new JobHistoryEvent.JoinSplit(job.id(), layout.splits().size(), layout.splitTasks()));
        }
    }

    @Override
    public void stageReady(Event.StageReady event) {
        moveAll(stage(event.job(), event.stage()), TaskState.BLOCKED, TaskState.READY);
    }

    @Override
    public void stageBlocked(Event.StageBlocked event) {
        moveAll(stage(event.job(), event.stage()), TaskState.READY, TaskState.BLOCKED);
    }

    @Override
    public void tasksDropped(Event.TasksDropped event) {
        for (Stage stage : job(event.job()).stages()) {
            moveAll(stage, TaskState.BLOCKED, TaskState.DROPPED);
            moveAll(stage, TaskState.READY, TaskState.DROPPED);
            moveAll(stage, TaskState.RUNNING, TaskState.DROPPED);
        }
    }

    @Override
    public void cleanupQueued(Event.CleanupQueued event) {
        Job job = job(event.job());
        require(job.stage(TaskKind.ABORT).isEmpty(), job, "is cleaned up twice");
        job.addStage(TaskKind.ABORT, 1, TaskState.READY);
    }

    @Override
    public void cleanupSkipped(Event.CleanupSkipped event) {
        addHistory(
                job(event.job()),
                new JobHistoryEvent.CleanupSkipped(Limits.truncate(event.reason(), Limits.REASON_LENGTH)));
    }

    @Override
    public void attemptAssigned(Event.AttemptAssigned event) {
        TaskId id = event.attempt().task();
        Job job = job(id.job());
        Stage stage = stage(id.job(), id.kind());
        Worker worker = worker(event.worker());
        Task task = stage.taskForAssignment(id.index());
        require(task.started() == event.attempt().number(), task, "gets an attempt out of order:", event.attempt());
        if (event.isSpeculative()) {
            require(task.hasLiveAttempt(), task, "gets a speculative attempt, but is not running");
            addHistory(
                    historyOwner(job),
                    new JobHistoryEvent.SpeculationStarted(event.attempt(), event.worker(), event.reason()));
        } else {
            move(stage, id.index(), TaskState.RUNNING);
        }
        Attempt attempt = new Attempt(task, event, now);
        task.add(attempt);
        worker.addLive(attempt);
        job.setCounts(job.counts().assigned());
        job.markStarted(now.timeMillis());
        cluster.assignedInTerm(now.timeMillis());
        if (id.kind() == TaskKind.PLAN) {
            job.dropSplits();
        }
    }

    @Override
    public void attemptStarted(Event.AttemptStarted event) {
        Attempt attempt = attempt(event.attempt());
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.RUNNING, attempt));
        attempt.start(now.timeMillis());
    }

    @Override
    public void commitGranted(Event.CommitGranted event) {
        Attempt attempt = attempt(event.attempt());
        require(attempt.isLive(), attempt, "gets the right to commit, but is not live");
        attempt.grantCommit();
    }

    @Override
    public void attemptCommitted(Event.AttemptCommitted event) {
        Attempt attempt = attempt(event.attempt());
        Task task = attempt.task();
        Job job = job(event.attempt().task().job());
        Worker worker = worker(attempt.worker());
        require(task.committed().isEmpty(), task, "is committed twice");
        job.measure(task, event.result().shuffled());
        boolean needed = job.needsMapOutputs();
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.COMMITTED, attempt));
        worker.removeLive(attempt);
        job.setCounts(job.counts().ended(AttemptState.COMMITTED));
        attempt.commit(event, job.counterTable(), now.timeMillis());
        cluster.usage().charge(job, attempt, now);
        task.restrict(task.restrictions().withRunsAlone(false));
        job.counterTable().add(attempt.counters());
        move(stage(job.id(), event.attempt().task().kind()), task.index(), TaskState.COMMITTED);
        if (task.isMap()) {
            job.mapOutputChanged(task);
        }
        if (attempt.keepsRunFile() && StepResult.isOutputNeeded(job, task.kind())) {
            worker.addOutput(job.id(), attempt);
        }
        if (event.attempt().task().kind() == TaskKind.REDUCE) {
            job.fetchFailureLog().reachedAll(worker.ref());
        }
        releaseOutputs(job, needed);
    }

    private void releaseOutputs(Job job, boolean needed) {
        if (needed && !job.needsMapOutputs()) {
            job.fetchFailureLog().clear();
            cluster.workers().forEach(worker -> worker.releaseOutputs(job.id()));
        }
    }

    @Override
    public void attemptFailed(Event.AttemptFailed event) {
        Attempt attempt = attempt(event.attempt());
        Failure failure = event.failure();
        if (failure.kind() == Failure.Kind.FETCH) {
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
        end(attempt, AttemptState.FAILED, failure.kind(), failure.message());
        recordFailure(event.attempt(), attempt.worker(), failure);
    }

    @Override
    public void attemptSuspected(Event.AttemptSuspected event) {
        Attempt attempt = attempt(event.attempt());
        Failure failure = event.failure();
        attempt.task().countLoss();
        attempt.task().restrict(attempt.task().restrictions().withRunsAlone(true));
        end(attempt, AttemptState.LOST, failure.kind(), failure.message());
        recordFailure(event.attempt(), attempt.worker(), failure);
    }

    @Override
    public void recordSkipped(Event.RecordSkipped event) {
        Job job = job(event.task().job());
        Task task = job.task(event.task())
                .orElseThrow(() -> new InvariantViolation(event.task() + " skips a record, but never ran"));
        task.forgiveFailures(event.forgiven());
        task.restrict(task.restrictions().withSkipped(event.record()));
        job.countSkip();
        addHistory(
                historyOwner(job),
                new JobHistoryEvent.RecordSkipped(event.task(), event.record().where()));
    }

    @Override
    public void attemptLost(Event.AttemptLost event) {
        Attempt attempt = attempt(event.attempt());
        attempt.task().countLoss();
        end(attempt, AttemptState.LOST, null, event.reason());
        if (!event.logTail().isEmpty()) {
            Failure loss = new Failure(Failure.Kind.ENVIRONMENT, event.reason(), event.logTail());
            recordFailure(event.attempt(), attempt.worker(), loss);
        }
    }

    @Override
    public void attemptStopped(Event.AttemptStopped event) {
        Attempt attempt = attempt(event.attempt());
        if (event.cause() == StopCause.RELEASED) {
            attempt.task().countRelease();
        }
        end(attempt, AttemptState.STOPPED, null, event.reason());
    }

    private void end(Attempt attempt, AttemptState to, Failure.@Nullable Kind kind, String why) {
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), to, attempt));
        AttemptId id = attempt.id();
        Job job = job(id.task().job());
        String reason = Limits.truncate(why, Limits.REASON_LENGTH);
        attempt.end(to, reason, kind, now.timeMillis());
        cluster.usage().charge(job, attempt, now);
        worker(attempt.worker()).removeLive(attempt);
        job.setCounts(job.counts().ended(to));
        addHistory(
                historyOwner(job),
                new JobHistoryEvent.AttemptEnded(id, attempt.worker(), to, Optional.ofNullable(kind), reason));
    }

    @Override
    public void taskRequeued(Event.TaskRequeued event) {
        TaskId id = event.task();
        move(stage(id.job(), id.kind()), id.index(), event.to());
        addHistory(historyOwner(job(id.job())), new JobHistoryEvent.TaskRequeued(id, event.reason()));
    }

    @Override
    public void taskFailed(Event.TaskFailed event) {
        TaskId id = event.task();
        move(stage(id.job(), id.kind()), id.index(), TaskState.FAILED);
    }

    @Override
    public void mapOutputsLost(Event.MapOutputsLost event) {
        Job job = job(event.job());
        Stage maps = stage(event.job(), TaskKind.MAP);
        for (int map : event.maps()) {
            Task task = maps.taskForAssignment(map);
            loseOutput(job, task, event.cause());
            move(maps, map, TaskState.READY);
            job.mapOutputChanged(task);
        }
        List<Integer> listed = event.maps()
                .subList(0, Math.min(MAX_MAPS_IN_HISTORY, event.maps().size()));
        Job owner = historyOwner(job);
        Optional<JobId> step = owner == job ? Optional.empty() : Optional.of(job.id());
        addHistory(
                owner,
                new JobHistoryEvent.OutputsLost(
                        step, event.holder(), event.maps().size(), listed, event.cause()));
    }

    @Override
    public void reduceOutputsLost(Event.ReduceOutputsLost event) {
        Job job = job(event.job());
        Stage reduces = stage(event.job(), TaskKind.REDUCE);
        for (int reduce : event.reduces()) {
            Task task = reduces.taskForAssignment(reduce);
            loseOutput(job, task, event.cause());
            move(reduces, reduce, TaskState.READY);
            addHistory(historyOwner(job), new JobHistoryEvent.TaskRequeued(task.id(), RetryReason.OUTPUT_LOST));
        }
    }

    private void loseOutput(Job job, Task task, String cause) {
        Attempt attempt =
                task.committed().orElseThrow(() -> new InvariantViolation(task + " has no committed output to lose"));
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.OUTPUT_LOST, attempt));
        dropOutput(job, attempt);
        job.counterTable().subtract(attempt.counters());
        attempt.uncommit(AttemptState.OUTPUT_LOST, cause);
        task.countLoss();
    }

    private void dropOutput(Job job, Attempt output) {
        if (output.isStored()) {
            stage(job.id(), output.task().kind()).addStored(-1);
        } else {
            worker(output.worker()).removeOutput(job.id(), output);
        }
    }

    @Override
    public void outputStored(Event.OutputStored event) {
        Attempt output = attempt(event.output());
        Job job = job(event.output().task().job());
        require(output.keepsRunFile() && !output.isStored(), output, "has no output to store");
        output.markStored();
        worker(output.worker()).removeOutput(job.id(), output);
        stage(job.id(), output.task().kind()).addStored(1);
        JobSteps steps = cluster.firstStep(job).steps();
        int current = steps.taken().map(StepsTaken::last).orElse(1);
        steps.updateCheckpoints(checkpoints -> checkpoints.storedIn(current));
    }

    @Override
    public void uploadFailed(Event.UploadFailed event) {
        Attempt output = attempt(event.output());
        if (output.uploadFailures() == 0) {
            addHistory(
                    historyOwner(job(event.output().task().job())),
                    new JobHistoryEvent.UploadFailed(event.output(), output.worker(), event.cause()));
        }
        output.setUploadFailures(event.failures());
    }

    @Override
    public void resultAwaited(Event.ResultAwaited event) {
        require(StoredOutputs.isWaiting(job(event.step())), event.step(), "waits for its result too early");
    }

    @Override
    public void stepBegan(Event.StepBegan event) {
        Step stepInfo = event.step();
        Job first = job(stepInfo.first());
        Job step = Job.of(stepInfo, first, now.timeMillis());
        step.addStage(TaskKind.PLAN, 1, TaskState.READY);
        cluster.begin(first, step);
        List<JobId> reads = stepInfo.reads();
        Optional<StepLabel> done = reads.isEmpty()
                ? Optional.empty()
                : cluster.job(reads.get(reads.size() - 1)).flatMap(Job::plan).flatMap(PlanSummary::label);
        addHistory(first, new JobHistoryEvent.StepBegan(step.id(), done));
        addHistory(step, new JobHistoryEvent.JobStateChanged(JobState.SUBMITTED, ""));
    }

    /** Adds a step to its job's totals if the step has just finished. */
    private void addToJobTotals(Job step) {
        Job first = cluster.firstStep(step);
        boolean isLater = step.steps().isLaterStep();
        boolean isDone = step.state() == JobState.STEPPING || (step.state() == JobState.SUCCEEDED && isLater);
        if (isDone) {
            first.steps().done(step);
        }
        if (isLater && (isDone || step.isEnded())) {
            first.steps().ended(step);
        }
    }

    @Override
    public void stepsUndone(Event.StepsUndone event) {
        Job first = job(event.job());
        addHistory(
                first,
                new JobHistoryEvent.StepsUndone(Limits.truncate(event.cause(), Limits.REASON_LENGTH), rollback(first)));
        first.steps().undo();
        first.steps().updateCheckpoints(checkpoints -> checkpoints.rolledBack(now.timeMillis()));
    }

    private Optional<JobHistoryEvent.Rollback> rollback(Job first) {
        JobSteps steps = first.steps();
        Checkpoints checkpoints = steps.checkpoints();
        if (checkpoints.written() == 0) {
            return Optional.empty();
        }
        StepsTaken taken = steps.taken().orElseThrow();
        int finished = taken.counted() - 1;
        int kept = checkpoints.latest().map(Checkpoint::steps).orElse(0);
        int iteration = checkpoints.latest().map(Checkpoint::iteration).orElse(0);
        return Optional.of(new JobHistoryEvent.Rollback(kept, iteration, finished - kept));
    }

    @Override
    public void checkpointWritten(Event.CheckpointWritten event) {
        Job first = job(event.job());
        Checkpoint written = event.checkpoint();
        Job last = cluster.lastStep(first).orElse(first);
        long began = StepResult.parts(last).stream()
                .mapToLong(Attempt::endedMillis)
                .max()
                .orElse(now.timeMillis());
        long took = now.timeMillis() - began;
        first.steps().updateCheckpoints(checkpoints -> checkpoints.with(written).since(now.timeMillis()));
        addHistory(first, new JobHistoryEvent.CheckpointWritten(written.steps(), written.iteration(), took));
    }

    @Override
    public void checkpointAbandoned(Event.CheckpointAbandoned event) {
        Job first = job(event.job());
        first.steps().updateCheckpoints(checkpoints -> checkpoints.since(now.timeMillis()));
        addHistory(
                first, new JobHistoryEvent.CheckpointAbandoned(Limits.truncate(event.reason(), Limits.REASON_LENGTH)));
    }

    @Override
    public void checkpointLost(Event.CheckpointLost event) {
        job(event.job()).steps().updateCheckpoints(Checkpoints::withoutLatest);
    }

    @Override
    public void resultReleased(Event.ResultReleased event) {
        cluster.release(job(event.step()));
    }

    @Override
    public void holderUnreachable(Event.HolderUnreachable event) {
        job(event.job()).fetchFailureLog().add(new FetchFailure(event.reader(), event.holder()));
    }

    @Override
    public void reduceVoided(Event.ReduceVoided event) {
        Attempt attempt = attempt(event.attempt());
        Job job = job(event.attempt().task().job());
        listener.onTransition(Transitions.ATTEMPT.edge(attempt.state(), AttemptState.VOIDED, attempt));
        if (attempt.keepsRunFile()) {
            dropOutput(job, attempt);
        }
        job.counterTable().subtract(attempt.counters());
        attempt.uncommit(AttemptState.VOIDED, "it read a map output that is lost and that may come out different");
    }

    @Override
    public void workerRegistered(Event.WorkerRegistered event) {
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
        move(worker, WorkerState.ACTIVE, "");
    }

    @Override
    public void workerResumed(Event.WorkerResumed event) {
        Worker worker = worker(event.worker());
        require(worker.isTrusted() || worker.isDrained(), worker, "is resumed in an invalid epoch");
        move(worker, WorkerState.ACTIVE, "");
    }

    @Override
    public void eventRecorded(Event.EventRecorded event) {
        cluster.journal().add(now.timeMillis(), event.event());
    }

    @Override
    public void revoked(Event.Revoked event) {
        cluster.revoke(event.subject(), event.issuedBeforeMillis());
    }

    @Override
    public void workerProfileChanged(Event.WorkerProfileChanged event) {
        worker(event.worker()).changeProfile(event.profile());
    }

    @Override
    public void workerDraining(Event.WorkerDraining event) {
        move(worker(event.worker()), WorkerState.DRAINING, "");
    }

    @Override
    public void workerFenced(Event.WorkerFenced event) {
        cluster.liveJobs().forEach(job -> job.fetchFailureLog().forget(event.worker()));
        move(worker(event.worker()), WorkerState.FENCED, event.reason());
    }

    @Override
    public void workerRetired(Event.WorkerRetired event) {
        Worker worker = worker(event.worker());
        move(worker, WorkerState.GONE, worker.reason());
    }

    @Override
    public void workerForgotten(Event.WorkerForgotten event) {
        Worker worker = worker(event.worker());
        require(!worker.isTrusted(), worker, "is forgotten while its epoch is valid");
        cluster.forget(worker);
    }

    private void move(Worker worker, WorkerState to, String reason) {
        listener.onTransition(Transitions.WORKER.edge(worker.state(), to, worker));
        worker.transitionTo(to, Limits.truncate(reason, Limits.REASON_LENGTH), now);
    }

    private void moveAll(Stage stage, TaskState from, TaskState to) {
        for (int i = 0; stage.count(from) > 0 && i < stage.size(); i++) {
            if (stage.state(i) == from) {
                move(stage, i, to);
            }
        }
    }

    private void move(Stage stage, int index, TaskState to) {
        TaskState from = stage.state(index);
        listener.onTransition(Transitions.TASK.edge(from, to, stage.kind()));
        stage.set(index, to);
    }

    /**
     * Returns the job that stores the history of {@code step}. This is the first step, because later steps are removed
     * early.
     */
    private Job historyOwner(Job step) {
        return cluster.firstStep(step);
    }

    private void recordFailure(AttemptId attempt, WorkerRef worker, Failure failure) {
        Job job = job(attempt.task().job());
        recordFailure(job, attempt, worker, failure);
        if (historyOwner(job) != job) {
            recordFailure(historyOwner(job), attempt, worker, failure);
        }
    }

    /** Drops the log tail if the state is full, because a failure cannot be refused. */
    private void recordFailure(Job job, AttemptId attempt, WorkerRef worker, Failure failure) {
        boolean isFull = cluster.stateBytes() + StateBytes.of(failure) > Limits.STATE_BYTES;
        Failure kept = isFull ? new Failure(failure.kind(), failure.message(), "", failure.record()) : failure;
        job.remember(new FailedAttempt(attempt, worker, kept));
    }

    private void addHistory(Job job, JobHistoryEvent event) {
        job.remember(now, event);
    }

    private Job job(JobId id) {
        Job job = cluster.jobOrNull(id);
        if (job == null) {
            throw new InvariantViolation("an event refers to job " + id.value() + ", which does not exist");
        }
        return job;
    }

    private Stage stage(JobId job, TaskKind kind) {
        Stage stage = job(job).stageOrNull(kind);
        if (stage == null) {
            throw new InvariantViolation(
                    "an event refers to stage " + kind + " of " + job.value() + ", which does not exist");
        }
        return stage;
    }

    private Attempt attempt(AttemptId id) {
        return job(id.task().job())
                .attempt(id)
                .orElseThrow(() -> new InvariantViolation("an event refers to " + id + ", which does not exist"));
    }

    private Worker worker(WorkerRef ref) {
        Worker worker = worker(ref.worker());
        require(worker.ref().epoch() == ref.epoch(), worker, "does not match the epoch in the event:", ref);
        return worker;
    }

    private Worker worker(WorkerId id) {
        Worker worker = cluster.workerOrNull(id);
        if (worker == null) {
            throw new InvariantViolation("an event refers to worker " + id + ", which does not exist");
        }
        return worker;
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
