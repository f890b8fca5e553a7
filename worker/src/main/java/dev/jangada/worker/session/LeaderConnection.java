package dev.jangada.worker.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MasterAddress;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link WorkerCore} attached to the leader: finds it, sends it reports, and detects when it stops answering.
 *
 * <p>A healthy worker must reach a new leader before that leader's grace period of two leases ends. A failed host
 * closes no connection, so the worker sets {@code ping} in its reports and looks for another leader when no
 * {@code pong} comes within a second. That is at most 2.25 s after the failure. A new leader waits 10 s, which leaves
 * about 8 s for the search.
 *
 * <p>The class has no clock, threads or I/O, and the simulator runs it unchanged. Times are nanoseconds since the
 * worker started. Not thread-safe.
 */
public final class LeaderConnection {
    /** A deadline that is never reached. */
    public static final long NEVER = Long.MAX_VALUE / 2;

    private static final long PONG_TIMEOUT = MILLISECONDS.toNanos(1_000);
    private static final long MAX_PONG_TIMEOUT = 32 * PONG_TIMEOUT;
    private static final long MIN_PING_INTERVAL = MILLISECONDS.toNanos(250);

    /** A timer that fires this late shows that the worker itself was paused. The pong may be waiting in its socket. */
    private static final long OWN_PAUSE = MILLISECONDS.toNanos(200);

    /** The maximum delay before the start of an attempt is reported. A separate report would cost a Raft log entry. */
    private static final long MAX_START_REPORT_DELAY = MILLISECONDS.toNanos(500);

    /** How often a worker whose session is relayed tries to reach the leader directly. */
    private static final long PROBE_INTERVAL = MILLISECONDS.toNanos(5_000);

    /** How long the previous stream stays open. After that, a worker that can send but not receive is suspected. */
    private static final long MAX_LEFT_OPEN = MILLISECONDS.toNanos(30_000);

    private static final WorkerMessage EMPTY_REPORT =
            WorkerMessage.newBuilder().setReport(Report.getDefaultInstance()).build();

    private final WorkerCore core;
    private final MasterStream.Network network;
    private final UnaryOperator<WorkerMessage> beforeSending;
    private final LeaderSearch search;
    private @Nullable MasterStream current;
    /** The previous stream. Heartbeats continue on it during the search, in case its leader is alive. */
    private @Nullable MasterStream left;

    private long leftAt;
    private @Nullable MasterStream probe;
    private Welcome welcome = Welcome.getDefaultInstance();
    private long lastSent = -MAX_START_REPORT_DELAY;
    private long pingedAt = -MIN_PING_INTERVAL;
    private long pongDue = NEVER;
    private long pongTimeout = PONG_TIMEOUT;
    private boolean wasPongAwaitedLonger;
    private long suspectedTerm;
    private long probeDue = NEVER;

    /**
     * The pause after a search round that found no leader.
     *
     * @param roundNanos the length of the pause, once an election should have finished
     * @param jitterNanos supplies a short random addition, so that workers do not retry in lockstep
     */
    public record Backoff(long roundNanos, LongSupplier jitterNanos) {
        /** Returns the backoff for a cluster with or without TLS. With TLS, each Hello costs a master a handshake. */
        public static Backoff of(boolean hasTls, LongSupplier jitterNanos) {
            return new Backoff(MILLISECONDS.toNanos(hasTls ? 500 : 100), jitterNanos);
        }
    }

    /**
     * Creates a connection that starts to search at the first call of {@link #act}.
     *
     * @param masters the configured addresses, in the order in which to ask them
     * @param beforeSending may add to each Hello and report
     */
    public LeaderConnection(
            WorkerCore core,
            List<String> masters,
            MasterStream.Network network,
            Backoff pauses,
            UnaryOperator<WorkerMessage> beforeSending) {
        this.core = core;
        this.network = network;
        this.beforeSending = beforeSending;
        this.search = new LeaderSearch(masters, network, () -> beforeSending.apply(core.hello()), pauses);
    }

    /** Returns the addresses of all known masters. The one that carries the session is first. */
    public List<String> masters() {
        String first = current == null ? "" : current.address();
        return Stream.concat(Stream.of(first), search.masters().stream())
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the latest reason why the worker had no leader, starting with the address concerned. */
    public String lastError() {
        return search.lastError();
    }

    /** Returns whether messages from {@code stream} are still processed. */
    public boolean listensTo(MasterStream stream) {
        return stream == current || search.waitsFor(stream);
    }

    /** Handles a message from a master, and returns the resulting instructions. */
    public List<Instruction> received(MasterStream from, LeaderMessage message, long now) {
        if (!listensTo(from)) {
            return List.of();
        }
        if (from == current && pongDue != NEVER) {
            heard(message.getPong(), now);
        }
        if (message.getMastersCount() > 0) {
            learn(message.getMastersList());
        }
        List<Instruction> instructions = core.receive(message);
        for (Instruction instruction : instructions) {
            if (instruction instanceof Instruction.Attach attach) {
                attach(from, attach.welcome(), now);
            } else if (instruction instanceof Instruction.Reconnect reconnect) {
                reconnect(from, reconnect, now);
            }
        }
        return instructions;
    }

    private void heard(boolean isPong, long now) {
        if (!isPong) {
            pongDue = Math.max(pongDue, now + pongTimeout); // The pong may be queued behind other messages.
            return;
        }
        pongDue = NEVER;
        if (now - pingedAt < usualPongTimeout()) {
            pongTimeout = usualPongTimeout();
        }
    }

    /** Returns a fifth of the lease, so that the worker follows the cluster's timeout scale. */
    private long usualPongTimeout() {
        return Math.max(PONG_TIMEOUT, MILLISECONDS.toNanos(welcome.getLeaseMillis()) / 5);
    }

    private void learn(List<MasterAddress> masters) {
        search.learn(masters.stream().map(MasterAddress::getApiAddress).toList());
    }

    private void attach(MasterStream stream, Welcome welcomed, long now) {
        search.end(stream);
        closeLeft();
        current = stream;
        welcome = welcomed;
        learn(welcomed.getMastersList());
        // After a false alarm the link or the leader is slow. A longer timeout lets large messages get through.
        pongTimeout = Math.max(
                usualPongTimeout(), core.term() == suspectedTerm ? Math.min(MAX_PONG_TIMEOUT, 2 * pongTimeout) : 0);
        suspectedTerm = 0;
        probeDue = relayedLeader().isPresent() ? now + PONG_TIMEOUT : NEVER;
    }

    /** Returns the leader's own address if the session goes through a follower. */
    private Optional<String> relayedLeader() {
        return welcome.getMastersList().stream()
                .filter(master -> !welcome.getRelayedBy().isEmpty())
                .filter(master -> master.getId().equals(welcome.getLeaderId()))
                .map(MasterAddress::getApiAddress)
                .findFirst();
    }

    private void reconnect(MasterStream from, Instruction.Reconnect reconnect, long now) {
        search.hint(reconnect.why().getLeaderAddress());
        if (from != current) {
            search.refused(from, reconnect.why().getMessage(), now);
            return;
        }
        leave(from, reconnect.why().getMessage(), now);
        closeLeft();
        if (reconnect.isSameMaster()) {
            search.ask(from.address(), now);
        }
    }

    /** Handles the end of a stream, and returns the resulting instructions. */
    public List<Instruction> closed(MasterStream from, ErrorDetail reason, long now) {
        if (search.waitsFor(from)) {
            search.failed(from, reason.getMessage(), now);
            return core.receive(LeaderMessage.newBuilder().setRefused(reason).build());
        }
        return received(from, LeaderMessage.newBuilder().setRefused(reason).build(), now);
    }

    /** Abandons {@code stream} because it delivered an invalid message. */
    public void reject(MasterStream stream, String reason, long now) {
        reconnect(
                stream,
                new Instruction.Reconnect(
                        ErrorDetail.newBuilder().setMessage(reason).build(), false),
                now);
    }

    /** Registers again with a new address. Hellos that are under way have the old one, so they are abandoned. */
    public void advertise(String address, long now) {
        core.moved(address);
        MasterStream stream = current;
        if (stream == null) {
            search.end(null);
            search.begin(address, "this worker's address has changed", now);
        } else {
            leave(stream, "this worker's address has changed", now);
            search.ask(stream.address(), now);
        }
    }

    private void leave(MasterStream stream, String reason, long now) {
        core.streamLost();
        current = null;
        left = stream;
        leftAt = now;
        pongDue = NEVER;
        closeProbe();
        search.begin(stream.address(), reason, now);
        relayedLeader().ifPresent(search::expectRelayTo);
    }

    /**
     * Performs all actions that are due. Call it after every event, and at {@link #dueAt}.
     *
     * @return whether it sent a report with updates
     */
    public boolean act(long now) {
        MasterStream stream = current;
        if (stream != null && isSilent(now)) {
            suspectedTerm = core.term();
            leave(stream, "no answer within " + pongTimeout / 1_000_000 + " ms", now);
            search.ask(stream.address(), now, 0); // The leader may be alive, with only the connection broken.
        } else if (stream != null) {
            probeLeader(stream, now);
        }
        if (current == null) {
            keepLease(now);
            search.act(now);
            return false;
        }
        return report(current, now);
    }

    private void keepLease(long now) {
        if (now - leftAt >= MAX_LEFT_OPEN) {
            closeLeft();
        } else if (left != null && now >= nextHeartbeat()) {
            lastSent = now;
            left.send(EMPTY_REPORT);
        }
    }

    private boolean isSilent(long now) {
        if (now >= pongDue + OWN_PAUSE && !wasPongAwaitedLonger) {
            wasPongAwaitedLonger = true;
            pongDue = now + OWN_PAUSE;
        }
        return now >= pongDue;
    }

    private void probeLeader(MasterStream relayed, long now) {
        MasterStream direct = probe;
        if (direct != null && direct.isReady()) {
            leave(relayed, "the leader can be reached directly again", now);
            search.ask(direct.address(), now);
        } else if (now >= probeDue) {
            closeProbe();
            probe = relayedLeader().map(network::open).orElse(null);
            probeDue = now + PROBE_INTERVAL;
        }
    }

    private boolean report(MasterStream stream, long now) {
        if (stream.isReady() && now >= reportDue()) {
            do {
                core.nextReport().ifPresent(report -> send(stream, report, now));
            } while (core.hasUpdates() && stream.isReady());
            return true;
        }
        if (now >= heartbeatDue(stream)) {
            core.heartbeat().ifPresent(report -> send(stream, report, now));
        }
        return false;
    }

    private void send(MasterStream stream, WorkerMessage report, long now) {
        WorkerMessage message = beforeSending.apply(report);
        lastSent = now;
        if (mayPing() && now - pingedAt >= MIN_PING_INTERVAL) {
            pingedAt = now;
            pongDue = now + pongTimeout;
            wasPongAwaitedLonger = false;
            message = message.toBuilder().setPing(true).build();
        }
        stream.send(message);
    }

    private boolean mayPing() {
        return pongDue == NEVER;
    }

    private long reportDue() {
        if (core.hasUpdates()) {
            return lastSent + MILLISECONDS.toNanos(core.spacingMillis());
        }
        return core.hasMinorUpdates() ? lastSent + MAX_START_REPORT_DELAY : NEVER;
    }

    /** A full stream still gets one heartbeat with a ping: a silent leader is the usual reason why it is full. */
    private long heartbeatDue(MasterStream stream) {
        return stream.isReady() || mayPing() ? nextHeartbeat() : NEVER;
    }

    private long nextHeartbeat() {
        return lastSent + MILLISECONDS.toNanos(Math.max(10, welcome.getHeartbeatMillis()));
    }

    /** Returns when {@link #act} must be called if no event comes first. */
    public long dueAt() {
        MasterStream stream = current;
        if (stream == null) {
            return Math.min(search.dueAt(), left == null ? NEVER : nextHeartbeat());
        }
        long reportDue = Math.min(heartbeatDue(stream), stream.isReady() ? reportDue() : NEVER);
        return Math.min(reportDue, Math.min(pongDue, probeDue));
    }

    private void closeLeft() {
        if (left != null) {
            left.close();
            left = null;
        }
    }

    private void closeProbe() {
        probeDue = NEVER;
        if (probe != null) {
            probe.close();
            probe = null;
        }
    }

    /** Closes all streams. */
    public void close() {
        search.end(null);
        closeLeft();
        closeProbe();
        if (current != null) {
            current.close();
        }
    }
}
