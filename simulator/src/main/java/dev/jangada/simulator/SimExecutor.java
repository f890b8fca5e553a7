package dev.jangada.simulator;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.model.DataPlane.RunFile;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.SimJobPlan;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.session.WorkerCore;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the attempts of one worker epoch. It runs one attempt per slot and queues the rest in order. */
final class SimExecutor {
    /** A stopped PLAN attempt may keep running for this long, and may still create its job's staging directory. */
    private static final long LONGEST_STOP = 300 * EventQueue.MILLI;

    private static final long LONGEST_UPLOAD = 60 * EventQueue.MILLI;

    private final SimWorker self;
    private final WorkerToken token;
    private final WorkerCore core;
    private final Simulation sim;
    private final Runnable wakeSession;
    private final Map<String, KnownJob> jobs = new LinkedHashMap<>();
    private final Map<AttemptRef, SimAttempt> running = new LinkedHashMap<>();
    private final ArrayDeque<SimAttempt> waiting = new ArrayDeque<>();
    private final Set<AttemptRef> begun = new HashSet<>();
    private final Set<AttemptRef> stopped = new HashSet<>();
    private final Set<AttemptRef> uploading = new LinkedHashSet<>();
    private boolean isOpen = true;

    /** The description and map output locations that the worker has received for a job. */
    static final class KnownJob {
        private final SimJobPlan plan;
        private final MapOutputTable outputs;
        private final SimStep step;
        private JobDescription description;

        private KnownJob(SimJobPlan plan, JobDescription description) {
            this.step = SimStep.of(plan, description);
            this.plan = plan;
            this.description = description;
            this.outputs = new MapOutputTable(description.getJob());
        }

        SimJobPlan plan() {
            return plan;
        }

        MapOutputTable outputs() {
            return outputs;
        }

        SimStep step() {
            return step;
        }

        /** Returns whether another step follows this one. */
        boolean hasNextStep() {
            return step.position() < plan.steps();
        }

        JobDescription description() {
            return description;
        }
    }

    SimExecutor(SimWorker self, WorkerToken token, WorkerCore core, Simulation sim, Runnable wakeSession) {
        this.self = self;
        this.token = token;
        this.core = core;
        this.sim = sim;
        this.wakeSession = wakeSession;
    }

    SimWorker worker() {
        return self;
    }

    WorkerToken token() {
        return token;
    }

    Simulation sim() {
        return sim;
    }

    int busy() {
        return running.size() + waiting.size();
    }

    void describe(JobDescription job) {
        KnownJob known = jobs.get(job.getJob());
        if (known == null) {
            KnownJob described = new KnownJob(sim.plan(job.getRequest().getName()), job);
            described
                    .step()
                    .parts()
                    .forEach(part -> sim.checker().shadow().steps().checkReadLocation(job.getJob(), part));
            jobs.put(job.getJob(), described);
        } else {
            known.description = job;
        }
    }

    void learn(MapOutputs changes) {
        KnownJob job = jobs.get(changes.getJob());
        if (job != null) {
            job.outputs.apply(changes);
            for (SimAttempt attempt : List.copyOf(running.values())) {
                if (attempt.job() == job) {
                    attempt.onLocationsChanged();
                }
            }
        }
    }

    void start(Assignment assignment) {
        AttemptRef attempt = assignment.getAttempt();
        if (assignment.getUpload()) {
            startUpload(attempt);
            return;
        }
        SimCheck.ATTEMPT_STARTS_ONCE.require(
                begun.add(attempt), self.id() + " starts again in epoch " + token.getEpoch() + ": " + attempt);
        KnownJob job = jobs.get(attempt.getJob());
        if (job == null) {
            core.finished(Outcomes.failed(attempt, FailureKind.ENVIRONMENT, "the worker was not told of the job", ""))
                    .forEach(this::start);
            return;
        }
        job.step.checkCounters(job.description);
        waiting.add(new SimAttempt(this, job, assignment));
        sim.events().schedule(0, self, "slot", this::fill);
    }

    private void startUpload(AttemptRef output) {
        SimCheck.UPLOAD_IS_DESCRIBED.require(
                jobs.containsKey(output.getJob()), self.id() + " does not know the step of " + output);
        long key = StoredNames.of(output, token.getEpoch()).hashCode()
                + sim.events().now();
        long length = sim.random().between(EventQueue.MILLI, LONGEST_UPLOAD, key, self.node());
        uploading.add(output);
        sim.events().schedule(occurs(RandomFault.SLOW_UPLOAD, key) ? 20 * length : length, self, "upload", () -> {
            if (uploading.remove(output)) {
                endUpload(upload(output, key));
            }
        });
    }

    private Outcome upload(AttemptRef output, long key) {
        KnownJob job = jobs.get(output.getJob());
        RunFile file = self.find(SimWorker.Output.of(token.getEpoch(), output));
        if (job == null || occurs(RandomFault.FAIL_CHECKPOINT, key)) {
            return Outcomes.failed(output, FailureKind.ENVIRONMENT, "the storage is full", "");
        }
        if (file == null || !file.isIntact(0)) {
            return Outcomes.failed(output, FailureKind.FETCH, "the file is missing or damaged", "");
        }
        Optional<RunFile> copy = occurs(RandomFault.LOSE_CHECKPOINT, key)
                ? Optional.empty()
                : Optional.of(occurs(RandomFault.CORRUPT_CHECKPOINT, key) ? file.corrupted() : file);
        if (!copy.equals(Optional.of(file))) {
            sim.costs().damage(self);
        }
        Runnable write = () ->
                sim.storage().storedFiles().write(job.step().owner(), StoredNames.of(output, token.getEpoch()), copy);
        write.run();
        if (occurs(RandomFault.LATE_CHECKPOINT, key)) {
            sim.events().schedule(sim.random().between(0, 3 * EventQueue.SECOND, key, 6), self, "late", write);
        }
        if (occurs(RandomFault.KILL_AFTER_UPLOAD, key)) {
            sim.events()
                    .schedule(
                            sim.random().between(0, LONGEST_UPLOAD, key, 7), self, "kill", () -> self.crash(0, false));
        }
        return Outcomes.committed(output, AttemptOutcome.getDefaultInstance());
    }

    private void endUpload(Outcome outcome) {
        if (isOpen) {
            core.finished(outcome).forEach(this::start);
            wakeSession.run();
        }
    }

    private boolean occurs(RandomFault fault, long key) {
        return sim.random().occurs(fault, key, self.node(), 0);
    }

    private void fill() {
        while (isOpen && running.size() < self.slots() && !waiting.isEmpty()) {
            SimAttempt next = waiting.remove();
            running.put(next.attempt(), next);
            String gpus = running.values().stream().map(SimAttempt::gpus).reduce("", String::concat);
            SimCheck.NEVER_OVERSUBSCRIBED.require(gpus.chars().distinct().count() == gpus.length(), "a GPU is shared");
            core.started(next.attempt());
            wakeSession.run();
            next.begin();
        }
    }

    /** Returns whether the executor has the attempt and has not been told to stop it. */
    boolean isStillRunning(AttemptRef attempt) {
        return find(attempt) != null && !stopped.contains(attempt);
    }

    private @Nullable SimAttempt find(AttemptRef attempt) {
        SimAttempt found = running.get(attempt);
        if (found != null) {
            return found;
        }
        for (SimAttempt other : waiting) {
            if (other.attempt().equals(attempt)) {
                return other;
            }
        }
        return null;
    }

    void stop(AttemptRef attempt) {
        if (uploading.remove(attempt)) {
            sim.events()
                    .schedule(
                            EventQueue.MILLI,
                            self,
                            "stop upload",
                            () -> endUpload(Outcomes.released(attempt, "stopped")));
        }
        SimAttempt found = find(attempt);
        if (found != null) {
            stopped.add(attempt);
            long slack = attempt.getStage() == TaskStage.PLAN || !found.gpus().isEmpty()
                    ? sim.random().between(EventQueue.MILLI, LONGEST_STOP, found.key(), self.node())
                    : EventQueue.MILLI;
            sim.events().schedule(slack, self, "stop", () -> end(found, Outcomes.released(attempt, "stopped")));
        }
    }

    void requestCommit(AttemptRef attempt) {
        core.requestsCommit(attempt);
        wakeSession.run();
    }

    void grantCommit(AttemptRef attempt) {
        SimAttempt found = running.get(attempt);
        if (found != null) {
            found.onCommitGranted();
        }
    }

    /** Ends an attempt that has finished or was stopped, and reports its outcome. */
    void end(SimAttempt attempt, Outcome outcome) {
        boolean was = running.remove(attempt.attempt(), attempt) || waiting.remove(attempt);
        if (!was || !isOpen) {
            return;
        }
        attempt.ended();
        boolean isKilled = outcome.hasCommitted()
                && sim.random().occurs(RandomFault.KILL_BEFORE_REPORT, self.node(), attempt.key(), 0);
        if (isKilled) {
            self.crash(0, false);
            return;
        }
        core.finished(outcome).forEach(this::start);
        fill();
        wakeSession.run();
    }

    /** Crashes the executor process of an attempt, which also ends the job's other attempts in that process. */
    void crash(SimAttempt culprit) {
        List<SimAttempt> victims = running.values().stream()
                .filter(other ->
                        other == culprit || (other.job() == culprit.job() && !other.isAlone() && !culprit.isAlone()))
                .toList();
        FailureKind kind = victims.size() == 1 ? FailureKind.EXECUTOR_DIED : FailureKind.EXECUTOR_LOST;
        victims.forEach(
                attempt -> end(attempt, Outcomes.failed(attempt.attempt(), kind, "its process died", "the last line")));
    }

    void progress(AttemptRef attempt, double fraction) {
        core.progress(attempt, fraction);
    }

    WorkerCore core() {
        return core;
    }

    void forget(String job) {
        jobs.remove(job);
        List.copyOf(uploading).stream()
                .filter(output -> output.getJob().equals(job))
                .forEach(this::stop);
        for (SimAttempt attempt : List.copyOf(running.values())) {
            if (attempt.attempt().getJob().equals(job)) {
                stop(attempt.attempt());
            }
        }
    }

    void close() {
        isOpen = false;
        running.values().forEach(SimAttempt::ended);
        running.clear();
        uploading.clear();
        waiting.clear();
    }

    @Nullable
    KnownJob job(String job) {
        return jobs.get(job);
    }
}
