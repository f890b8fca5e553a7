package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.CostLedger;
import dev.jangada.chaos.check.CostMeter;
import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.Loss;
import dev.jangada.chaos.check.ProgressCheck;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.system.Poll;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Performs check I (the cost of faults) and check J (progress) around each fault, and decides whether it hit. Used by
 * the thread of the {@link FaultLoop}.
 */
final class FaultChecks implements FaultLoop.Observer, AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);

    /** Far more than the number of jobs that a run has live at once. */
    private static final int NEWEST_JOBS = 100;

    /** How long a fault waits for a running attempt. */
    private static final Duration WORK_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration WORK_POLL = Duration.ofMillis(100);
    private static final int MAX_FAULTS = 20_000;

    private final ChaosTarget target;
    private final JobLedger jobs;
    private final Timeline timeline;
    private final CheckResults findings;
    private final FaultLoop.Limit limit;
    private final MasterClient masters;
    private final Jangada client;
    private final CostLedger costs;
    private final CostMeter meter;

    /** The same faults as in the cost ledger. */
    private final List<Episode> episodes = new ArrayList<>();

    private Roles roles = new Roles(Optional.empty(), List.of(), List.of());
    private List<WorkerStatus> workersBeforeFault = List.of();
    private Duration began = Duration.ZERO;
    private String description = "";
    private boolean hasMetWork;

    private record Episode(Variant variant, String description, boolean hasMetWork, Duration began, Duration ended) {}

    /**
     * Connects to a running target.
     *
     * @param limit how long a job may make no progress
     */
    FaultChecks(ChaosTarget target, JobLedger jobs, Timeline timeline, CheckResults findings, FaultLoop.Limit limit) {
        this.target = target;
        this.jobs = jobs;
        this.timeline = timeline;
        this.findings = findings;
        this.limit = limit;
        MasterAddresses addresses = MasterAddresses.parse(target.masterAddresses());
        this.masters = new MasterClient(addresses, CALL_TIMEOUT);
        this.client = Jangada.connect(target.masterAddresses(), CALL_TIMEOUT);
        this.costs = new CostLedger(findings, limit.load());
        this.meter = new CostMeter(masters, costs, timeline::elapsed);
    }

    /** Returns the cluster's security warnings, such as about missing certificates or a missing sandbox. */
    List<String> securityWarnings() {
        return masters.ask(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                .getWarningsList();
    }

    /** Waits until an attempt runs, so that the fault has something to hit. */
    @Override
    public Roles beforeFault(HealthProbe health) {
        Roles seen = health.roles();
        workersBeforeFault =
                Poll.forValue(this::workersIfAnyIsBusy, WORK_TIMEOUT, WORK_POLL).orElse(List.of());
        List<String> busy = workersBeforeFault.stream()
                .filter(worker -> worker.liveAttempts() > 0)
                .map(WorkerStatus::id)
                .filter(seen.workers()::contains)
                .toList();
        roles = new Roles(seen.leader(), seen.followers(), seen.workers(), busy);
        began = timeline.elapsed();
        return roles;
    }

    /** Also reads the costs, so that a loss from before a fault is never charged to that fault. */
    private Optional<List<WorkerStatus>> workersIfAnyIsBusy() {
        try {
            readCosts();
            return Optional.of(client.workers())
                    .filter(workers -> workers.stream().anyMatch(worker -> worker.liveAttempts() > 0));
        } catch (JangadaException e) {
            return Optional.empty(); // There is no leader. The next reading includes these costs.
        }
    }

    /**
     * Returns whether the nodes of a fault had work. A worker has work if it runs an attempt or holds an output. The
     * masters have work if any worker runs an attempt.
     */
    static boolean hadWork(Impact impact, List<WorkerStatus> workers) {
        Set<String> nodes = new HashSet<>(impact.touched());
        nodes.addAll(impact.unusable());
        List<WorkerStatus> affected =
                workers.stream().filter(worker -> nodes.contains(worker.id())).toList();
        boolean affectsMasters = nodes.isEmpty() || affected.size() < nodes.size();
        return affected.stream().anyMatch(worker -> worker.liveAttempts() > 0 || worker.outputs() > 0)
                || (affectsMasters && workers.stream().anyMatch(worker -> worker.liveAttempts() > 0));
    }

    /** Charges all losses so far. Throws {@link JangadaException} if no leader answers. */
    void readCosts() {
        meter.read(jobs.acknowledged());
    }

    @Override
    public void began(PlannedFault fault, Injection injection) {
        description = roles.explain(injection);
        Set<String> touched = target.workers().stream()
                .filter(injection.impact().touched()::contains)
                .collect(Collectors.toSet());
        costs.began(fault + ": " + description, touched, injection.impact().damage());
    }

    /**
     * Keeps the fault in effect until the jobs have made progress, so that the progress cannot be due to the healing.
     */
    @Override
    public void beforeHealing(PlannedFault fault, Injection injection) throws Exception {
        if (injection.impact().allowsProgress(target.masters(), target.workers())) {
            findings.performed(Check.JOBS_PROGRESS);
            for (String stall : ProgressCheck.await(this::ownJobs, limit.start())) {
                findings.violated(
                        Check.JOBS_PROGRESS,
                        "no progress for " + limit.bound().toSeconds() + " s during fault " + fault + ": "
                                + injection.description() + ": " + stall);
            }
        }
        hasMetWork = hadWork(injection.impact(), workersBeforeFault)
                && injection.hitCheck().call();
    }

    private List<JobStatus> ownJobs() {
        Set<String> own = Set.copyOf(jobs.acknowledged());
        return client.jobs(NEWEST_JOBS).stream()
                .filter(job -> own.contains(job.id()))
                .toList();
    }

    @Override
    public void healed() {
        costs.healed(timeline.elapsed());
    }

    @Override
    public void ended(PlannedFault fault) {
        costs.lasted(timeline.elapsed().minus(began));
        if (episodes.size() == MAX_FAULTS) {
            episodes.remove(0);
        }
        episodes.add(new Episode(fault.variant(), description, hasMetWork, began, timeline.elapsed()));
    }

    /** Returns how many of the faults so far met work. */
    long metWork() {
        return episodes.stream().filter(Episode::hasMetWork).count();
    }

    /** Returns the last 20,000 faults, oldest first. */
    List<InjectedFault> injected(JobWaits waits) {
        Iterator<FaultCost> each = costs.costs().iterator();
        List<InjectedFault> faults = new ArrayList<>();
        for (Episode episode : episodes) {
            FaultCost cost = each.next();
            faults.add(new InjectedFault(
                    episode.variant(),
                    episode.description(),
                    episode.hasMetWork() || cost.losses().stream().anyMatch(loss -> loss.kind() != Loss.Kind.FENCE),
                    cost,
                    waits.longest(episode.began(), episode.ended()),
                    !limit.load().overloaded(episode.began(), episode.ended()).isZero()));
        }
        return faults;
    }

    RunResult.Overload overload() {
        return new RunResult.Overload(limit.load().overloadedSince(Duration.ZERO), costs.fencesInOverload());
    }

    @Override
    public void close() {
        client.close();
        masters.close();
    }
}
