package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.check.MachineLoad;
import dev.jangada.chaos.check.MachineLoad.Deadline;
import dev.jangada.chaos.fault.FaultSchedule;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.run.Timeline.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Injects faults one at a time. It starts each fault, heals it after the planned time, and waits for the cluster to
 * recover. Used by one thread.
 */
public final class FaultLoop {
    /** How often a long wait updates the list of problems that it reports. */
    private static final Duration HEALTH_REPORT_INTERVAL = Duration.ofSeconds(15);

    private final ChaosTarget target;
    private final HealthProbe health;
    private final FaultSchedule schedule;
    private final Timeline timeline;
    private final CheckResults findings;
    private final Limit limit;
    private final Probe probe;
    private final Observer observer;
    private final List<Duration> recoveries = new ArrayList<>();
    private final CountDownLatch stopping = new CountDownLatch(1);

    /** The time within which the cluster must be healthy after a fault. Overload of the machine does not count. */
    record Limit(Duration bound, MachineLoad load) {
        Deadline start() {
            return load.deadline(bound);
        }
    }

    /** Tests whether a cluster that looks healthy can run jobs. */
    @FunctionalInterface
    public interface Probe {
        /** Returns whether the cluster works within the bound. The implementation reports any violation itself. */
        boolean worksWithin(Duration bound, String afterWhat);
    }

    /** Observes the phases of each fault. It is called on the loop's thread and may block the loop. */
    interface Observer {
        /** The next fault is about to begin. Returns the roles from which its nodes are chosen. */
        default Roles beforeFault(HealthProbe health) {
            return health.roles();
        }

        /** A fault has begun. */
        default void began(PlannedFault fault, Injection injection) {}

        /** A fault has lasted as long as planned, and is healed when this returns. */
        default void beforeHealing(PlannedFault fault, Injection injection) throws Exception {}

        /** The fault has been healed. */
        default void healed() {}

        /** The cluster has recovered from the fault, or has failed to. */
        default void ended(PlannedFault fault) {}
    }

    /** Creates a loop that only requires the cluster to become healthy after each fault. */
    public FaultLoop(
            ChaosTarget target, FaultSchedule schedule, Timeline timeline, CheckResults findings, Duration bound) {
        this(
                target,
                schedule,
                timeline,
                findings,
                new Limit(bound, new MachineLoad(System::nanoTime)),
                (within, after) -> true,
                new Observer() {});
    }

    /**
     * Creates a loop.
     *
     * @param probe tests the cluster once it is healthy
     */
    FaultLoop(
            ChaosTarget target,
            FaultSchedule schedule,
            Timeline timeline,
            CheckResults findings,
            Limit limit,
            Probe probe,
            Observer observer) {
        this.target = target;
        this.health = target.health();
        this.schedule = schedule;
        this.timeline = timeline;
        this.findings = findings;
        this.limit = limit;
        this.probe = probe;
        this.observer = observer;
    }

    /** Makes {@link #once} heal the current fault immediately and return soon. It may be called from any thread. */
    public void stop() {
        stopping.countDown();
    }

    /**
     * Runs the next fault, from its injection to the cluster's recovery.
     *
     * @return false if the cluster did not recover or the loop was stopped
     */
    public boolean once() throws Exception {
        return run(schedule.next());
    }

    /** Like {@link #once}, for a given fault. */
    boolean run(PlannedFault fault) throws Exception {
        if (isStoppedWithin(fault.delay())) {
            return false;
        }
        timeline.waitsFor("a running task, and then for the next fault to take effect");
        Roles roles = observer.beforeFault(health);
        Optional<Injection> begun = fault.inject(roles);
        if (begun.isEmpty()) {
            String why = target.unavailable()
                    .getOrDefault(fault.variant().kind(), "no suitable target at this moment, or the system refused");
            timeline.add(Kind.SKIPPED, fault + ": " + why);
            return true;
        }
        timeline.add(Kind.FAULT, fault.toString(), roles.explain(begun.get()));
        observer.began(fault, begun.get());
        try {
            timeline.waitsFor("the cluster to react to the fault, and for jobs to make progress where they can");
            boolean unused = isStoppedWithin(fault.duration());
            begun.get()
                    .reactionCheck()
                    .get()
                    .ifPresent(what -> findings.violated(Check.JOBS_KEPT, "fault " + fault + ": " + what));
            observer.beforeHealing(fault, begun.get());
        } finally {
            begun.get().heal();
            observer.healed();
            timeline.add(Kind.HEALED, fault.toString());
        }
        boolean hasRecovered = recover(fault);
        observer.ended(fault);
        return hasRecovered && stopping.getCount() > 0;
    }

    private boolean isStoppedWithin(Duration time) throws InterruptedException {
        return stopping.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean recover(PlannedFault fault) {
        long healed = System.nanoTime();
        Deadline deadline = limit.start();
        List<String> missing = List.of();
        do {
            timeline.waitsFor("the cluster to recover" + (missing.isEmpty() ? "" : ": " + String.join("; ", missing)));
            missing = health.awaitHealthy(Collections.min(List.of(deadline.remaining(), HEALTH_REPORT_INTERVAL)));
        } while (!missing.isEmpty()
                && !deadline.isOver()
                && !Thread.currentThread().isInterrupted());
        Duration took = Duration.ofNanos(System.nanoTime() - healed);
        findings.performed(Check.RECOVERS_IN_TIME);
        if (!missing.isEmpty()) {
            findings.violated(
                    Check.RECOVERS_IN_TIME,
                    "after fault " + fault + " the cluster was not healthy within "
                            + limit.bound().toSeconds() + " s: " + String.join("; ", missing));
            return false;
        }
        recoveries.add(took);
        timeline.add(Kind.HEALTHY, fault + ": healthy after " + took.toMillis() + " ms");
        timeline.waitsFor("a small job to finish after the recovery");
        return probe.worksWithin(limit.bound(), fault.toString());
    }

    /** Returns the time from each healing until the cluster was healthy. */
    public List<Duration> recoveries() {
        return List.copyOf(recoveries);
    }
}
