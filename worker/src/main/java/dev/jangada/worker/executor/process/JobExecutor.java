package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorCommand;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.ExecutorLastWords;
import dev.jangada.protocol.v1.ExecutorSetup;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobClosed;
import dev.jangada.protocol.v1.JobClosing;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.attempt.TaskHistory;
import dev.jangada.worker.executor.Executor;
import dev.jangada.worker.executor.child.EventFrames;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.task.AttemptLog;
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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One job and its child JVM, which is had with the first attempt, ready or started for it, and again after it has died. The
 * object's lock guards its state; the listener is called without it.
 */
final class JobExecutor implements ChildProcess.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(JobExecutor.class);

    private final ChildExecutor.Resources resources;
    private final AttemptListener listener;
    /** The steps of the job that are known; most jobs have one, which is the job itself. */
    private final Map<String, StepState> steps = new LinkedHashMap<>();
    /** Steps that the child is to close, and what waits for that. */
    private final Map<String, CompletableFuture<Void>> forgotten = new HashMap<>();

    private final Map<AttemptRef, Assignment> running = new LinkedHashMap<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final JobLauncher launcher;
    /** Of the step that was described last: all have the same request. */
    private JobDescription description;

    private @Nullable ChildProcess child;
    private @Nullable ExecutorLastWords exitReport;
    private @Nullable AttemptRef killedFor;
    private boolean launching;
    private boolean closing;
    /** Children that were told to end because they were idle, and have not ended yet. */
    private int retiring;
    /** Counts the changes between idle and busy. */
    private long idleTurn;

    /** Of {@link #running}, those whose user code the child has begun to run. */
    private final Set<AttemptRef> begun = new HashSet<>();
    /** Empty for built-in programs, which remember nothing. */
    private final TaskHistory seen = new TaskHistory();
    /** The number of the present child, or the last one, among all of the worker. */
    private int number;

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
        this.resources = resources;
        this.listener = listener;
        steps.put(description.getJob(), new StepState(description));
    }

    /** The same job as it is known now, for an attempt that gets a child of its own. */
    synchronized JobExecutor forOne(
            AttemptRef attempt, ChildExecutor.Resources ownResources, AttemptListener ownListener) {
        launcher.keepFor(this);
        StepState step = stepOf(attempt);
        JobExecutor one = new JobExecutor(step.description(), ownResources, ownListener, launcher);
        one.mapOutputs(step.outputs().snapshot());
        return one;
    }

    private StepState stepOf(AttemptRef attempt) {
        return steps.getOrDefault(attempt.getJob(), new StepState(description));
    }

    synchronized void describe(JobDescription newer) {
        description = newer;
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

    /** Whether it has only been one job so far, and no steps of one. */
    synchronized boolean isOneStep() {
        return !description.hasStep();
    }

    /** Whether no step is known, as between two of them. */
    synchronized boolean isWithoutSteps() {
        return steps.isEmpty();
    }

    /** Lets go of one step, while the child stays for others; completes when nothing of it runs any more. */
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
        if (!isBuiltIn()) {
            seen.add(assignment.getAttempt(), stepOf(assignment.getAttempt()).description());
        }
        if (child != null) {
            child.send(ExecutorCommand.newBuilder().setStart(assignment).build());
        } else if (!launching) {
            launching = true;
            resources.threads().execute(this::launch);
        }
    }

    private boolean isBuiltIn() {
        return JobLoader.isBuiltIn(description.getRequest());
    }

    /**
     * Whether an attempt finds no static state that knows its records. An idle child that has such state is ended for it, so that
     * the next one is new.
     */
    synchronized boolean isNewTo(AttemptRef attempt) {
        if (!seen.hasSeen(attempt, stepOf(attempt).description())) {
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

    /** Runs in a thread of its own: fetching artifacts and forking may take long. */
    private void launch() {
        try {
            JobDescription described;
            synchronized (this) {
                described = description;
                number = resources.children().incrementAndGet();
            }
            JobLauncher.Launched launched = launcher.launch(this, resources, described.getRequest(), executorLog());
            attach(launched.child(), launched.setup());
            noticeIdle();
        } catch (IOException e) {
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
        boolean isNew = !started.hasBegun();
        started.begin(this); // before it is given work: its answer is for this job
        if (isNew) {
            started.send(ExecutorCommand.newBuilder().setSetup(setup).build());
        }
        for (StepState step : steps.values()) {
            step.sendTo(started);
        }
        running.values()
                .forEach(assignment -> started.send(
                        ExecutorCommand.newBuilder().setStart(assignment).build()));
        if (closing) {
            started.end();
            killLater(started);
        }
    }

    private void launchFailed(IOException e) {
        List<AttemptRef> victims;
        synchronized (this) {
            launching = false;
            victims = new ArrayList<>(running.keySet());
            running.clear();
            seen.clear();
        }
        for (AttemptRef victim : victims) {
            String message = "the executor for the job could not be started: " + e.getMessage();
            listener.finished(Outcomes.failed(victim, FailureKind.ENVIRONMENT, message, ""));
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

    /** A thread cannot be killed; the JVM can. The other attempts in it are given back. */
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
            if (child != null && running.isEmpty() && killedFor == null && isBuiltIn()) {
                ChildProcess asked = child;
                asked.send(ExecutorCommand.newBuilder()
                        .setClose(JobClosing.newBuilder().setJob(description.getJob()))
                        .build());
                after(Executor.STOP_GRACE_MILLIS, () -> endIfStillHere(asked));
            } else if (child != null) {
                child.end();
                killLater(child);
            } else {
                unsent.addAll(running.keySet());
                running.clear();
            }
        }
        unsent.forEach(attempt -> listener.finished(Outcomes.released(attempt, "its job is closed")));
        completeIfClosed();
        return launcher.releaseWhen(closed, this);
    }

    /** One that does not say in time what is left in it is not to be used again. */
    private synchronized void endIfStillHere(ChildProcess asked) {
        if (asked.equals(child)) {
            asked.end();
            killLater(asked);
        }
    }

    /** The child has closed this job. If nothing is left of it, another job may have the child. */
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
            if (!closing || !isBuiltIn() || !answer.getLeft().isEmpty()) {
                LOG.debug("the executor of {} is not used again: it has left {}", answer.getJob(), answer.getLeft());
                from.end();
                killLater(from);
                return;
            }
            child = null;
            retiring++;
        }
        if (!launcher.vacate(this)) {
            from.end();
            killLater(from);
            return;
        }
        resources.spares().giveBack(from);
        synchronized (this) {
            retiring--;
        }
        completeIfClosed();
    }

    /** If the child has nothing to do: lets it wait a while for more, unless too many children wait already. */
    private void noticeIdle() {
        synchronized (this) {
            if (!isIdle()) {
                return;
            }
            long turn = ++idleTurn;
            after(resources.idleMillis(), () -> retire(turn));
        }
        // Without the lock, since the child that has to go may be that of another job.
        resources.idle().add(this).ifPresent(JobExecutor::retireIfIdle);
    }

    /** Whether attempts run or wait. */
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

    /** Ends the child, which may hold a whole heap; the next attempt gets another one. */
    private synchronized void retireIfIdle() {
        ChildProcess idle = child;
        if (idle != null && isIdle()) {
            resources.idle().remove(this);
            child = null;
            seen.clear();
            retiring++;
            idle.end();
            killLater(idle);
        }
    }

    private void killLater(ChildProcess ended) {
        after(Executor.STOP_GRACE_MILLIS, ended::kill);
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
            return; // User code can send any event. It must not speak for the attempts of other jobs.
        }
        switch (event.getEventCase()) {
            case STARTED -> {
                synchronized (this) {
                    begun.add(event.getStarted());
                }
                listener.started(event.getStarted());
            }
            case PROGRESS ->
                listener.progress(
                        event.getProgress().getAttempt(), event.getProgress().getFraction());
            case ALIVE -> listener.alive(event.getAlive());
            case PLANNED -> listener.planned(event.getPlanned());
            case LOST -> listener.lost(event.getLost());
            case CLOSED -> closedIn(from, event.getClosed());
            case FINISHED -> finished(event.getFinished());
            case LAST_WORDS -> {
                synchronized (this) {
                    exitReport = event.getLastWords();
                }
                killLater(from); // a shutdown hook of user code might never end
            }
            case RESOURCES, EVENT_NOT_SET -> {
                // nothing that this build knows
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
                            ? "stopped the hard way: it did not stop within " + Executor.STOP_GRACE_MILLIS + " ms"
                            : "its executor was ended because " + AttemptNames.text(killedFor) + " did not stop");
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
