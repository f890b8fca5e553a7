package dev.jangada.simulator.schedule;

import dev.jangada.simulator.event.EventQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Generates a schedule from a seed. Each schedule enables a random subset of the fault kinds, because faults that are
 * always enabled hide each other (swarm testing: Groce et al., ISSTA 2012).
 */
public final class ScheduleGenerator {
    private static final long FAULTS_UNTIL = 7 * EventQueue.SECOND;
    private static final int DAY_SECONDS = 86_400;
    private static final double FAULT_FREE_SHARE = 0.08;

    private final SplittableRandom random;

    private ScheduleGenerator(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the schedule for {@code seed}. */
    public static Schedule generate(long seed, Schedule.Mode mode) {
        return new ScheduleGenerator(seed).schedule(seed, mode);
    }

    private Schedule schedule(long seed, Schedule.Mode mode) {
        int masters = any(1, 3, 3, 3, 3, 5);
        List<Integer> slots = new ArrayList<>();
        int workers = 1 + random.nextInt(4);
        for (int i = 0; i < workers; i++) {
            slots.add(1 + random.nextInt(2));
        }
        int hosts = 1 + random.nextInt(workers);
        int snapshotEvery = any(0, 0, 7, 20);
        List<SimJobPlan> jobs = new ArrayList<>();
        int count = any(1, 1, 2, 2, 3);
        for (int i = 0; i < count; i++) {
            jobs.add(job(i));
        }
        jobs.replaceAll(withSteps(new SplittableRandom(seed + 0x57E9)));
        jobs.replaceAll(withCheckpoints(new SplittableRandom(seed + 0xC4EC)));
        jobs.replaceAll(withRuntime(new SplittableRandom(seed + 0x4AD0)));
        boolean isFaultFree = random.nextDouble() < FAULT_FREE_SHARE;
        List<SimFault> faults = isFaultFree ? List.of() : faults(masters, workers);
        Map<RandomFault, Double> rates = isFaultFree ? Map.of() : rates();
        faults = new ScheduleGenerator(seed + 0x4E57).withDrainAndResume(faults, workers);
        faults = withUpgrade(faults, masters, new SplittableRandom(~seed));
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0x511E).withLastingFault(faults, masters, workers);
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0x5B11).withSplitWorkers(faults, hosts);
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0x4E5E).withSuspensions(faults, jobs);
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0x54A2).withContention(faults, jobs);
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0x0E57).withOverstay(faults, jobs, workers);
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0xD1E5).withKiller(faults, jobs);
        faults = isFaultFree ? faults : new ScheduleGenerator(seed + 0xE817).withMisleadingExit(faults, workers);
        return new Schedule(seed, mode, masters, slots, hosts, snapshotEvery, jobs, faults, rates, Map.of(), false);
    }

    /** Gives one job in ten between two and five steps. */
    private static UnaryOperator<SimJobPlan> withSteps(SplittableRandom random) {
        return job -> random.nextInt(10) == 0 ? job.withSteps(2 + random.nextInt(4)) : job;
    }

    /** Gives another job in ten between three and eight steps, with a checkpoint after each step or every few steps. */
    private static UnaryOperator<SimJobPlan> withCheckpoints(SplittableRandom random) {
        return job -> job.steps() == 1 && random.nextInt(9) == 0
                ? job.withSteps(3 + random.nextInt(6)).checkpointEvery(1 + 400L * random.nextInt(3))
                : job;
    }

    /** Makes one in six of the jobs with one step a runtime job. */
    private static UnaryOperator<SimJobPlan> withRuntime(SplittableRandom random) {
        return job -> job.steps() == 1 && random.nextInt(6) == 0 ? job.asRuntimeJob() : job;
    }

    private SimJobPlan job(int number) {
        SimJobPlan.Kind kind = pick(
                SimJobPlan.Kind.COUNT,
                SimJobPlan.Kind.COUNT,
                SimJobPlan.Kind.COLLECT,
                SimJobPlan.Kind.COLLECT,
                SimJobPlan.Kind.MAP_ONLY,
                SimJobPlan.Kind.SHUFFLE,
                SimJobPlan.Kind.SHUFFLE,
                SimJobPlan.Kind.POISONED,
                SimJobPlan.Kind.HOPELESS);
        boolean hasReduces = kind != SimJobPlan.Kind.MAP_ONLY;
        int maps = random.nextInt(12) == 0 ? 0 : 1 + random.nextInt(4);
        long submitAt = random.nextLong(2 * EventQueue.SECOND);
        long cancelAt = random.nextInt(7) == 0 ? submitAt + random.nextLong(4 * EventQueue.SECOND) : 0;
        return new SimJobPlan(
                number,
                kind,
                maps,
                hasReduces ? 1 + random.nextInt(3) : 0,
                submitAt,
                cancelAt,
                random.nextInt(10) > 0,
                limits(),
                1,
                0,
                false);
    }

    private SimJobPlan.Limits limits() {
        return new SimJobPlan.Limits(
                any(1, 2, 4, 4),
                any(1, 2, 5, 100, 100, 100),
                random.nextInt(4) > 0,
                any(0, 0, 1_500, 4_000),
                random.nextInt(8) == 0 ? 500 + random.nextInt(8_000) : 0,
                any(0, 0, 1, 3));
    }

    private List<SimFault> faults(int masters, int workers) {
        List<SimFault.Kind> kinds = new ArrayList<>();
        for (SimFault.Kind kind : SimFault.Kind.values()) {
            if (kind != SimFault.Kind.UPGRADE_MASTER
                    && kind != SimFault.Kind.REST_WORKER
                    && kind != SimFault.Kind.OVERSTAY_WORKER
                    && kind != SimFault.Kind.FENCE_WORKER
                    && kind != SimFault.Kind.CRASH_ALL_WORKERS
                    && kind != SimFault.Kind.REJECT_WORKER
                    && kind != SimFault.Kind.PAUSE_JOB
                    && kind != SimFault.Kind.BUG_IN_JOB
                    && kind != SimFault.Kind.KILLER_TASK
                    && !kind.isContention()
                    && !kind.isLasting()
                    && random.nextInt(3) == 0) {
                kinds.add(kind);
            }
        }
        List<SimFault> faults = new ArrayList<>();
        int count = kinds.isEmpty() ? 0 : random.nextInt(9);
        for (int i = 0; i < count; i++) {
            faults.add(fault(kinds.get(random.nextInt(kinds.size())), masters, workers));
        }
        faults.sort(Comparator.comparingLong(SimFault::at));
        return faults;
    }

    /** In one run in four, some masters start with an older version. All of them are eventually upgraded. */
    private static List<SimFault> withUpgrade(List<SimFault> faults, int masters, SplittableRandom random) {
        if (random.nextInt(4) > 0) {
            return faults;
        }
        List<SimFault> more = new ArrayList<>();
        long at = 0;
        for (int master = random.nextInt(masters); master < masters; master++) {
            long down = random.nextLong(EventQueue.SECOND);
            at += random.nextLong(FAULTS_UNTIL / masters);
            if (random.nextBoolean()) { // It restarts with the old version, possibly after others were upgraded.
                more.add(new SimFault(at, SimFault.Kind.CRASH_MASTER, master, 0, down));
                at += 2 * down;
            }
            at = Math.min(at, FAULTS_UNTIL);
            more.add(new SimFault(at, SimFault.Kind.UPGRADE_MASTER, master, 0, down));
        }
        return merge(faults, more);
    }

    /** Call this on a separate generator, so that adding this fault does not change the rest of a seed's schedule. */
    private List<SimFault> withDrainAndResume(List<SimFault> faults, int workers) {
        if (faults.isEmpty() || random.nextInt(4) > 0) {
            return faults;
        }
        return merge(faults, List.of(fault(SimFault.Kind.REST_WORKER, 1, workers)));
    }

    /**
     * In one run in four, one host stays silent or cut off until the end. Upgrades need all masters, so runs with
     * upgrades get no such fault.
     */
    private List<SimFault> withLastingFault(List<SimFault> faults, int masters, int workers) {
        SimFault.Kind kind = pick(
                SimFault.Kind.FREEZE_LEADER,
                SimFault.Kind.UNPLUG_LEADER,
                SimFault.Kind.CUT_LEADER_FROM_WORKERS,
                SimFault.Kind.FREEZE_WORKER);
        boolean hasSpare = kind == SimFault.Kind.FREEZE_WORKER ? workers > 1 : masters > 2;
        boolean hasUpgrade = faults.stream().anyMatch(fault -> fault.kind() == SimFault.Kind.UPGRADE_MASTER);
        if (!hasSpare || hasUpgrade || random.nextInt(4) > 0) {
            return faults;
        }
        return merge(faults, List.of(fault(kind, masters, workers)));
    }

    /** In one run in eight with several hosts, the workers are permanently partitioned into two groups. */
    private List<SimFault> withSplitWorkers(List<SimFault> faults, int hosts) {
        if (hosts < 2 || random.nextInt(8) > 0) {
            return faults;
        }
        return merge(faults, List.of(fault(SimFault.Kind.SPLIT_WORKERS, 1, hosts)));
    }

    /** Keeps a worker away for too long in one job in ten, and in half of the jobs with several steps. */
    private List<SimFault> withOverstay(List<SimFault> faults, List<SimJobPlan> jobs, int workers) {
        List<SimFault> more = new ArrayList<>();
        for (SimJobPlan job : jobs) {
            if (workers > 1 && random.nextInt(job.steps() > 1 ? 2 : 10) == 0) {
                long at = job.submitAt() + random.nextLong(300 * EventQueue.MILLI * job.steps());
                long late = any(0, 20, 60, 150, 500) * EventQueue.MILLI;
                more.add(new SimFault(
                        at, SimFault.Kind.OVERSTAY_WORKER, random.nextInt(workers), random.nextInt(2), late));
            }
        }
        return merge(faults, more);
    }

    /** Pauses one job in twelve, and gives as many a bug. Both are more frequent among jobs with several steps. */
    private List<SimFault> withSuspensions(List<SimFault> faults, List<SimJobPlan> jobs) {
        List<SimFault> more = new ArrayList<>();
        for (SimJobPlan job : jobs) {
            for (SimFault.Kind kind : List.of(SimFault.Kind.PAUSE_JOB, SimFault.Kind.BUG_IN_JOB)) {
                if (random.nextInt(job.steps() > 1 ? 5 : 12) == 0) {
                    long at = job.submitAt() + random.nextLong(2 * EventQueue.SECOND);
                    more.add(new SimFault(at, kind, job.number(), any(0, 0, 0, 1, job.steps() - 1, job.steps()), 0));
                }
            }
        }
        return merge(faults, more);
    }

    /** In one run in five with several jobs, the first job has long tasks, and the priority of each job changes. */
    private List<SimFault> withContention(List<SimFault> faults, List<SimJobPlan> jobs) {
        if (jobs.size() < 2 || random.nextInt(5) > 0) {
            return faults;
        }
        List<SimFault> more = new ArrayList<>();
        more.add(new SimFault(0, SimFault.Kind.LONG_JOB, 0, 0, 3 * EventQueue.SECOND));
        for (SimJobPlan job : jobs) {
            long at = job.submitAt() + random.nextLong(EventQueue.SECOND);
            more.add(new SimFault(
                    at, SimFault.Kind.SET_PRIORITY, job.number(), job.number() == 0 ? any(0, 1) : any(1, 2, 3), 0));
        }
        return merge(faults, more);
    }

    /** In one run in thirty, a task of one job kills its workers. */
    private List<SimFault> withKiller(List<SimFault> faults, List<SimJobPlan> jobs) {
        if (random.nextInt(30) > 0) {
            return faults;
        }
        long restart = any(50, 300, 3_000) * EventQueue.MILLI;
        int job = random.nextInt(jobs.size());
        int step = jobs.get(job).steps() - 1;
        return merge(faults, List.of(new SimFault(0, SimFault.Kind.KILLER_TASK, job, step, restart)));
    }

    /** In one run in eight with several workers, a port refuses connections although its outputs are not gone. */
    private List<SimFault> withMisleadingExit(List<SimFault> faults, int workers) {
        if (workers < 2 || random.nextInt(8) > 0) {
            return faults;
        }
        SimFault.Kind kind = pick(SimFault.Kind.CRASH_ALL_WORKERS, SimFault.Kind.REJECT_WORKER);
        return merge(faults, List.of(fault(kind, 1, workers)));
    }

    private SimFault fault(SimFault.Kind kind, int masters, int workers) {
        long at = random.nextLong(FAULTS_UNTIL);
        long length = any(50, 300, 1_500, 3_000, 7_000) * EventQueue.MILLI;
        int master = random.nextInt(masters);
        int worker = random.nextInt(workers);
        int nodes = masters + workers + 1;
        return switch (kind) {
            case CRASH_MASTER, UPGRADE_MASTER, PAUSE_MASTER, ELECT -> new SimFault(at, kind, master, 0, length);
            case SPLIT_MASTERS -> new SimFault(at, kind, 1 + random.nextInt(masters), 0, length);
            case JUMP_CLOCK ->
                new SimFault(
                        at, kind, master, 0, any(-3 * DAY_SECONDS, -5, 3_600, 2 * DAY_SECONDS) * EventQueue.SECOND);
            case CRASH_ALL_MASTERS, CRASH_ALL_WORKERS, PAUSE_JOB, BUG_IN_JOB, LONG_JOB, KILLER_TASK, SET_PRIORITY ->
                new SimFault(at, kind, 0, 0, length);
            case CRASH_WORKER -> new SimFault(at, kind, worker, (int) (at % 3), length);
            case OVERSTAY_WORKER,
                    FENCE_WORKER,
                    FORGET_WORKER,
                    KILL_WORKER,
                    REJECT_WORKER,
                    PAUSE_WORKER,
                    DOUBLE_WORKER,
                    DRAIN_WORKER,
                    REST_WORKER -> new SimFault(at, kind, worker, 0, length);
            case FREEZE_LEADER, UNPLUG_LEADER, CUT_LEADER_FROM_WORKERS -> new SimFault(at, kind, master, 0, 0);
            case FREEZE_WORKER -> new SimFault(at, kind, worker, 0, 0);
            case SPLIT_WORKERS -> new SimFault(at / 4, kind, Math.max(1, worker), 0, 0);
            case ISOLATE -> new SimFault(at, kind, random.nextInt(nodes), 0, length);
            case CUT, FLAP -> {
                int from = random.nextInt(nodes);
                yield new SimFault(at, kind, from, (from + 1 + random.nextInt(nodes - 1)) % nodes, length);
            }
        };
    }

    private Map<RandomFault, Double> rates() {
        Map<RandomFault, Double> rates = new TreeMap<>();
        for (RandomFault choice : RandomFault.values()) {
            if (random.nextInt(4) == 0) {
                rates.put(choice, (choice == RandomFault.PREEMPTIBLE_WORKER ? 1 : any(1, 1, 3)) * baseRate(choice));
            }
        }
        return rates;
    }

    /** Returns a probability at which jobs still make progress. */
    private static double baseRate(RandomFault choice) {
        return switch (choice) {
            case DROP_RAFT, DELAY_RAFT, DUPLICATE_RAFT -> 0.03;
            case RESET_STREAM -> 0.01;
            case DELAY_STREAM -> 0.02;
            case DROP_REQUEST, DUPLICATE_REQUEST, DROP_ANSWER -> 0.1;
            case DROP_FETCH -> 0.1;
            case FAIL_USER, FAIL_ENVIRONMENT, CRASH_EXECUTOR -> 0.05;
            case SLOW_ATTEMPT -> 0.2;
            case HANG_ATTEMPT -> 0.08;
            case LOSE_OUTPUT, CORRUPT_OUTPUT -> 0.06;
            case KILL_AFTER_REPORT, KILL_BEFORE_REPORT -> 0.03;
            case SNAPSHOT -> 0.05;
            case KILL_AFTER_PROPOSE, KILL_AFTER_APPLY, REGAIN_LEADERSHIP -> 0.01;
            case LATE_OVER -> 0.3;
            case KEEP_UNSYNCED -> 0.5;
            case BREAK_PUBLISH -> 0.2;
            case FAIL_CHECKPOINT -> 0.25;
            case LOSE_CHECKPOINT, CORRUPT_CHECKPOINT -> 0.1;
            case LATE_CHECKPOINT, NEEDS_RESOURCES -> 0.3;
            case PREEMPTIBLE_WORKER, UNDECLARED_RANDOMNESS -> 0.8;
            case SLOW_UPLOAD -> 0.2;
            case KILL_AFTER_UPLOAD -> 0.1;
        };
    }

    @SafeVarargs
    private <T> T pick(T... all) {
        return all[random.nextInt(all.length)];
    }

    private int any(int... all) {
        return all[random.nextInt(all.length)];
    }

    private static List<SimFault> merge(List<SimFault> faults, List<SimFault> more) {
        return Stream.concat(faults.stream(), more.stream())
                .sorted(Comparator.comparingLong(SimFault::at))
                .toList();
    }
}
