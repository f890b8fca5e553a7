package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.ReplicaHashCheck;
import dev.jangada.chaos.fault.ChaosTarget;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.FaultSchedule;
import dev.jangada.chaos.mix.JobMix;
import dev.jangada.chaos.mix.MixedJob;
import dev.jangada.chaos.run.Timeline.Kind;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A whole run: starts the target, lets clients work and faults happen for a time, and judges. Used once, by one thread. */
public final class ChaosRun {
    private static final long POLL_MILLIS = 200;

    private final ChaosTarget target;
    private final Plan plan;
    private final Timeline timeline;
    private final CheckResults findings;
    private final JobLedger ledger;
    private final List<Duration> resumed = new ArrayList<>();

    /**
     * Holds the plan of a run.
     *
     * @param seed determines jobs and faults
     * @param duration how long faults go on
     * @param faults the kinds to choose from
     * @param clients how many clients submit jobs
     * @param bound how long recovery, and any job, may take once a fault is over, and how long a job may stall during one
     * @param minFaults how many turns there are at least, however long they take
     */
    public record Plan(
            long seed, Duration duration, Set<FaultKind> faults, int clients, Duration bound, int minFaults) {
        /** Copies the set. */
        public Plan {
            faults = Set.copyOf(faults);
        }

        /** A plan that is over when its time is. */
        public Plan(long seed, Duration duration, Set<FaultKind> faults, int clients, Duration bound) {
            this(seed, duration, faults, clients, bound, 0);
        }
    }

    /**
     * Prepares a run.
     *
     * @param progress told of each entry of the time line
     */
    public ChaosRun(ChaosTarget target, Plan plan, Consumer<Timeline.Entry> progress) {
        this.target = target;
        this.plan = plan;
        this.timeline = new Timeline(progress);
        this.findings = new CheckResults(violation -> timeline.add(Kind.VIOLATION, violation.toString()));
        this.ledger = new JobLedger(findings);
    }

    /** Does it all but closing the target. */
    public RunResult run() throws Exception {
        Map<FaultKind, String> skipped = skipped();
        target.start();
        timeline.add(Kind.NOTE, "started: " + target.description());
        JobMix mix = new JobMix(target.data(), file -> target.inCluster(Path.of(file)), plan.seed());
        // a job may meet several faults, one after the other
        Duration jobTimeout = plan.bound().multipliedBy(3);
        try (Workload work = new Workload(mix, ledger, findings, target.masterAddresses(), jobTimeout);
                FaultChecks checks = new FaultChecks(target, ledger, timeline, findings, plan.bound())) {
            checks.securityWarnings().forEach(warning -> timeline.add(Kind.NOTE, warning));
            ReplicaHashCheck hashes = new ReplicaHashCheck(findings);
            HealthProbe health = new HealthProbe(target.masterAddresses(), target.masters(), target.workers());
            Monitor monitor = new Monitor(health, work.client(), ledger, hashes, timeline);
            Thread watching = new Thread(monitor, "chaos-monitor");
            watching.setDaemon(true);
            watching.start();
            Random seeds = new Random(plan.seed());
            for (int client = 0; client < plan.clients(); client++) {
                work.begin(seeds.nextLong());
            }
            FaultLoop faults = injectFaults(seeds.nextLong(), mix, work, checks);
            timeline.add(Kind.NOTE, "no more faults; waiting for the jobs that run");
            boolean isEnded = work.awaitStopped(jobTimeout.plus(plan.bound()));
            monitor.stop();
            if (!isEnded) {
                findings.violated(Check.RECOVERS_IN_TIME, "clients still wait for jobs at the end of the run");
            }
            runFinalChecks(work.client(), hashes);
            checks.readCosts();
            timeline.add(Kind.NOTE, "over");
            return new RunResult(
                    plan,
                    target.description(),
                    timeline,
                    findings,
                    ledger.ends(),
                    new RunResult.Faults(
                            faults.done(), skipped, monitor.failovers(), faults.recoveries(), resumed, checks.costs()));
        }
    }

    /** The kinds that were asked for and cannot be had here. */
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

    private FaultLoop injectFaults(long seed, JobMix mix, Workload work, FaultChecks checks) throws Exception {
        // what cannot be done takes its turn nevertheless, so that the rest of the schedule is the same on every
        // machine
        FaultSchedule schedule = new FaultSchedule(seed, target.round(plan.faults()));
        FaultLoop loop = new FaultLoop(
                target,
                schedule,
                timeline,
                findings,
                plan.bound(),
                (bound, after) -> runProbeJob(mix, work, bound, after),
                checks);
        long end = System.nanoTime() + plan.duration().toNanos();
        boolean goesOn = true;
        for (int turn = 0; goesOn && (turn < plan.minFaults() || System.nanoTime() < end); turn++) {
            goesOn = loop.once();
        }
        return loop;
    }

    /** A job that is submitted now is done soon. */
    private boolean runProbeJob(JobMix mix, Workload work, Duration bound, String after) {
        MixedJob job = mix.probe();
        long begin = System.nanoTime();
        Optional<JobHandle> handle = work.submit(job);
        boolean isDone = handle.isPresent() && work.follow(job, handle.get());
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        findings.performed(Check.RECOVERS_IN_TIME);
        if (!isDone || took.compareTo(bound) > 0) {
            findings.violated(
                    Check.RECOVERS_IN_TIME,
                    "after fault " + after + " a small job took " + took.toMillis() + " ms, the bound is "
                            + bound.toSeconds() + " s");
            return isDone;
        }
        resumed.add(took);
        timeline.add(Kind.WORK_RESUMED, after + ": a new job is done after " + took.toMillis() + " ms");
        return true;
    }

    /** All is quiet now: nothing may be open, differ, or be left over. */
    private void runFinalChecks(Jangada client, ReplicaHashCheck hashes) throws InterruptedException, IOException {
        long deadline = System.nanoTime() + plan.bound().toNanos();
        boolean areEqual = false;
        List<String> left = List.of("nothing could be looked at");
        while ((!areEqual || !left.isEmpty() || !ledger.open().isEmpty()) && System.nanoTime() < deadline) {
            try {
                ledger.compare(ledger.snapshot(), client.jobs(0));
                areEqual = hashes.sample(client.masters());
                boolean isIdle = client.workers().stream().allMatch(worker -> worker.liveAttempts() == 0);
                left = isIdle ? target.leftovers() : List.of("a live attempt");
            } catch (JangadaException e) {
                left = List.of(String.valueOf(e.getMessage()));
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        for (String id : ledger.acknowledged()) {
            ledger.observe(client.job(id).status()); // with its parts, which the list leaves out
        }
        findings.performed(Check.NOTHING_LEAKS);
        left.forEach(what -> findings.violated(Check.NOTHING_LEAKS, what + " is left when all jobs have ended"));
        ledger.open().forEach(job -> findings.violated(Check.JOBS_KEPT, job + " was acknowledged and has not ended"));
        if (!areEqual) {
            target.printStacksOfMasters();
            findings.violated(
                    Check.REPLICAS_AGREE,
                    "the masters do not come to the same index when all is quiet: "
                            + ReplicaHashCheck.indices(client.masters())
                            + "; their logs show what their threads did");
        }
    }
}
