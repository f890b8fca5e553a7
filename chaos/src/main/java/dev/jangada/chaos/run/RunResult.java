package dev.jangada.chaos.run;

import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.client.MastersStatus.Failover;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The result of a chaos run.
 *
 * @param plan the run's parameters
 * @param target a description of the cluster
 * @param timeline the events of the run
 * @param findings the results of the checks
 * @param ends the number of jobs in each final state
 * @param faults the injected faults and their costs
 */
public record RunResult(
        ChaosRun.Plan plan,
        String target,
        Timeline timeline,
        CheckResults findings,
        Map<String, Integer> ends,
        Faults faults) {
    /**
     * The injected faults and their costs.
     *
     * @param done the variant of each injected fault
     * @param skipped the requested kinds that were unavailable, with the reasons
     * @param failovers the leader changes
     * @param recoveries the time from each healing until the cluster was healthy
     * @param resumed the duration of the probe job after each recovery
     * @param costs the fences and the repeated work of each fault
     */
    public record Faults(
            List<Variant> done,
            Map<FaultKind, String> skipped,
            List<Failover> failovers,
            List<Duration> recoveries,
            List<Duration> resumed,
            List<FaultCost> costs) {}

    /** Returns whether all checks passed. */
    public boolean passed() {
        return findings.violations().isEmpty();
    }

    /** Returns the number of jobs that were seen to end. */
    public int jobs() {
        return ends.values().stream().mapToInt(Integer::intValue).sum();
    }
}
