package dev.jangada.simulator.schedule;

import dev.jangada.simulator.event.EventQueue;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Everything about a run. Two runs of one schedule are the same.
 *
 * @param seed decides what the rest leaves open
 * @param mode whether faults end
 * @param masters how many masters
 * @param slots the slots of each worker
 * @param machines on how many machines the workers are; those of one machine read each other's files
 * @param snapshotEvery a master takes a snapshot after so many entries; 0: by chance only
 * @param jobs what clients want
 * @param faults faults at times of their own
 * @param rates how often each choice goes wrong, from 0 to 1; those that never do are absent
 * @param choices where {@code isExplicit}: exactly what goes wrong by chance
 * @param isExplicit whether {@code choices} stands instead of {@code rates}
 */
public record Schedule(
        long seed,
        Mode mode,
        int masters,
        List<Integer> slots,
        int machines,
        int snapshotEvery,
        List<SimJobPlan> jobs,
        List<SimFault> faults,
        Map<RandomFault, Double> rates,
        Map<Long, RandomFault> choices,
        boolean isExplicit) {
    private static final long FAULTS_END = 8 * EventQueue.SECOND;
    private static final long SAFETY_END = 12 * EventQueue.SECOND;
    private static final long LIVENESS_END = 300 * EventQueue.SECOND;

    /** Names the level of inspection. */
    public enum Mode {
        /** Faults never stop; only safety is checked. */
        SAFETY,
        /** After a while faults stop, and every job must end. */
        LIVENESS;

        /** The mode in which a seed is run if nobody says otherwise: each in turn. */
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

    /** Whether a master begins as the version before, and is upgraded later. */
    public boolean isUpgraded(int master) {
        return upgrades().anyMatch(fault -> fault.target() % masters == master);
    }

    /** Whether any master begins as the version before. */
    public boolean hasUpgrades() {
        return upgrades().findAny().isPresent();
    }

    private Stream<SimFault> upgrades() {
        return faults.stream().filter(fault -> fault.kind() == SimFault.Kind.UPGRADE_MASTER);
    }

    /** Whether workers probe their links. Other faults end before the probes could confirm a cut. */
    public boolean hasProbes() {
        return faults.stream().anyMatch(fault -> fault.kind() == SimFault.Kind.SPLIT_WORKERS);
    }

    /** Whether nothing goes wrong at all. */
    public boolean isFaultFree() {
        return faults.isEmpty() && rates.isEmpty() && choices.isEmpty();
    }

    /** From when on nothing goes wrong, in µs. */
    public long healAt() {
        return mode == Mode.LIVENESS ? FAULTS_END : Long.MAX_VALUE;
    }

    /** When the run ends at the latest, in µs; in liveness mode every job must have ended by then. */
    public long endAt() {
        return mode == Mode.LIVENESS ? LIVENESS_END : SAFETY_END;
    }

    /** A hash of all but the seed, for people to compare configurations. */
    public String configuration() {
        long hash = EventQueue.mix(
                ScheduleFormat.write(this).replaceFirst("seed .*\n", "").hashCode());
        return Long.toHexString(hash);
    }

    public Schedule withFaults(List<SimFault> fewer) {
        return new Schedule(
                seed, mode, masters, slots, machines, snapshotEvery, jobs, fewer, rates, choices, isExplicit);
    }

    public Schedule withJobs(List<SimJobPlan> fewer) {
        return new Schedule(
                seed, mode, masters, slots, machines, snapshotEvery, fewer, faults, rates, choices, isExplicit);
    }

    public Schedule withChoices(Map<Long, RandomFault> exactly) {
        return new Schedule(seed, mode, masters, slots, machines, snapshotEvery, jobs, faults, Map.of(), exactly, true);
    }

    public Schedule withSlots(List<Integer> fewer) {
        return new Schedule(
                seed, mode, masters, fewer, machines, snapshotEvery, jobs, faults, rates, choices, isExplicit);
    }

    public Schedule withMasters(int fewer) {
        return new Schedule(
                seed, mode, fewer, slots, machines, snapshotEvery, jobs, faults, rates, choices, isExplicit);
    }
}
