package dev.jangada.core.state;

import dev.jangada.core.InvariantViolation;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.Transitions;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.progress.JobCounts;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants that hold between any two commands. It takes time proportional to the size of the state and
 * almost no memory. Tests, the simulator and a master after a failover call it.
 */
public final class Invariants {
    private final ClusterState state;
    private final List<String> violations = new ArrayList<>();

    private Invariants(ClusterState state) {
        this.state = state;
    }

    /** Throws an {@link InvariantViolation} that lists all violations, if there are any. */
    public static void check(ClusterState state) {
        List<String> violations = violations(state);
        if (!violations.isEmpty()) {
            throw new InvariantViolation(String.join("; ", violations));
        }
    }

    /** Returns a message for each violated invariant. */
    public static List<String> violations(ClusterState state) {
        Invariants invariants = new Invariants(state);
        int live = 0;
        for (Job job : state.jobs()) {
            invariants.checkJob(job);
            live += job.isEnded() ? 0 : 1;
        }
        invariants.require(
                live == state.liveJobs().size(),
                "the index of live jobs is wrong",
                state.liveJobs().size());
        for (Worker worker : state.workers()) {
            invariants.checkWorker(worker);
        }
        invariants.require(
                state.terms().size() <= Limits.TERMS,
                "too many terms",
                state.terms().size());
        invariants.require(state.workers().size() <= Limits.WORKERS, "the limit is exceeded", "workers");
        invariants.require(state.journal().isConsistent(), "it is out of order or exceeds a limit", "the journal");
        invariants.require(state.dates().changes().size() <= DateOffsets.MAX_CHANGES, "too many changes", "dates");
        invariants.require(state.usage().isConsistent(), "it exceeds a limit", "slot time");
        invariants.require(
                state.revokedSubjects() <= Limits.REVOKED_SUBJECTS, "the limit is exceeded", "revoked subjects");
        return invariants.violations;
    }

    private void require(boolean condition, String message, Object about) {
        if (!condition) {
            violations.add(about + ": " + message);
        }
    }

    private void require(boolean condition, String message, Stage stage, int index) {
        if (!condition) {
            violations.add(stage.id(index) + ": " + message);
        }
    }

    private void checkJob(Job job) {
        if (job.isSummarized()) {
            require(job.isEnded() && job.counts().live() == 0, "it is summarized but has not ended", job);
            checkOutcome(job);
            return;
        }
        int started = 0;
        int live = 0;
        for (Step step : job.steps()) {
            checkStep(step);
            started += step.counts().started();
            live += step.counts().live();
        }
        for (Stage stage : job.stages()) {
            if (stage.kind().belongsToJob()) {
                JobCounts own = checkStage(job.firstStep(), stage);
                started += own.started();
                live += own.live();
            }
        }
        boolean hasAllSteps = job.steps().size() == job.taken().last();
        require(
                hasAllSteps
                        ? started == job.counts().started()
                        : started <= job.counts().started(),
                "its count of attempts is wrong",
                job);
        require(live == job.counts().live(), "its count of live attempts is wrong", job);
        require(!job.isEnded() || live == 0, "it has ended but has live attempts", job);
        checkOwnStages(job);
        checkOutcome(job);
        checkSuspension(job);
        new StepInvariants(this::require).check(job);
        job.undone().ifPresent(undone -> checkUndone(job, undone));
    }

    /** A job keeps the steps that it rolled back only for as long as it could continue with them. */
    private void checkUndone(Job job, UndoneSteps undone) {
        require(
                job.state().isWorking()
                        && !job.isSuspended()
                        && job.position() <= undone.taken().counted(),
                "it keeps undone steps to which it cannot return",
                job);
        require(undone.current().counts().live() == 0, "a step that it has rolled back has live attempts", job);
        for (Attempt output : undone.unstoredOutputs()) {
            require(state.holder(output.worker()).isPresent(), "it is kept for a roll forward, but is lost", output);
        }
    }

    private void checkStep(Step step) {
        JobCounts sum = JobCounts.NONE;
        for (Stage stage : step.stages()) {
            sum = sum.plus(checkStage(step, stage));
            require(step.state().isWorking() || isOver(stage), "it has ended but has unfinished tasks", step);
            require(
                    step.state() != StepState.FINISHED || stage.isCommitted(),
                    "it is finished with uncommitted tasks",
                    step);
        }
        require(sum.started() == step.counts().started(), "its count of attempts is wrong", step);
        require(sum.live() == step.counts().live(), "its count of live attempts is wrong", step);
        checkStages(step);
        checkNoMixedOutputs(step);
        checkCounters(step);
    }

    /** Returns the numbers of started and live attempts. */
    private JobCounts checkStage(Step step, Stage stage) {
        checkCounts(stage);
        int started = 0;
        int live = 0;
        for (int i = 0; i < stage.size(); i++) {
            Task task = stage.taskOrNull(i);
            int liveHere = task == null ? 0 : checkAttempts(step, task);
            live += liveHere;
            started += task == null ? 0 : task.started();
            checkTask(stage, i, task, liveHere);
        }
        return new JobCounts(started, 0, 0, live);
    }

    private static boolean isOver(Stage stage) {
        return stage.count(TaskState.BLOCKED) + stage.count(TaskState.READY) + stage.count(TaskState.RUNNING) == 0;
    }

    /** A suspended job runs nothing but the check of its pending request. */
    private void checkSuspension(Job job) {
        boolean isSuspended = job.isSuspended();
        int checks = 0;
        for (Stage stage : job.stages()) {
            if (stage.kind() == TaskKind.CHECK) {
                checks = stage.count(TaskState.READY) + stage.count(TaskState.RUNNING);
            } else {
                require(!isSuspended || stage.count(TaskState.RUNNING) == 0, "it is suspended but runs a task", job);
            }
        }
        require(
                checks == (job.resume().pending().isPresent() ? 1 : 0),
                "its checks do not match its request to resume",
                job);
        require(!isSuspended || job.state().canBeStopped(), "it is suspended without work to resume", job);
        require(
                !job.state().isWorking()
                        || job.state() == JobState.SUBMITTED
                        || state.predecessor(job).isEmpty(),
                "it has started while another job owns its output",
                job);
    }

    private void checkCounts(Stage stage) {
        int sum = 0;
        int stored = 0;
        int ready = 0;
        for (int i = stage.nextReady(0); i >= 0; i = stage.nextReady(i + 1)) {
            ready++;
            require(stage.state(i) == TaskState.READY, "it is in the index of ready tasks but is not ready", stage, i);
        }
        require(ready == stage.count(TaskState.READY), "the count of ready tasks is wrong", stage.kind());
        for (TaskState each : Transitions.TASK.initial()) {
            require(stage.count(each) >= 0, "a count is negative", stage.kind());
        }
        for (int i = 0; i < stage.size(); i++) {
            sum += stage.state(i) == TaskState.COMMITTED ? 1 : 0;
            Task task = stage.taskOrNull(i);
            for (int j = 0; task != null && j < task.attempts().size(); j++) {
                stored += task.attempts().get(j).isStored() ? 1 : 0;
            }
        }
        require(stage.totals().matches(stage), "the sums over the attempts are wrong", stage.kind());
        require(stage.isIndexed(), "the index of the tasks is wrong", stage.kind());
        require(stored == stage.stored(), "the count of stored outputs is wrong", stage.kind());
        require(sum == stage.count(TaskState.COMMITTED), "the count of committed tasks is wrong", stage.kind());
    }

    private void checkTask(Stage stage, int index, @Nullable Task task, int live) {
        TaskState taskState = stage.state(index);
        int committed = 0;
        for (int i = 0; task != null && i < task.attempts().size(); i++) {
            committed += task.attempts().get(i).state() == AttemptState.COMMITTED ? 1 : 0;
        }
        require(committed <= 1, "it has more than one committed attempt", stage, index);
        require(
                (taskState == TaskState.COMMITTED) == (committed == 1),
                "its state does not match its committed attempts",
                stage,
                index);
        require(
                (taskState == TaskState.RUNNING) == (live > 0),
                "its state does not match its live attempts",
                stage,
                index);
        require(live <= 2, "it has more than two live attempts", stage, index);
        if (task != null && live == 2) {
            List<Attempt> both = task.liveAttempts();
            Attempt first = both.get(0);
            Attempt second = both.get(1);
            require(second.isSpeculative(), "its second live attempt is not speculative", stage, index);
            boolean apart = !first.worker().worker().equals(second.worker().worker());
            require(apart, "it runs twice on one worker", stage, index);
            require(
                    !first.holdsCommitRight() && !second.holdsCommitRight(),
                    "it has a live attempt beside the one that holds the right to commit",
                    stage,
                    index);
            require(
                    stage.kind() == TaskKind.MAP || stage.kind() == TaskKind.REDUCE,
                    "this kind of task cannot be speculated",
                    stage,
                    index);
        }
    }

    private int checkAttempts(Step step, Task task) {
        int live = 0;
        List<Attempt> attempts = task.attempts();
        require(attempts.size() <= Limits.ATTEMPTS_REMEMBERED, "it retains too many attempts", task);
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            require(
                    i == 0 || attempts.get(i - 1).number() < attempt.number(),
                    "attempt numbers do not increase",
                    attempt);
            require(
                    attempt.slotSinceMillis() == 0 || attempt.slotSinceMillis() >= attempt.assignedMillis(),
                    "it ran before it was assigned",
                    attempt);
            require(!attempt.isStored() || attempt.keepsRunFile(), "it is stored but has no output", attempt);
            require(
                    !attempt.holdsCommitRight() || attempt.isLive(),
                    "it has ended but holds the right to commit",
                    attempt);
            require(
                    !attempt.isRecoverable()
                            || (attempt.state() == AttemptState.OUTPUT_LOST
                                    && task.committed().isEmpty()),
                    "its output may be restored beside a committed one",
                    attempt);
            if (attempt.isLive()) {
                live++;
                Worker worker = state.workerOrNull(attempt.worker().worker());
                require(worker != null && worker.isTrusted(), "it is live on a fenced or unknown worker", attempt);
                require(worker != null && worker.ref().equals(attempt.worker()), "its epoch is stale", attempt);
                require(
                        worker != null && worker.live().contains(attempt),
                        "it is missing from its worker's index",
                        attempt);
            } else if (attempt.keepsRunFile() && StepResult.isOutputNeeded(step, task.kind())) {
                require(
                        attempt.isStored() || state.holder(attempt.worker()).isPresent(),
                        "its needed output is on a fenced worker",
                        attempt);
            }
        }
        require(
                !attempts.isEmpty()
                        && task.started() > attempts.get(attempts.size() - 1).number(),
                "its attempt count is wrong",
                task);
        return live;
    }

    private void checkStages(Step step) {
        Stage maps = step.stageOrNull(TaskKind.MAP);
        Stage reduces = step.stageOrNull(TaskKind.REDUCE);
        if (step.state() == StepState.RUNNING && maps != null && reduces != null) {
            boolean done = maps.isCommitted();
            require(
                    !done || reduces.count(TaskState.BLOCKED) == 0,
                    "reduces are blocked although every map is committed",
                    step);
            require(
                    done || reduces.count(TaskState.READY) == 0,
                    "reduces are ready although a map is not committed",
                    step);
            require(
                    !done
                            || !reduces.isCommitted()
                            || !StoredOutputs.awaited(step).isEmpty(),
                    "it is running although all tasks are committed",
                    step);
        }
        require((maps != null) == step.plan().isPresent(), "its tasks do not match its plan", step);
        require(
                !step.state().isWorking() || step.plan().isPresent() == (step.state() == StepState.RUNNING),
                "its state does not match its plan",
                step);
    }

    private void checkOwnStages(Job job) {
        Stage publish = job.stage(TaskKind.PUBLISH).orElse(null);
        Stage abort = job.stage(TaskKind.ABORT).orElse(null);
        require(
                abort == null || job.failureCause().isPresent() || wasFoundPublished(job),
                "it has an ABORT task but no failure cause",
                job);
        require(
                publish == null || publish.size() == 0 || publish.state(0) != TaskState.READY || publishing(job),
                "its PUBLISH task is ready too early or too late",
                job);
        if (job.state().isStopping()) {
            require(
                    abort != null && !abort.state(0).isEnded() && !abort.isCommitted(),
                    "it is stopping without an unfinished ABORT task",
                    job);
        }
        if (job.failureCause().isPresent()) {
            for (Stage stage : job.stages()) {
                require(
                        isOver(stage) || (stage.kind() == TaskKind.ABORT && !job.isEnded()),
                        "the job is stopped but has unfinished tasks",
                        stage.kind());
            }
        }
    }

    /** With nondeterministic maps, all reduces must have read the current version of the map outputs. */
    private void checkNoMixedOutputs(Step step) {
        Stage reduces = step.stageOrNull(TaskKind.REDUCE);
        if (step.isDeterministic()
                || reduces == null
                || (step.state() != StepState.RUNNING && step.state() != StepState.FINISHED)) {
            return;
        }
        boolean mapped = step.isCommitted(TaskKind.MAP);
        require(
                mapped || reduces.count(TaskState.RUNNING) == 0,
                "a reduce is running although a nondeterministic map output is lost",
                step);
        for (int i = 0; i < reduces.size(); i++) {
            Task task = reduces.taskOrNull(i);
            if (task != null && reduces.state(i) == TaskState.COMMITTED) {
                long read = task.committed().map(Attempt::consumedVersion).orElse(-1L);
                require(
                        mapped && read == step.mapOutputsVersion(),
                        "it read nondeterministic map outputs that are lost",
                        reduces,
                        i);
            }
        }
    }

    private static boolean publishing(Job job) {
        return job.state() == JobState.PUBLISHING;
    }

    private static boolean wasFoundPublished(Job job) {
        return job.state() == JobState.SUCCEEDED && isCleanedUp(job) && PublicationStatus.wasAttempted(job);
    }

    private static boolean isCleanedUp(Job job) {
        return job.stage(TaskKind.ABORT).filter(Stage::isCommitted).isPresent();
    }

    private void checkOutcome(Job job) {
        if (job.state() == JobState.SUCCEEDED || job.state() == JobState.PUBLISHING) {
            for (Stage stage : job.stages()) {
                boolean mayBeOpen = stage.kind() == TaskKind.PUBLISH && (publishing(job) || wasFoundPublished(job));
                boolean committed = stage.isCommitted() || mayBeOpen || stage.kind() == TaskKind.CHECK;
                require(committed, "the job is publishing or has succeeded with uncommitted tasks", stage.kind());
            }
            require(job.currentStep().state() == StepState.FINISHED, "its last step is not finished", job);
        }
        boolean stopped = job.state().isStopping() || (job.isEnded() && job.state() != JobState.SUCCEEDED);
        require(stopped == job.failureCause().isPresent(), "its state does not match its failure cause", job);
        if (job.state() == JobState.CANCELLED) {
            require(
                    !PublicationStatus.wasAttempted(job) || isCleanedUp(job),
                    "it is cancelled although its output may be published",
                    job);
        }
        if (PublicationStatus.isUnknown(job)) {
            require(
                    job.state() == JobState.FAILED && PublicationStatus.wasAttempted(job),
                    "its outcome is marked unknown without a failed publication",
                    job);
        }
        require(
                job.isEnded() == job.endedMillis() > 0 || job.submittedMillis() <= 0,
                "its state does not match its end time",
                job);
    }

    private void checkCounters(Step step) {
        CounterTable table = step.counterTable();
        if (table.size() == 0) {
            return;
        }
        long[] sums = new long[table.size()];
        for (Stage stage : step.stages()) {
            for (int i = 0; i < stage.size(); i++) {
                Task task = stage.taskOrNull(i);
                if (task != null && stage.state(i) == TaskState.COMMITTED) {
                    task.committed().ifPresent(attempt -> add(sums, attempt.counters()));
                }
            }
        }
        for (int i = 0; i < sums.length; i++) {
            require(sums[i] == table.total(i), "the sum of a counter is wrong", step);
        }
    }

    private static void add(long[] sums, long[] values) {
        for (int i = 0; i < values.length; i++) {
            sums[i] += values[i];
        }
    }

    private void checkWorker(Worker worker) {
        require(!worker.isDrained() || worker.state() == WorkerState.GONE, "it is drained but not retired", worker);
        require(worker.isTrusted() || worker.live().isEmpty(), "it has a live attempt in an invalid epoch", worker);
        require(
                worker.state().keepsOutputs() || worker.neededOutputs() == 0,
                "it has needed outputs in an invalid epoch",
                worker);
        require(
                worker.isSuspected() == state.suspected().contains(worker),
                "the index of suspected workers is wrong",
                worker);
        for (Attempt attempt : worker.live()) {
            require(
                    attempt.isLive() && attempt.worker().equals(worker.ref()),
                    "its index of attempts is wrong",
                    worker);
        }
        for (Job job : state.jobs()) {
            for (Step step : job.steps()) {
                for (TaskKind kind : List.of(TaskKind.MAP, TaskKind.REDUCE)) {
                    HeldOutputs held = worker.outputs(step.id(), kind);
                    require(held.size() == outputsOn(worker, step, kind), "its count of outputs is wrong", worker);
                    require(held.isConsistent(), "the sums over its outputs are wrong", worker);
                }
            }
        }
    }

    private static int outputsOn(Worker worker, Step step, TaskKind kind) {
        Stage stage = StepResult.isOutputNeeded(step, kind) ? step.stageOrNull(kind) : null;
        int count = 0;
        for (int i = 0; stage != null && i < stage.size(); i++) {
            Task task = stage.taskOrNull(i);
            for (int j = 0; task != null && j < task.attempts().size(); j++) {
                Attempt attempt = task.attempts().get(j);
                count += attempt.keepsRunFile()
                                && !attempt.isStored()
                                && attempt.worker().equals(worker.ref())
                        ? 1
                        : 0;
            }
        }
        return count;
    }
}
