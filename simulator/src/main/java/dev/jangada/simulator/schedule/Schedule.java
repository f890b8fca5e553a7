package dev.jangada.simulator.schedule;

import dev.jangada.simulator.event.EventQueue;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The complete description of a simulation run. Two runs of the same schedule are identical.
 *
 * @param seed determines all delays and random faults
 * @param mode whether the faults stop
 * @param masters the number of masters
 * @param slots the number of slots of each worker
 * @param hosts the number of worker hosts; workers on one host read each other's files directly
 * @param snapshotEvery the number of entries between snapshots; 0 for random snapshots only
 * @param jobs the jobs that clients submit
 * @param faults the faults that occur at fixed times
 * @param rates the probability of each random fault, from 0 to 1; an absent fault never occurs
 * @param choices the exact random faults that occur, if {@code isExplicit}
 * @param isExplicit whether {@code choices} is used instead of {@code rates}
 */
public record Schedule(
        long seed,
        Mode mode,
        int masters,
        List<Integer> slots,
        int hosts,
        int snapshotEvery,
        List<SimJobPlan> jobs,
        List<SimFault> faults,
        Map<RandomFault, Double> rates,
        Map<Long, RandomFault> choices,
        boolean isExplicit) {
    private static final long FAULTS_END = 8 * EventQueue.SECOND;
    private static final long SAFETY_END = 12 * EventQueue.SECOND;
    private static final long LIVENESS_END = 300 * EventQueue.SECOND;

    /** Selects the properties that a run checks. */
    public enum Mode {
        /** Faults never stop; only safety is checked. */
        SAFETY,
        /** Faults stop after a while, and every job must then end. */
        LIVENESS;

        /** Returns the default mode of a seed. Consecutive seeds alternate. */
        public static Mode of(long seed) {
            return seed % 2 == 0 ? SAFETY : LIVENESS;
        }
    }

    public Schedule {
        slots = List.copyOf(slots);
        jobs = List.copyOf(jobs);
        faults = List.copyOf(faults);
    }

    public double rate(RandomFault choice) {
        return rates.getOrDefault(choice, 0.0);
    }

    public int workers() {
        return slots.size();
    }

    /** Returns whether a master starts with an older version and is upgraded later. */
    public boolean isUpgraded(int master) {
        return upgrades().anyMatch(fault -> fault.target() % masters == master);
    }

    /** Returns whether any master starts with an older version. */
    public boolean hasUpgrades() {
        return upgrades().findAny().isPresent();
    }

    private Stream<SimFault> upgrades() {
        return faults.stream().filter(fault -> fault.kind() == SimFault.Kind.UPGRADE_MASTER);
    }

    /** Returns whether the schedule has no faults at all. */
    public boolean isFaultFree() {
        return faults.isEmpty() && rates.isEmpty() && choices.isEmpty();
    }

    /** Returns the time before which nothing breaks, in microseconds. A random fault may occur at any time. */
    public long firstFaultAt() {
        return rates.isEmpty() && choices.isEmpty()
                ? faults.stream()
                        .filter(fault -> !fault.kind().isContention())
                        .mapToLong(SimFault::at)
                        .min()
                        .orElse(Long.MAX_VALUE)
                : 0;
    }

    /**
     * Returns the time at which faults stop, in microseconds. A schedule that is written by hand may end with a fault
     * that is later than any generated one. Faults then stop when that one ends.
     */
    public long healAt() {
        if (mode != Mode.LIVENESS) {
            return Long.MAX_VALUE;
        }
        SimFault last = faults.isEmpty() ? null : faults.get(faults.size() - 1);
        return last != null && last.at() > 2 * SAFETY_END ? last.at() + last.length() : FAULTS_END;
    }

    /** Returns the latest end of the run, in microseconds. In liveness mode, every job must have ended by then. */
    public long endAt() {
        boolean overstays = faults.stream().anyMatch(fault -> fault.kind() == SimFault.Kind.OVERSTAY_WORKER);
        return mode == Mode.LIVENESS ? LIVENESS_END : overstays ? 2 * SAFETY_END : SAFETY_END;
    }

    /**
     * Returns a hash of everything except the seed. It shows whether two versions generate the same schedule from a
     * seed.
     */
    public String configuration() {
        long hash = EventQueue.mix(
                ScheduleFormat.write(this).replaceFirst("seed .*\n", "").hashCode());
        return Long.toHexString(hash);
    }

    public Schedule withFaults(List<SimFault> fewer) {
        return new Schedule(seed, mode, masters, slots, hosts, snapshotEvery, jobs, fewer, rates, choices, isExplicit);
    }

    public Schedule withJobs(List<SimJobPlan> fewer) {
        return new Schedule(
                seed, mode, masters, slots, hosts, snapshotEvery, fewer, faults, rates, choices, isExplicit);
    }

    public Schedule withChoices(Map<Long, RandomFault> exactly) {
        return new Schedule(seed, mode, masters, slots, hosts, snapshotEvery, jobs, faults, Map.of(), exactly, true);
    }

    public Schedule withSlots(List<Integer> fewer) {
        return new Schedule(seed, mode, masters, fewer, hosts, snapshotEvery, jobs, faults, rates, choices, isExplicit);
    }

    public Schedule withMasters(int fewer) {
        return new Schedule(seed, mode, fewer, slots, hosts, snapshotEvery, jobs, faults, rates, choices, isExplicit);
    }
}
