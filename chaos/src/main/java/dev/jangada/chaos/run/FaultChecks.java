package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.CostLedger;
import dev.jangada.chaos.check.CostMeter;
import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.ProgressCheck;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.run.Timeline.Kind;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.GetStatusRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Performs check I (the cost of faults) and check J (progress) around each fault. Used by the thread of the
 * {@link FaultLoop}.
 */
final class FaultChecks implements FaultLoop.Observer, AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);

    /** Far more than the number of jobs that a run has live at once. */
    private static final int NEWEST_JOBS = 100;

    private final ChaosTarget target;
    private final JobLedger jobs;
    private final Timeline timeline;
    private final CheckResults findings;
    private final Duration bound;
    private final MasterClient masters;
    private final Jangada client;
    private final CostLedger costs;
    private final CostMeter meter;

    /**
     * Connects to a running target.
     *
     * @param bound how long a job may make no progress
     */
    FaultChecks(ChaosTarget target, JobLedger jobs, Timeline timeline, CheckResults findings, Duration bound) {
        this.target = target;
        this.jobs = jobs;
        this.timeline = timeline;
        this.findings = findings;
        this.bound = bound;
        MasterAddresses addresses = MasterAddresses.parse(target.masterAddresses());
        this.masters = new MasterClient(addresses, CALL_TIMEOUT);
        this.client = Jangada.connect(addresses, CALL_TIMEOUT, CALL_TIMEOUT);
        this.costs = new CostLedger(findings);
        this.meter = new CostMeter(masters, target.workers(), costs, timeline::elapsed);
    }

    /** Returns the cluster's security warnings, such as about missing certificates or a missing sandbox. */
    List<String> securityWarnings() {
        return masters.ask(ClientGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance())
                .getWarningsList();
    }

    @Override
    public void beforeFault() {
        try {
            readCosts();
        } catch (JangadaException e) {
            timeline.add(Kind.NOTE, "the costs will be read later: " + e.getMessage());
        }
    }

    /** Charges all losses so far. Throws {@link JangadaException} if no leader answers. */
    void readCosts() {
        meter.read(jobs.acknowledged());
    }

    @Override
    public void began(PlannedFault fault, Injection injection) {
        Set<String> touched = target.workers().stream()
                .filter(injection.impact().touched()::contains)
                .collect(Collectors.toSet());
        costs.began(
                fault + ": " + injection.description(),
                touched,
                injection.impact().allowsRollback());
    }

    /**
     * Keeps the fault in effect until the jobs have made progress, so that the progress cannot be due to the healing.
     */
    @Override
    public void beforeHealing(PlannedFault fault, Injection injection) throws InterruptedException {
        if (injection.impact().allowsProgress(target.masters(), target.workers())) {
            findings.performed(Check.JOBS_PROGRESS);
            for (String stall : ProgressCheck.await(this::ownJobs, bound)) {
                findings.violated(
                        Check.JOBS_PROGRESS,
                        "no progress for " + bound.toSeconds() + " s during fault " + fault + ": "
                                + injection.description() + ": " + stall);
            }
        }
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

    List<FaultCost> costs() {
        return costs.costs();
    }

    @Override
    public void close() {
        client.close();
        masters.close();
    }
}
