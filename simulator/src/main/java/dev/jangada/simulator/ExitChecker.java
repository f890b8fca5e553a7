package dev.jangada.simulator;

import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.event.Event;
import dev.jangada.core.policy.OutputWait;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.SimFault;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Checks that the end of a worker's process is acted on before the timers for silence expire, that a failover does not
 * lengthen those timers, and that a leader is deceived at most once about each process. Owned by the simulation's
 * thread.
 */
final class ExitChecker {
    /** The timers take 2 s after a broken connection, 10 s under a new leader, and 9.5 s more for the outputs. */
    private static final long SUSPECTED_WITHIN = 1_500 * EventQueue.MILLI;

    private static final long SUSPECTED_BY_NEW_LEADER_WITHIN = 4 * EventQueue.SECOND;
    private static final long GIVEN_UP_WITHIN = 8 * EventQueue.SECOND;

    /** A job that has just begun to need the outputs gives them up at the next tick. */
    private static final long TWO_TICKS = 400 * EventQueue.MILLI;

    /** With other faults the evidence may be late, or the outputs worth a long wait. */
    private static final Set<SimFault.Kind> HARMLESS = EnumSet.of(
            SimFault.Kind.CRASH_WORKER,
            SimFault.Kind.KILL_WORKER,
            SimFault.Kind.OVERSTAY_WORKER,
            SimFault.Kind.KILLER_TASK,
            SimFault.Kind.CRASH_MASTER,
            SimFault.Kind.LONG_JOB,
            SimFault.Kind.SET_PRIORITY);

    private static final Set<RandomFault> DELAYING = EnumSet.of(
            RandomFault.DROP_RAFT,
            RandomFault.DELAY_RAFT,
            RandomFault.RESET_STREAM,
            RandomFault.DELAY_STREAM,
            RandomFault.SLOW_ATTEMPT,
            RandomFault.HANG_ATTEMPT,
            RandomFault.KILL_AFTER_PROPOSE,
            RandomFault.KILL_AFTER_APPLY,
            RandomFault.REGAIN_LEADERSHIP);

    private final Simulation sim;

    /** The workers that have joined before any attempt committed. They have run beside each holder of outputs. */
    private final Set<SimWorker> founders = new HashSet<>();

    private final Map<WorkerId, String> incarnations = new HashMap<>();
    private final Map<WorkerId, Integer> returns = new HashMap<>();

    /** The processes that the current leader has taken for ended. */
    private final Set<String> takenForEnded = new HashSet<>();

    private boolean hasCommits;
    private long leaders;

    ExitChecker(Simulation sim) {
        this.sim = sim;
    }

    void welcomed(SimWorker worker) {
        if (!hasCommits) {
            founders.add(worker);
        }
    }

    void died(SimWorker worker) {
        // The survivors may still be looking for the leader. Its own deadline then applies.
        if (sim.workers().stream().anyMatch(this::isWitness)) {
            expect(worker, SUSPECTED_WITHIN);
        }
    }

    /** Records that a master has begun to lead. */
    void leading() {
        leaders++;
        sim.workers().stream()
                .filter(worker -> !worker.isAlive())
                .forEach(worker -> expect(worker, SUSPECTED_BY_NEW_LEADER_WITHIN));
    }

    private void expect(SimWorker dead, long suspectedWithin) {
        if (!isCheckable(sim.schedule())) {
            return;
        }
        long life = dead.generation();
        Absence absence =
                new Absence(new WorkerId(dead.id()), () -> !dead.isAlive() && dead.generation() == life, leaders);
        sim.events()
                .schedule(
                        suspectedWithin,
                        "check exit",
                        () -> SimCheck.EXIT_IS_ACTED_ON.require(
                                !holds(absence, (state, worker) -> worker.isTrusted()),
                                dead.id() + " has ended, and is still trusted"));
        expectGivenUp(absence, SimCheck.EXIT_IS_ACTED_ON);
    }

    private void expectGivenUp(Absence absence, SimCheck check) {
        sim.events().schedule(GIVEN_UP_WITHIN, "check outputs", () -> {
            if (holds(absence, ExitChecker::holdsUpAJob)) {
                sim.events()
                        .schedule(
                                TWO_TICKS,
                                "check outputs",
                                () -> check.require(
                                        !holds(absence, ExitChecker::holdsUpAJob),
                                        "a job still waits for the outputs of " + absence.worker()));
            }
        });
    }

    /** The time in which a worker stays away, and the same master leads. */
    private record Absence(WorkerId worker, BooleanSupplier lasts, long leader) {}

    private void missedNewLeader(WorkerId worker) {
        if (isCheckable(sim.schedule())) {
            int before = returns.getOrDefault(worker, 0);
            Absence absence = new Absence(worker, () -> returns.getOrDefault(worker, 0) == before, leaders);
            expectGivenUp(absence, SimCheck.FAILOVER_ADDS_NO_WAIT);
        }
    }

    private static boolean holdsUpAJob(ClusterState state, Worker worker) {
        return worker.isSuspected()
                && state.liveJobs().stream().anyMatch(job -> OutputWait.isHeldUpBy(state, job, worker));
    }

    /** Tests a claim about the leader's state. It is false if the absence is over, or the leader could not act. */
    private boolean holds(Absence absence, BiPredicate<ClusterState, Worker> claim) {
        Optional<SimMaster> leader = sim.masters().stream()
                .filter(master -> master.leadingTerm() > 0)
                .findFirst();
        if (!absence.lasts().getAsBoolean()
                || absence.leader() != leaders
                || leader.isEmpty()
                || sim.workers().stream().noneMatch(this::isWitness)) {
            return false;
        }
        return leader.get()
                .core()
                .read(state -> state.worker(absence.worker())
                        .filter(worker -> claim.test(state, worker))
                        .isPresent());
    }

    private boolean isWitness(SimWorker worker) {
        SimSession session = worker.session();
        return founders.contains(worker)
                && !sim.costs().isTouched(worker)
                && session != null
                && session.core().isAttached();
    }

    /** One crash of a master leaves a majority, or else is followed by a new term. */
    private static boolean isCheckable(Schedule schedule) {
        long crashes = schedule.faults().stream()
                .filter(fault -> fault.kind() == SimFault.Kind.CRASH_MASTER)
                .count();
        return crashes <= 1
                && schedule.faults().stream().allMatch(fault -> HARMLESS.contains(fault.kind()))
                && Collections.disjoint(schedule.rates().keySet(), DELAYING)
                && Collections.disjoint(schedule.choices().values(), DELAYING);
    }

    void onEvent(Event event) {
        if (event instanceof Event.AttemptCommitted) {
            hasCommits = true;
        } else if (event instanceof Event.TermBegan) {
            takenForEnded.clear();
        } else if (event instanceof Event.WorkerRegistered registered) {
            incarnations.put(registered.worker().worker(), registered.incarnation());
            returns.merge(registered.worker().worker(), 1, Integer::sum);
        } else if (event instanceof Event.WorkerReturned returned) {
            incarnations.put(returned.worker().worker(), returned.incarnation());
            returns.merge(returned.worker().worker(), 1, Integer::sum);
            if (takenForEnded.contains(returned.incarnation())) {
                sim.cover(Coverage.EXIT_DISPROVED);
            }
        } else if (event instanceof Event.WorkerSuspected suspected
                && suspected.reason().kind() == WorkerLoss.Kind.MISSED_NEW_LEADER) {
            missedNewLeader(suspected.worker().worker());
        } else if (event instanceof Event.WorkerSuspected suspected && isBeforeTheTimer(suspected.reason())) {
            sim.cover(Coverage.EXIT_DETECTED);
            SimCheck.WRONG_EVIDENCE_IS_NOT_REPEATED.require(
                    takenForEnded.add(
                            incarnations.getOrDefault(suspected.worker().worker(), "")),
                    suspected.worker() + " is taken for ended a second time");
        }
    }

    private static boolean isBeforeTheTimer(WorkerLoss loss) {
        return loss.kind() == WorkerLoss.Kind.DISCONNECTED
                && loss.silentMillis() <= LeaderSettings.DEFAULT.detachedGrace().toMillis();
    }
}
