package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.ExecutorExitReason;
import dev.jangada.protocol.v1.ExecutorSetup;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobClosed;
import dev.jangada.protocol.v1.JobClosing;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.attempt.TaskHistory;
import dev.jangada.worker.executor.Executor;
import dev.jangada.worker.executor.child.EventFrames;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.shuffle.MapOutputTable;
import dev.jangada.worker.task.report.AttemptLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a job's executor JVM. The first attempt takes a child from the pool or starts one, and so does the first
 * attempt after the child has exited. This object's monitor guards its state. The listener is called without holding
 * it.
 */
final class JobExecutor implements ChildProcess.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(JobExecutor.class);

    private final ChildExecutor.Resources resources;
    private final AttemptListener listener;
    /** The known steps of the job, by id. Most jobs have one step, whose id is the job's. */
    private final Map<String, StepState> steps = new LinkedHashMap<>();
    /** The steps that the child has been told to close, with the futures that wait for its confirmation. */
    private final Map<String, CompletableFuture<Void>> forgotten = new HashMap<>();

    private final Map<AttemptRef, Assignment> running = new LinkedHashMap<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final JobLauncher launcher;

    /**
     * The thread dumps that the child has been asked for, by the id of the query. The caller's timeout removes them.
     */
    private final Map<Long, CompletableFuture<InspectionAnswer>> dumps = new ConcurrentHashMap<>();
    /** The most recently described step. It has the current request of the job. */
    private JobDescription description;

    private @Nullable ChildProcess child;
    private @Nullable ExecutorExitReason exitReport;
    private @Nullable AttemptRef killedFor;
    /** The version of the job when the child was launched. A child cannot load the jars of a later version. */
    private int childVersion;

    private boolean launching;
    /** Whether the child was launched for a built-in job, and is not confined. */
    private boolean isChildShareable;

    /** Whether grants have restricted the job at any time. It then stays confined, as its child may be. */
    private boolean wasRestricted;

    private boolean closing;
    /** The number of former children that have not yet exited or returned to the pool. */
    private int retiring;
    /** Counts the changes between idle and busy, so that a stale idle timer is ignored. */
    private long idleTurn;

    /** The attempts in {@link #running} that the child has started. */
    private final Set<AttemptRef> begun = new HashSet<>();
    /** The tasks that the current child has run. It stays empty for built-in jobs, which have no static state. */
    private final TaskHistory seen = new TaskHistory();
    /** The worker-wide sequence number of the current or last child. */
    private int number;

    /**
     * The worker's copy of one step's state, from which a new child JVM is brought up to date.
     *
     * @param description the latest description of the step
     * @param outputs the locations of its map outputs
     */
    private record StepState(JobDescription description, MapOutputTable outputs) {

        /** Creates the state of a step that has no map outputs yet. */
        StepState(JobDescription description) {
            this(description, new MapOutputTable(description.getJob()));
        }

        /** Sends the description and all map outputs to a child. */
        void sendTo(ChildProcess child) {
            child.send(ExecutorCommand.newBuilder().setDescribe(description).build());
            if (!outputs.isEmpty()) {
                child.send(ExecutorCommand.newBuilder()
                        .setMapOutputs(outputs.snapshot())
                        .build());
            }
        }
    }

    JobExecutor(JobDescription description, ChildExecutor.Resources resources, AttemptListener listener) {
        this(description, resources, listener, new JobLauncher(JobRuntime.owner(description), resources.context()));
    }

    private JobExecutor(
            JobDescription description,
            ChildExecutor.Resources resources,
            AttemptListener listener,
            JobLauncher launcher) {
        this.launcher = launcher;
        this.description = description;
        this.wasRestricted = description.hasRights();
        this.resources = resources;
        this.listener = listener;
        steps.put(description.getJob(), new StepState(description));
    }

    /** Returns a new executor for the same job, for an attempt that runs in its own child. */
    synchronized JobExecutor forOne(
            AttemptRef attempt, ChildExecutor.Resources ownResources, AttemptListener ownListener) {
        launcher.keepFor(this);
        StepState step = stepOf(attempt);
        JobExecutor one = new JobExecutor(step.description(), ownResources, ownListener, launcher);
        one.wasRestricted |= wasRestricted;
        one.mapOutputs(step.outputs().snapshot());
        return one;
    }

    private StepState stepOf(AttemptRef attempt) {
        return steps.getOrDefault(attempt.getJob(), new StepState(description));
    }

    synchronized void describe(JobDescription newer) {
        description = newer;
        wasRestricted |= newer.hasRights();
        steps.merge(newer.getJob(), new StepState(newer), (known, next) -> new StepState(newer, known.outputs()));
        send(ExecutorCommand.newBuilder().setDescribe(newer).build());
    }

    synchronized void mapOutputs(MapOutputs changes) {
        StepState step = steps.get(changes.getJob());
        if (step != null) {
            step.outputs().apply(changes);
            send(ExecutorCommand.newBuilder().setMapOutputs(changes).build());
        }
    }

    /** Returns whether the job is still on its first step. The check of a resumed job hides its later steps. */
    synchronized boolean isOneStep() {
        return !description.hasStep() && description.getVersion() == 0;
    }

    /** Returns whether no step is open, as happens between two steps. */
    synchronized boolean isWithoutSteps() {
        return steps.isEmpty();
    }

    /**
     * Closes one step and keeps the child for other steps. The future completes when no attempt of the step is running.
     */
    synchronized CompletableFuture<Void> forget(String step) {
        steps.remove(step);
        seen.forget(step);
        if (child == null) {
            return CompletableFuture.completedFuture(null);
        }
        send(ExecutorCommand.newBuilder()
                .setClose(JobClosing.newBuilder().setJob(step))
                .build());
        return forgotten.computeIfAbsent(step, id -> new CompletableFuture<>());
    }

    synchronized void start(Assignment assignment) {
        if (closing || running.putIfAbsent(assignment.getAttempt(), assignment) != null) {
            return;
        }
        idleTurn++;
        resources.idle().remove(this);
        if (!isBuiltIn() && !assignment.getUpload()) {
            seen.add(assignment.getAttempt(), stepOf(assignment.getAttempt()).description());
        }
        if (child != null) {
            child.send(ExecutorCommand.newBuilder().setStart(assignment).build());
        } else if (!launching) {
            launching = true;
            childVersion = description.getVersion();
            resources.threads().execute(this::launch);
        }
    }

    /** Returns whether the child may serve another job. A resume can give a built-in job user code. */
    private synchronized boolean mayReuseChild() {
        return isChildShareable && JobLoader.isBuiltIn(description.getRequest());
    }

    synchronized boolean isRuntimeJob() {
        return JobLoader.isRuntimeJob(description.getRequest());
    }

    synchronized boolean hasOutput() {
        return description.getRequest().hasOutput();
    }

    synchronized boolean isConfined() {
        return JobScope.confines(resources.commandBuilder().sandbox(), description.getRequest(), wasRestricted);
    }

    /** Returns whether the worker must prepare the job's output before an attempt can start in a child. */
    synchronized boolean needsPreparation(AttemptRef attempt) {
        return isConfined()
                && attempt.getStage() == TaskStage.PLAN
                && !stepOf(attempt).description().hasStep();
    }

    private boolean isBuiltIn() {
        return JobLoader.isBuiltIn(description.getRequest());
    }

    /**
     * Returns whether an attempt would get static state that has not seen its records. Stops an idle child that has
     * seen them, so that a new child is started.
     */
    synchronized boolean isNewTo(AttemptRef attempt) {
        JobDescription step = stepOf(attempt).description();
        if ((isBuiltIn() || childVersion >= step.getVersion()) && !seen.hasSeen(attempt, step)) {
            return true;
        }
        retireIfIdle();
        return child == null && !launching;
    }

    private void send(ExecutorCommand command) {
        if (child != null) {
            child.send(command);
        }
    }

    /** Runs in its own thread, because fetching artifacts and starting a process can be slow. */
    private void launch() {
        try {
            JobDescription described;
            boolean isConfined;
            synchronized (this) {
                described = description;
                isConfined = isConfined();
                // The mounts of a confined child fit no other job.
                isChildShareable = !isConfined && JobLoader.isBuiltIn(described.getRequest());
                number = resources.children().incrementAndGet();
            }
            JobLauncher.Launched launched = launcher.launch(this, resources, described, isConfined, executorLog());
            attach(launched.child(), launched.setup());
            noticeIdle();
        } catch (IOException | IllegalArgumentException e) {
            launchFailed(e);
        }
    }

    private synchronized Path executorLog() {
        return resources.context().logs().executor(description.getJob(), number);
    }

    private synchronized void attach(ChildProcess started, ExecutorSetup setup) {
        launching = false;
        child = started;
        killedFor = null;
        exitReport = null;
        started.begin(this); // Before sending work, so that its events come here.
        started.send(ExecutorCommand.newBuilder().setSetup(setup).build());
        for (StepState step : steps.values()) {
            step.sendTo(started);
        }
        running.values()
                .forEach(assignment -> started.send(
                        ExecutorCommand.newBuilder().setStart(assignment).build()));
        if (closing) {
            started.end();
        }
    }

    private void launchFailed(Exception e) {
        FailureKind kind = e instanceof StorageException storage && !storage.retryable()
                ? FailureKind.PERMANENT
                : FailureKind.ENVIRONMENT;
        List<AttemptRef> victims;
        synchronized (this) {
            launching = false;
            victims = new ArrayList<>(running.keySet());
            running.clear();
            seen.clear();
        }
        for (AttemptRef victim : victims) {
            String message = "the executor for the job could not be started: " + e.getMessage();
            listener.finished(Outcomes.failed(victim, kind, message, ""));
        }
        completeIfClosed();
    }

    void stop(AttemptRef attempt) {
        boolean isUnsent;
        synchronized (this) {
            isUnsent = child == null && running.remove(attempt) != null;
            if (!isUnsent && running.containsKey(attempt)) {
                ChildProcess current = child;
                send(ExecutorCommand.newBuilder().setStop(attempt).build());
                after(Executor.STOP_GRACE_MILLIS, () -> killFor(current, attempt));
            }
        }
        if (isUnsent) {
            listener.finished(Outcomes.released(attempt, "stopped before it began"));
        }
    }

    synchronized void grantCommit(AttemptRef attempt) {
        if (running.containsKey(attempt)) {
            send(ExecutorCommand.newBuilder().setGrantCommit(attempt).build());
        }
    }

    /** Asks the child for a thread dump. Returns empty if the child is not running that attempt. */
    synchronized Optional<CompletableFuture<InspectionAnswer>> dumpThreads(Inspection query) {
        if (child == null || !running.containsKey(query.getThreads())) {
            return Optional.empty();
        }
        CompletableFuture<InspectionAnswer> answer = new CompletableFuture<>();
        dumps.put(query.getId(), answer);
        Future<?> unused = answer.whenComplete((dump, late) -> dumps.remove(query.getId(), answer));
        child.send(ExecutorCommand.newBuilder().setInspect(query).build());
        return Optional.of(answer);
    }

    /** Kills the JVM, because a thread cannot be killed. The child's other attempts are released. */
    private synchronized void killFor(@Nullable ChildProcess asked, AttemptRef attempt) {
        if (asked != null && asked.equals(child) && running.containsKey(attempt)) {
            killedFor = attempt;
            asked.kill();
        }
    }

    CompletableFuture<Void> close() {
        List<AttemptRef> unsent = new ArrayList<>();
        synchronized (this) {
            closing = true;
            resources.idle().remove(this);
            if (child != null && running.isEmpty() && killedFor == null && mayReuseChild()) {
                ChildProcess asked = child;
                asked.send(ExecutorCommand.newBuilder()
                        .setClose(JobClosing.newBuilder().setJob(description.getJob()))
                        .build());
                after(Executor.STOP_GRACE_MILLIS, () -> endIfStillHere(asked));
            } else if (child != null) {
                child.end();
            } else {
                unsent.addAll(running.keySet());
                running.clear();
            }
        }
        unsent.forEach(attempt -> listener.finished(Outcomes.released(attempt, "its job is closed")));
        completeIfClosed();
        return launcher.releaseWhen(closed, this);
    }

    /** Stops a child that has not reported its leak check in time. It cannot be reused. */
    private synchronized void endIfStillHere(ChildProcess asked) {
        if (asked.equals(child)) {
            asked.end();
        }
    }

    /**
     * Handles the child's confirmation that it has closed a step or job. If the job leaked nothing, returns the child
     * to the pool.
     */
    private void closedIn(ChildProcess from, JobClosed answer) {
        synchronized (this) {
            CompletableFuture<Void> step = forgotten.remove(answer.getJob());
            if (step != null) {
                step.complete(null);
                return;
            }
            if (!from.equals(child)) {
                return;
            }
            // User code can send this event, too. Its JVM must never serve another job.
            if (!closing || !mayReuseChild() || !answer.getLeft().isEmpty()) {
                LOG.debug("the executor of {} is not reused: it leaked {}", answer.getJob(), answer.getLeft());
                from.end();
                return;
            }
            child = null;
            retiring++;
        }
        if (!launcher.vacate(this)) {
            from.end();
            return;
        }
        resources.spares().giveBack(from);
        synchronized (this) {
            retiring--;
        }
        completeIfClosed();
    }

    /** If the child is idle, starts its idle timer. Stops the longest idle child if too many are idle. */
    private void noticeIdle() {
        synchronized (this) {
            if (!isIdle()) {
                return;
            }
            long turn = ++idleTurn;
            after(resources.idleMillis(), () -> retire(turn));
        }
        // Without the lock, because the child to stop may belong to another job.
        resources.idle().add(this).ifPresent(JobExecutor::retireIfIdle);
    }

    /** Returns whether any attempt is running or queued. */
    synchronized boolean isBusy() {
        return !running.isEmpty();
    }

    private boolean isIdle() {
        return child != null && !closing && running.isEmpty();
    }

    private synchronized void retire(long turn) {
        if (turn == idleTurn) {
            retireIfIdle();
        }
    }

    /** Stops an idle child to free its heap. The next attempt gets a new child. */
    private synchronized void retireIfIdle() {
        ChildProcess idle = child;
        if (idle != null && isIdle()) {
            resources.idle().remove(this);
            child = null;
            seen.clear();
            retiring++;
            idle.end();
        }
    }

    private void after(long millis, Runnable action) {
        Future<?> unused = resources.timer().schedule(action, millis, TimeUnit.MILLISECONDS);
    }

    private synchronized void completeIfClosed() {
        if (closing && child == null && !launching && retiring == 0) {
            closed.complete(null);
        }
    }

    @Override
    public void event(ChildProcess from, ExecutorEvent event) {
        if (!EventFrames.subject(event).map(this::isRunning).orElse(true)) {
            return; // User code can forge events. It must not report on the attempts of other jobs.
        }
        switch (event.getEventCase()) {
            case STARTED -> {
                synchronized (this) {
                    begun.add(event.getStarted());
                }
                listener.started(event.getStarted());
            }
            case PROGRESS, ALIVE, PROFILE, PLANNED, LOST, REQUESTS_COMMIT -> listener.accept(event);
            case INSPECTED ->
                Optional.ofNullable(dumps.get(event.getInspected().getId()))
                        .ifPresent(asked -> asked.complete(event.getInspected()));
            case CLOSED -> closedIn(from, event.getClosed());
            case FINISHED -> finished(event.getFinished());
            case EXIT_REASON -> {
                synchronized (this) {
                    exitReport = event.getExitReason();
                }
                from.killLater(); // A shutdown hook of user code might never return.
            }
            case RESOURCES, EVENT_NOT_SET -> {
                // ChildProcess handles RESOURCES, and unknown events are ignored.
            }
        }
    }

    private synchronized boolean isRunning(AttemptRef attempt) {
        return running.containsKey(attempt);
    }

    private void finished(Outcome outcome) {
        launcher.keepLog(outcome.getAttempt());
        boolean isKnown;
        synchronized (this) {
            isKnown = running.remove(outcome.getAttempt()) != null;
            begun.remove(outcome.getAttempt());
            if (outcome.getWasFetching()) {
                seen.withdraw(outcome.getAttempt());
            }
            if (!isBuiltIn() && StepPlan.isSampled(outcome.getCommitted())) {
                seen.addSample(outcome.getAttempt().getJob());
            }
        }
        if (isKnown) {
            listener.finished(outcome);
            noticeIdle();
        }
    }

    @Override
    public void ended(ChildProcess dead, int exitCode, @Nullable String stray) {
        List<Outcome> outcomes = new ArrayList<>();
        synchronized (this) {
            forgotten.values().forEach(step -> step.complete(null));
            forgotten.clear();
            if (!dead.equals(child)) {
                retiring--;
                completeIfClosed();
                return;
            }
            child = null;
            seen.clear();
            resources.idle().remove(this);
            ChildDeath death = new ChildDeath(
                    exitCode,
                    exitReport,
                    stray,
                    resources.commandBuilder().heapBytes(),
                    resources.context().slots());
            running.keySet().forEach(launcher::keepLog);
            launcher.keepCrashReport(executorLog());
            begun.retainAll(running.keySet());
            CrashAttribution blame = CrashAttribution.of(death, running.keySet(), begun);
            running.keySet().forEach(victim -> outcomes.add(outcomeOf(victim, blame)));
            begun.clear();
            running.clear();
        }
        outcomes.forEach(listener::finished);
        completeIfClosed();
    }

    private Outcome outcomeOf(AttemptRef victim, CrashAttribution blame) {
        if (closing) {
            return Outcomes.released(victim, "its job is closed");
        }
        if (killedFor != null) {
            return Outcomes.released(
                            victim,
                            killedFor.equals(victim)
                                    ? "killed: it did not stop within " + Executor.STOP_GRACE_MILLIS + " ms"
                                    : "its executor was ended because " + AttemptNames.text(killedFor)
                                            + " did not stop")
                    .toBuilder()
                    .setExecutorKilled(true)
                    .build();
        }
        Optional<FailureKind> kind = blame.kind(victim);
        if (kind.isEmpty()) {
            return Outcomes.released(victim, blame.message(victim));
        }
        String tail = AttemptLog.tail(resources.context().logs().attempt(victim));
        String executorTail = AttemptLog.tail(executorLog());
        String log = executorTail.isEmpty() ? tail : tail + "\n--- the executor ---\n" + executorTail;
        Outcome failed = Outcomes.failed(victim, kind.get(), blame.message(victim), log);
        return kind.get() == FailureKind.EXECUTOR_DIED
                ? launcher.lastRecord(victim)
                        .map(record -> Outcomes.at(failed, record))
                        .orElse(failed)
                : failed;
    }
}
