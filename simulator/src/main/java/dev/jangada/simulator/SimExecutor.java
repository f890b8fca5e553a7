package dev.jangada.simulator;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.SimJobPlan;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.session.WorkerCore;
import dev.jangada.worker.shuffle.MapOutputTable;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the attempts of one worker epoch. It runs one attempt per slot and queues the rest in order. */
final class SimExecutor {
    /** A stopped PLAN attempt may keep running for this long, and may still create its job's staging directory. */
    private static final long LONGEST_STOP = 300 * EventQueue.MILLI;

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
        ShadowState.require(
                begun.add(attempt),
                SimCheck.ATTEMPT_STARTS_ONCE,
                self.id() + " starts again in epoch " + token.getEpoch() + ": " + attempt);
        KnownJob job = jobs.get(attempt.getJob());
        if (job == null) {
            core.finished(Outcomes.failed(attempt, FailureKind.ENVIRONMENT, "the worker was not told of the job", ""))
                    .forEach(this::start);
            return;
        }
        waiting.add(new SimAttempt(this, job, assignment));
        sim.events().schedule(0, self, "slot", this::fill);
    }

    private void fill() {
        while (isOpen && running.size() < self.slots() && !waiting.isEmpty()) {
            SimAttempt next = waiting.remove();
            running.put(next.attempt(), next);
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
        SimAttempt found = find(attempt);
        if (found != null) {
            stopped.add(attempt);
            long slack = attempt.getStage() == TaskStage.PLAN
                    ? sim.random().between(EventQueue.MILLI, LONGEST_STOP, found.key(), self.node())
                    : EventQueue.MILLI;
            sim.events().schedule(slack, self, "stop", () -> end(found, Outcomes.released(attempt, "stopped")));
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
        waiting.clear();
    }

    @Nullable
    KnownJob job(String job) {
        return jobs.get(job);
    }
}
