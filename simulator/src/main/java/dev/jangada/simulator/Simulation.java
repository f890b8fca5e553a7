package dev.jangada.simulator;

import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.event.SimProcess;
import dev.jangada.simulator.model.RaftEntry;
import dev.jangada.simulator.model.SeededRandom;
import dev.jangada.simulator.model.SimNetwork;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.SimJobPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One run of one schedule. It creates the simulated processes, runs the events and returns the first violation. A run
 * uses a single thread.
 */
public final class Simulation {
    /** The cluster's id. */
    static final String CLUSTER = "sim";

    static final long EPOCH_MILLIS = 1_700_000_000_000L;
    private static final long SETTLE = 15 * EventQueue.SECOND;
    private static final long CHECK_INTERVAL = 300 * EventQueue.MILLI;

    private final Schedule schedule;
    private final boolean isThorough;
    private final EventQueue events;
    private final SeededRandom random;
    private final SimNetwork network;
    private final SimStorage storage;
    private final Checker checker;
    private final FaultCostChecker costs = new FaultCostChecker(this);
    private final ExitChecker exits = new ExitChecker(this);
    private final Coverage.Counts coverage = new Coverage.Counts();
    private final List<SimMaster> masters = new ArrayList<>();
    private final List<SimWorker> firstWorkers = new ArrayList<>();
    private final List<SimWorker> workers = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final Map<String, SimJobPlan> plans = new HashMap<>();

    private Simulation(Schedule schedule, Inspection look) {
        this.schedule = schedule;
        this.isThorough = look == Inspection.THOROUGH;
        this.events = new EventQueue(look == Inspection.VERBOSE);
        this.random = new SeededRandom(schedule, events);
        int doubles = schedule.masters() + schedule.workers() + 1;
        this.network = new SimNetwork(doubles + schedule.workers(), events, random);
        this.storage = new SimStorage(this);
        this.checker = new Checker(this);
        schedule.jobs().forEach(job -> plans.put(job.name(), job));
        for (int i = 0; i < schedule.masters(); i++) {
            masters.add(new SimMaster(i, this));
        }
        for (int i = 0; i < schedule.workers(); i++) {
            firstWorkers.add(new SimWorker(
                    schedule.masters() + i, "w" + i, schedule.slots().get(i), i % schedule.hosts(), this));
        }
        workers.addAll(firstWorkers);
        int client = schedule.masters() + schedule.workers();
        schedule.jobs().forEach(job -> clients.add(new SimClient(this, job, client)));
    }

    /**
     * The result of a run.
     *
     * @param violation the first violated check, if any
     * @param trace a hash of all events
     * @param events the number of events
     * @param entries the number of committed log entries
     * @param jobsEnded the number of jobs that reached a final state
     * @param coverage the rare situations that were reached
     * @param choices the random faults that occurred
     * @param lines the last lines of the log, if the run was verbose
     */
    public record Result(
            Optional<Violation> violation,
            long trace,
            long events,
            long entries,
            int jobsEnded,
            Coverage.Counts coverage,
            Map<Long, RandomFault> choices,
            List<String> lines) {}

    /** Runs {@code schedule} to its end, or to the first violation. */
    public static Result run(Schedule schedule) {
        return run(schedule, Inspection.NORMAL);
    }

    /** Selects how much is checked and logged. It does not affect the course of the run. */
    public enum Inspection {
        /** Checks every entry on the first replica that applies it, and every fourth entry on the others. */
        NORMAL,
        /** Checks every entry on every replica. */
        THOROUGH,
        /** Checks like {@link #NORMAL} and logs every event. */
        VERBOSE
    }

    /** Runs {@code schedule} with the given level of inspection. */
    public static Result run(Schedule schedule, Inspection look) {
        return new Simulation(schedule, look).run();
    }

    /** Runs {@code schedule}, and returns the committed log. */
    public static List<RaftEntry> log(Schedule schedule) {
        Simulation simulation = new Simulation(schedule, Inspection.NORMAL);
        simulation.simulate();
        return simulation.checker.log;
    }

    private Result run() {
        Optional<Violation> violation = Optional.empty();
        try {
            simulate();
        } catch (Violation e) {
            violation = Optional.of(e);
        } catch (RuntimeException e) {
            violation = Optional.of(new Violation(SimCheck.NO_CRASH, e.toString(), e));
        }
        violation.ifPresent(found -> events.log("VIOLATION " + found.getMessage()));
        List<String> lines = new ArrayList<>();
        events.lines().forEach(lines::add);
        return new Result(
                violation,
                events.trace(),
                events.eventCount(),
                checker.committed(),
                endedJobs(),
                coverage,
                random.occurred(),
                lines);
    }

    private void simulate() {
        masters.forEach(SimMaster::start);
        firstWorkers.forEach(SimWorker::start);
        clients.forEach(SimClient::start);
        new FaultInjector(this).plan();
        long end = schedule.endAt();
        boolean isHealed = schedule.mode() == Schedule.Mode.LIVENESS;
        long look = 0;
        while (events.step(end)) {
            if (events.now() >= look) {
                look = events.now() + CHECK_INTERVAL;
                checker.shadow().steps().checkReleased();
                checker.checkShares();
                if (mayEnd()) {
                    // A worker may return late with its outputs, and learns only from the leader that it can delete
                    // them.
                    end = Math.min(isAnyWorkerAway() ? schedule.endAt() : end, events.now() + SETTLE);
                    if (!isHealed || (checker.isFormatAgreed() && checker.leak().isEmpty())) {
                        break;
                    }
                }
            }
        }
        if (isHealed) {
            for (SimClient client : clients) {
                SimCheck.EVERY_JOB_ENDS.require(
                        client.isDone(),
                        "one of " + clients.size() + " jobs has not ended "
                                + (events.now() - schedule.healAt()) / 1_000_000 + " s after the last fault: "
                                + client.job());
            }
        }
        checker.finish(isHealed);
    }

    private boolean mayEnd() {
        if (events.now() < schedule.healAt() && schedule.mode() == Schedule.Mode.LIVENESS) {
            return false;
        }
        return clients.stream().allMatch(SimClient::isDone);
    }

    private boolean isAnyWorkerAway() {
        return workers().stream().anyMatch(worker -> {
            SimSession session = worker.session();
            return session != null
                    && !worker.isPermanentlyDown()
                    && (worker.isPaused() || !session.core().isAttached());
        });
    }

    private int endedJobs() {
        return (int) checker.shadow().jobsById().values().stream()
                .filter(job -> job.state().isEnded())
                .count();
    }

    /** Returns whether every replica is checked after every entry. */
    boolean isThorough() {
        return isThorough;
    }

    Schedule schedule() {
        return schedule;
    }

    EventQueue events() {
        return events;
    }

    SeededRandom random() {
        return random;
    }

    SimNetwork network() {
        return network;
    }

    SimStorage storage() {
        return storage;
    }

    Checker checker() {
        return checker;
    }

    FaultCostChecker costs() {
        return costs;
    }

    ExitChecker exits() {
        return exits;
    }

    /** Returns the master at an address, which is its id. */
    SimMaster master(String address) {
        return masters.get(Integer.parseInt(address.substring(1)));
    }

    List<SimMaster> masters() {
        return masters;
    }

    /** Returns the live master that has applied the most entries. */
    Optional<SimMaster> furthestMaster() {
        return masters.stream()
                .filter(SimProcess::isAlive)
                .max(Comparator.comparingLong(master -> master.core().appliedIndex()));
    }

    /** Returns the workers that the schedule defines. */
    List<SimWorker> firstWorkers() {
        return firstWorkers;
    }

    /** Returns all workers, including those started with a duplicate id. */
    List<SimWorker> workers() {
        return workers;
    }

    SimWorker workerAt(int node) {
        for (SimWorker worker : workers) {
            if (worker.node() == node) {
                return worker;
            }
        }
        throw new IllegalStateException("no worker is at node " + node);
    }

    /** Starts a second process with the id of {@code worker}, unless that was done before. */
    void startDuplicateWorker(SimWorker worker) {
        int node = worker.node() + schedule.workers() + 1;
        if (workers.stream().noneMatch(other -> other.node() == node)) {
            SimWorker other = new SimWorker(node, worker.id(), worker.slots(), node % schedule.hosts(), this);
            workers.add(other);
            other.start();
        }
    }

    SimJobPlan plan(String name) {
        SimJobPlan plan = plans.get(name);
        if (plan == null) {
            throw new Violation(SimCheck.ACKNOWLEDGED_IS_KEPT, "the schedule has no job named " + name);
        }
        return plan;
    }

    void cover(Coverage branch) {
        coverage.hit(branch);
    }
}
