package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.Loss;
import dev.jangada.chaos.fault.FaultKind;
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
 * @param overload the overload of the machine
 */
public record RunResult(
        ChaosRun.Plan plan,
        String target,
        Timeline timeline,
        CheckResults findings,
        Map<String, Integer> ends,
        Faults faults,
        Overload overload) {
    /**
     * The overload of the machine during a run.
     *
     * @param time how long it lasted in total
     * @param fences the fences that followed it and that no fault explains
     */
    public record Overload(Duration time, List<Loss> fences) {}

    /**
     * The injected faults and their costs.
     *
     * @param injected every fault, also those that hit nothing
     * @param skipped the requested kinds that were unavailable, with the reasons
     * @param failovers the leader changes
     * @param recoveries the time from each healing until the cluster was healthy
     * @param resumed the duration of the probe job after each recovery
     */
    public record Faults(
            List<InjectedFault> injected,
            Map<FaultKind, String> skipped,
            List<Failover> failovers,
            List<Duration> recoveries,
            List<Duration> resumed) {
        /** Returns the faults that count. */
        public List<InjectedFault> hits() {
            return injected.stream().filter(InjectedFault::hasHit).toList();
        }
    }

    /** What a run shows about the cluster. */
    public enum Outcome {
        /** All checks passed, at least one fault hit, and at least one output was compared. */
        PASSED,
        /** A check failed. */
        FAILED,
        /** No check failed, but a worker that no fault touched was lost while the machine was overloaded. */
        INCONCLUSIVE,
        /** No check failed, but no fault hit, or no output was compared. */
        NOT_TESTED
    }

    /** Returns the outcome. A violation always makes it {@link Outcome#FAILED}. */
    public Outcome outcome() {
        if (!findings.violations().isEmpty()) {
            return Outcome.FAILED;
        }
        if (faults.hits().isEmpty() || findings.timesPerformed(Check.OUTPUT_CORRECT) == 0) {
            return Outcome.NOT_TESTED;
        }
        return overload.fences().isEmpty() ? Outcome.PASSED : Outcome.INCONCLUSIVE;
    }

    /** Returns the number of jobs that were seen to end. */
    public int jobs() {
        return ends.values().stream().mapToInt(Integer::intValue).sum();
    }
}
