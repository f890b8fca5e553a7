package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.MachineLoad;
import dev.jangada.chaos.check.MachineLoad.Deadline;
import dev.jangada.chaos.check.ReplicaHashCheck;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.FaultSchedule;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.mix.JobMix;
import dev.jangada.chaos.mix.MixedJob;
import dev.jangada.chaos.run.Timeline.Kind;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobHandle;
import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One chaos test. It starts the target, runs jobs and faults concurrently for the planned time, and then performs the
 * final checks. Used once, by one thread.
 */
public final class ChaosRun {
    private static final long POLL_MILLIS = 200;

    /** How often a fault that a run must include is injected until it meets work. */
    private static final int MAX_TRIES = 4;

    private final ChaosTarget target;
    private final Plan plan;
    private final Timeline timeline;
    private final CheckResults findings;
    private final JobLedger ledger;
    private final MachineLoad load;
    private final List<Duration> resumed = new ArrayList<>();

    /**
     * The parameters of a run.
     *
     * @param seed determines the jobs and faults
     * @param duration the time from the start after which only the faults of the opening are injected
     * @param faults the kinds of fault to inject
     * @param clients the number of clients that submit jobs
     * @param bound the time limit for recovering from a fault, for the probe job after it, and for a stall during it
     * @param minFaults the minimum number of scheduled faults, even if they take longer than {@code duration}
     * @param nights how many nights a further client keeps a table, even if they take longer than {@code duration}
     */
    public record Plan(
            long seed,
            Duration duration,
            Set<FaultKind> faults,
            int clients,
            Duration bound,
            int minFaults,
            int nights) {

        /** Creates a plan without a table. */
        public Plan(long seed, Duration duration, Set<FaultKind> faults, int clients, Duration bound, int minFaults) {
            this(seed, duration, faults, clients, bound, minFaults, 0);
        }

        /** Copies the set. */
        public Plan {
            faults = Set.copyOf(faults);
        }

        /** Creates a plan without a minimum number of faults. */
        public Plan(long seed, Duration duration, Set<FaultKind> faults, int clients, Duration bound) {
            this(seed, duration, faults, clients, bound, 0);
        }
    }

    /**
     * Prepares a run.
     *
     * @param progress receives each timeline entry
     */
    public ChaosRun(ChaosTarget target, Plan plan, Consumer<Timeline.Entry> progress) {
        this.target = target;
        this.plan = plan;
        this.timeline = new Timeline(progress);
        this.findings = new CheckResults(violation -> timeline.add(Kind.VIOLATION, violation.toString()));
        this.ledger = new JobLedger(findings);
        this.load = new MachineLoad(() -> timeline.elapsed().toNanos());
    }

    /**
     * Performs the run. The caller must close the target.
     *
     * @throws NotStartedException if the cluster did not start
     */
    public RunResult run() throws Exception {
        ScheduledExecutorService reminders = DaemonThreads.scheduler("chaos-reminders");
        try {
            var unused = reminders.scheduleWithFixedDelay(timeline::remind, 1, 1, TimeUnit.SECONDS);
            return runPhases();
        } finally {
            reminders.shutdownNow();
        }
    }

    private void start() throws NotStartedException {
        target.makeOneWorkerPreemptible();
        timeline.add(
                Kind.PHASE,
                "starting " + target.description() + " for a run of " + Format.duration(plan.duration()) + ", seed "
                        + plan.seed());
        timeline.waitsFor("the masters to elect a leader, and all workers to join it");
        try {
            target.start();
        } catch (IOException | CommandException e) {
            throw new NotStartedException(e);
        }
    }

    private void begin(String phase, String awaited) {
        timeline.add(Kind.PHASE, phase);
        timeline.waitsFor(awaited);
    }

    private RunResult runPhases() throws Exception {
        Map<FaultKind, String> skipped = skipped();
        // Kinds that this machine lacks stay in the schedule, so that the other faults are the same on every machine.
        FaultSchedule schedule = new FaultSchedule(plan.seed(), target.variants(), plan.faults());
        start();
        load.watch(target.pids());
        JobMix mix = new JobMix(target.data(), plan.seed());
        // A job may meet several faults in a row.
        Duration jobTimeout = plan.bound().multipliedBy(3);
        JobWaits waits = new JobWaits(timeline::elapsed);
        try (MachineLoad measuring = load.start();
                Workload work =
                        new Workload(mix, ledger, findings, target.masterAddresses(), limit(jobTimeout), waits);
                FaultChecks checks = new FaultChecks(target, ledger, timeline, findings, limit(plan.bound()))) {
            checks.securityWarnings().forEach(warning -> timeline.add(Kind.NOTE, warning));
            ReplicaHashCheck hashes = new ReplicaHashCheck(findings);
            Monitor monitor = new Monitor(target.health(), work.client(), ledger, hashes, timeline);
            DaemonThreads.start("chaos-monitor", monitor);
            startClients(work);
            // The first job waits for every JVM to warm up, which is not the cost of a fault.
            begin("running the first jobs", "the first job to finish");
            MixedJob first = mix.probe();
            work.submit(first).ifPresent(handle -> work.follow(first, handle));
            FaultLoop faults = injectFaults(schedule, mix, work, checks);
            begin("waiting for the last jobs", "the last jobs to finish");
            boolean isEnded = work.awaitStopped(load.deadline(jobTimeout.plus(plan.bound())));
            monitor.stop();
            if (!isEnded) {
                findings.violated(Check.RECOVERS_IN_TIME, "clients are still waiting for jobs at the end of the run");
            }
            try {
                runFinalChecks(work.client(), hashes);
                checks.readCosts();
            } catch (JangadaException e) {
                findings.violated(Check.RECOVERS_IN_TIME, "the final checks could not be done: " + e.getMessage());
            }
            timeline.add(Kind.NOTE, "over");
            return new RunResult(
                    plan,
                    target.description(),
                    timeline,
                    findings,
                    ledger.ends(),
                    new RunResult.Faults(
                            checks.injected(waits), skipped, monitor.failovers(), faults.recoveries(), resumed),
                    checks.overload());
        }
    }

    private void startClients(Workload work) {
        Random seeds = new Random(plan.seed());
        for (int client = 0; client < plan.clients(); client++) {
            work.begin(seeds.nextLong());
        }
        if (plan.nights() > 0) {
            work.beginTable(
                    JobMix.outputs(target.data()).resolve("lake"),
                    seeds.nextLong(),
                    plan.nights(),
                    nights ->
                            timeline.add(Kind.NOTE, "the table was compared with its model on " + nights + " nights"));
        }
    }

    private FaultLoop.Limit limit(Duration bound) {
        return new FaultLoop.Limit(bound, load);
    }

    /** Returns the requested fault kinds that are unavailable, with the reasons. */
    private Map<FaultKind, String> skipped() {
        Map<FaultKind, String> skipped = new EnumMap<>(FaultKind.class);
        target.unavailable().forEach((kind, why) -> {
            if (plan.faults().contains(kind)) {
                skipped.put(kind, why);
                timeline.add(Kind.SKIPPED, kind.option() + " is NOT tested here: " + why);
            }
        });
        return skipped;
    }

    private FaultLoop injectFaults(FaultSchedule schedule, JobMix mix, Workload work, FaultChecks checks)
            throws Exception {
        FaultLoop loop = new FaultLoop(
                target,
                schedule,
                timeline,
                findings,
                limit(plan.bound()),
                (bound, after) -> runProbeJob(mix, work, bound, after),
                checks);
        boolean keepGoing = true;
        for (PlannedFault fault : schedule.opening()) {
            keepGoing = keepGoing && runUntilItHits(loop, fault, checks);
        }
        Set<FaultKind> unavailable = target.unavailable().keySet();
        // The loop ends when no fault of a whole round fits into the remaining time.
        int passedOver = 0;
        for (int turn = 0; keepGoing && passedOver < 2 * target.variants().size(); turn++) {
            PlannedFault fault = schedule.next();
            long left = turn < plan.minFaults() || work.isKeepingTable()
                    ? Long.MAX_VALUE
                    : plan.duration().minus(timeline.elapsed()).toNanos();
            if (unavailable.contains(fault.variant().kind()) || fault.duration().toNanos() > left) {
                passedOver++;
            } else {
                passedOver = 0;
                boolean isRequired =
                        turn < plan.minFaults() && !fault.variant().scenario().isEmpty();
                keepGoing = isRequired ? runUntilItHits(loop, fault, checks) : loop.run(fault);
            }
        }
        return loop;
    }

    /** Returns false if the cluster did not recover. */
    private static boolean runUntilItHits(FaultLoop loop, PlannedFault fault, FaultChecks checks) throws Exception {
        long before = checks.metWork();
        boolean keepGoing = true;
        for (int tries = 0; keepGoing && tries < MAX_TRIES && checks.metWork() == before; tries++) {
            keepGoing = loop.run(fault);
        }
        return keepGoing;
    }

    /** Checks that a newly submitted job finishes within the bound. */
    private boolean runProbeJob(JobMix mix, Workload work, Duration bound, String after) {
        load.watch(target.pids());
        MixedJob job = mix.probe();
        long begin = System.nanoTime();
        Deadline deadline = load.deadline(bound);
        Optional<JobHandle> handle = work.submit(job);
        boolean isDone = handle.isPresent() && work.follow(job, handle.get());
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        findings.performed(Check.RECOVERS_IN_TIME);
        if (!isDone || deadline.isOver()) {
            findings.violated(
                    Check.RECOVERS_IN_TIME,
                    "after fault " + after + " a small job took " + took.toMillis() + " ms, but the limit is "
                            + bound.toSeconds() + " s");
            return isDone;
        }
        resumed.add(took);
        timeline.add(Kind.WORK_RESUMED, after + ": a new job finished after " + took.toMillis() + " ms");
        return true;
    }

    /** Checks that all jobs have ended, the masters agree and nothing has leaked. */
    private void runFinalChecks(Jangada client, ReplicaHashCheck hashes) throws InterruptedException, IOException {
        timeline.waitsFor("the masters to agree, and for the files of the jobs to be deleted");
        Deadline deadline = load.deadline(plan.bound());
        boolean areEqual = false;
        List<String> left = List.of("the cluster could not be checked");
        while ((!areEqual || !left.isEmpty() || !ledger.open().isEmpty()) && !deadline.isOver()) {
            try {
                ledger.compare(ledger.snapshot(), client.jobs(0));
                areEqual = hashes.sample(client.mastersWithHashes());
                boolean isIdle = client.workers().stream().allMatch(worker -> worker.liveAttempts() == 0);
                left = isIdle ? target.findLeaks() : List.of("a live attempt");
            } catch (JangadaException e) {
                left = List.of(String.valueOf(e.getMessage()));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        for (String id : ledger.acknowledged()) {
            ledger.observe(client.job(id).status()); // Includes the output parts, which the listing omits.
        }
        findings.performed(Check.NOTHING_LEAKS);
        left.forEach(what -> findings.violated(Check.NOTHING_LEAKS, what + " remains after all jobs have ended"));
        ledger.open().forEach(job -> findings.violated(Check.JOBS_KEPT, job + " was acknowledged but has not ended"));
        if (!areEqual) {
            target.printStacksOfMasters();
            findings.violated(
                    Check.REPLICAS_AGREE,
                    "the masters did not reach the same log index after all jobs had ended: "
                            + ReplicaHashCheck.indices(client.masters())
                            + "; their logs contain thread dumps");
        }
    }
}
