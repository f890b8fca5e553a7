package dev.jangada.core.policy;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the workers whose process has ended: they have no connection to the leader, and their data port refuses new
 * ones. Other workers, the <i>witnesses</i>, try the port, because a firewall need not let the masters reach it.
 *
 * <p>The evidence can be wrong. It only shortens the waits of {@link Liveness} and {@link OutputWait}, and decides
 * nothing that their timers could not decide too.
 *
 * <p>Holds one entry for each worker. Use one instance for each term. All times are log times. Not replicated and not
 * thread-safe.
 */
public final class ExitDetector {
    /** A firewall that rejects one link deceives one witness. */
    private static final int WITNESSES = 2;

    /**
     * How long weaker evidence must stand: that of one witness, or that about a worker which has never connected to
     * this leader. In that time another witness can object, or the worker can arrive.
     */
    static final long OBJECTION_MILLIS = 300;

    /** The kernel closes the sockets of a process one after another, so the first probe may be accepted. */
    private static final long FIRST_PAUSE_MILLIS = 40;

    private static final long MAX_PAUSE_MILLIS = 60_000;

    /** A witness uses a thread for each probe. */
    static final int MAX_PROBES_PER_WITNESS = 16;

    /** A witness answers within 8 s, or never. */
    private static final long PROBE_TIMEOUT_MILLIS = 10_000;

    private final Map<Long, OpenProbe> open = new LinkedHashMap<>();
    private Map<WorkerId, WorkerProcess> processes = new LinkedHashMap<>();
    private long lastId;
    private int nextWitness;

    /** Asks {@code witness} to connect to {@code address}. The id is positive. */
    public record Probe(long id, WorkerId witness, String address) {}

    /** What a witness has found. */
    public enum Answer {
        /** The port accepts connections, as it also does while its process is paused. */
        ACCEPTED,
        /** The port refuses connections. */
        REFUSED,
        /** The probe has failed in another way, which proves nothing. */
        UNKNOWN
    }

    private record OpenProbe(WorkerId witness, Inquiry inquiry, int round, long askedMillis) {}

    private record Refusal(int round, long atMillis) {}

    /** What this leader knows of the current process of a worker. */
    private static final class WorkerProcess {
        private final String incarnation;
        private boolean hasConnected;
        private boolean wasMistakenForEnded;

        /** The latest time at which it is known to have run. */
        private long aliveMillis = Long.MIN_VALUE;

        private @Nullable Inquiry inquiry;

        WorkerProcess(String incarnation) {
            this.incarnation = incarnation;
        }

        boolean hasEnded() {
            return inquiry != null && inquiry.hasEnded;
        }
    }

    /** The evidence about one absence of a process. It is collected in rounds, with pauses that double. */
    private static final class Inquiry {
        private final long beganMillis;
        private final Set<WorkerId> askedInRound = new LinkedHashSet<>();
        private final Map<WorkerId, Refusal> refusals = new LinkedHashMap<>();
        private int round;
        private int lastAcceptedRound = -1;
        private long roundBeganMillis;
        private long pauseMillis = FIRST_PAUSE_MILLIS;
        private boolean hasEnded;

        Inquiry(long beganMillis) {
            this.beganMillis = beganMillis;
        }

        void advance(long nowMillis) {
            if (askedInRound.isEmpty()) {
                roundBeganMillis = nowMillis;
            } else if (nowMillis - roundBeganMillis >= pauseMillis) {
                round++;
                askedInRound.clear();
                roundBeganMillis = nowMillis;
                pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * pauseMillis);
            }
        }

        boolean isConclusive(boolean hasConnectionBroken, long nowMillis) {
            return (hasConnectionBroken && refusals.size() >= WITNESSES)
                    || refusals.values().stream().anyMatch(each -> nowMillis - each.atMillis() >= OBJECTION_MILLIS);
        }
    }

    /**
     * Records that a process has greeted this leader. If it was taken for ended, its port is not believed again.
     * Otherwise:
     *
     * <ol>
     *   <li>A firewall rejects the connections to w1, and a proxy breaks its session every minute.
     *   <li>Each time w1 loses its attempts and its outputs, although it is back a moment later.
     * </ol>
     */
    public void greeted(WorkerId worker, String incarnation) {
        WorkerProcess process = processes.get(worker);
        if (process != null) {
            process.wasMistakenForEnded |= process.hasEnded() && process.incarnation.equals(incarnation);
            process.inquiry = null;
        }
    }

    /**
     * Weighs the evidence, and returns the probes to send.
     *
     * @param connected the workers with an open connection to this leader
     * @param running the time of the last message of each worker that the leader hears
     */
    public List<Probe> review(
            ClusterState state, Set<WorkerId> connected, Map<WorkerId, Long> running, long nowMillis) {
        open.values().removeIf(probe -> nowMillis - probe.askedMillis() > PROBE_TIMEOUT_MILLIS);
        Map<WorkerId, WorkerProcess> current = new LinkedHashMap<>();
        Map<Worker, Inquiry> undecided = new LinkedHashMap<>();
        for (Worker worker : state.workers()) {
            WorkerProcess process = processOf(worker);
            current.put(worker.id(), process);
            process.aliveMillis = running.getOrDefault(worker.id(), process.aliveMillis);
            if (connected.contains(worker.id())) {
                process.hasConnected = true;
                process.inquiry = null;
            } else if (!process.wasMistakenForEnded && !process.hasEnded() && isAwaited(worker)) {
                Inquiry inquiry = process.inquiry == null ? new Inquiry(nowMillis) : process.inquiry;
                process.inquiry = inquiry;
                if (inquiry.isConclusive(process.hasConnected, nowMillis)) {
                    inquiry.hasEnded = true;
                    process.aliveMillis = Math.max(process.aliveMillis, lastCommitMillis(worker));
                } else {
                    undecided.put(worker, inquiry);
                }
            }
        }
        processes = current;
        return undecided.isEmpty() ? List.of() : ask(undecided, List.copyOf(running.keySet()), nowMillis);
    }

    private WorkerProcess processOf(Worker worker) {
        WorkerProcess known = processes.get(worker.id());
        return known != null && known.incarnation.equals(worker.incarnation())
                ? known
                : new WorkerProcess(worker.incarnation());
    }

    private static boolean isAwaited(Worker worker) {
        return worker.isTrusted() || (worker.isSuspected() && worker.neededOutputs() > 0);
    }

    /** Returns the last sign of life that a new leader has. It visits the outputs, but only once for each process. */
    private static long lastCommitMillis(Worker worker) {
        long last = Long.MIN_VALUE;
        for (StepId step : worker.stepsWithOutputs()) {
            for (TaskKind kind : List.of(TaskKind.MAP, TaskKind.REDUCE)) {
                last = worker.outputs(step, kind).stream()
                        .mapToLong(Attempt::endedMillis)
                        .reduce(last, Math::max);
            }
        }
        return last;
    }

    /** The witnesses take turns, so that a paused or deceived one is not asked alone for long. */
    private List<Probe> ask(Map<Worker, Inquiry> undecided, List<WorkerId> running, long nowMillis) {
        Map<WorkerId, Integer> load = new LinkedHashMap<>();
        open.values().forEach(probe -> load.merge(probe.witness(), 1, Integer::sum));
        List<WorkerId> free = new ArrayList<>(running);
        free.removeIf(witness -> load.getOrDefault(witness, 0) >= MAX_PROBES_PER_WITNESS);
        List<Probe> probes = new ArrayList<>();
        undecided.forEach((worker, inquiry) -> {
            inquiry.advance(nowMillis);
            for (int left = free.size(); left > 0 && inquiry.askedInRound.size() < WITNESSES; left--) {
                nextWitness = (nextWitness + 1) % free.size();
                WorkerId witness = free.get(nextWitness);
                if (inquiry.askedInRound.add(witness)) {
                    open.put(++lastId, new OpenProbe(witness, inquiry, inquiry.round, nowMillis));
                    probes.add(new Probe(lastId, witness, worker.profile().address()));
                    if (load.merge(witness, 1, Integer::sum) == MAX_PROBES_PER_WITNESS) {
                        free.remove(nextWitness--);
                    }
                }
            }
        });
        return probes;
    }

    /** Records the answer to a probe. One accepted connection outweighs the refusals of its round and earlier ones. */
    public void answered(WorkerId witness, long id, Answer answer, long nowMillis) {
        OpenProbe probe = open.get(id);
        if (probe == null || !probe.witness().equals(witness)) {
            return;
        }
        open.remove(id);
        Inquiry inquiry = probe.inquiry();
        if (answer == Answer.ACCEPTED) {
            inquiry.lastAcceptedRound = Math.max(inquiry.lastAcceptedRound, probe.round());
            inquiry.refusals.values().removeIf(refusal -> refusal.round() <= probe.round());
        } else if (answer == Answer.REFUSED && probe.round() > inquiry.lastAcceptedRound) {
            inquiry.refusals.putIfAbsent(witness, new Refusal(probe.round(), nowMillis));
        }
    }

    /** Returns whether some worker was absent at the last review. */
    public boolean hasAbsences() {
        return processes.values().stream().anyMatch(process -> process.inquiry != null);
    }

    /** Returns whether the last review has found that the current process of {@code worker} has ended. */
    public boolean hasEnded(Worker worker) {
        return processOf(worker).hasEnded();
    }

    /**
     * Returns for how long each suspected worker has been away, if its process has ended and an active worker has
     * outlived it. Without such a survivor, the timers decide about its outputs. Otherwise:
     *
     * <ol>
     *   <li>All workers are restarted, and w1 is back a second before w2.
     *   <li>w1 finds the port of w2 closed, and repeats the finished tasks of w2.
     * </ol>
     *
     * @param running the workers that the leader hears
     */
    public Map<WorkerId, Long> outlived(ClusterState state, Set<WorkerId> running, long nowMillis) {
        long oldestSince = OutputWait.survivorSince(state, running::contains).orElse(Long.MAX_VALUE);
        Map<WorkerId, Long> awayMillis = new LinkedHashMap<>();
        for (Worker worker : state.suspected()) {
            WorkerProcess process = processOf(worker);
            Inquiry inquiry = process.inquiry;
            if (inquiry != null && inquiry.hasEnded && oldestSince <= process.aliveMillis) {
                // The time under an earlier leader counts too, so that a failover does not start the wait again.
                awayMillis.put(worker.id(), nowMillis - Math.min(inquiry.beganMillis, worker.sinceMillis()));
            }
        }
        return awayMillis;
    }
}
