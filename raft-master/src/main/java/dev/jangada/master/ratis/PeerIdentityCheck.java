package dev.jangada.master.ratis;

import dev.jangada.common.DaemonThreads;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.ratis.storage.StaleDiskCheck;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.HandshakeClient;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.PeerHandshake;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically exchanges handshakes with the other masters and records their disk ids and log positions. Ends this
 * master if another master's record shows that its disk is stale. Thread-safe; the handshakes run on an internal
 * thread.
 */
public final class PeerIdentityCheck {
    private static final Logger LOG = LoggerFactory.getLogger(PeerIdentityCheck.class);
    private static final long PERIOD_MILLIS = 5_000;

    private final DataDirectory directory;
    private final RaftServer.Division division;
    private final MasterAddress address;
    private final MasterCapabilities capabilities;
    private final FatalErrorHandler fatal;
    private final ScheduledExecutorService thread;
    private volatile boolean ended;

    PeerIdentityCheck(
            DataDirectory directory,
            RaftServer.Division division,
            MasterAddress address,
            MasterCapabilities capabilities,
            FatalErrorHandler fatal) {
        this.directory = directory;
        this.division = division;
        this.address = address;
        this.capabilities = capabilities;
        this.fatal = fatal;
        this.thread = DaemonThreads.scheduler(address.id() + "-encounters");
    }

    /** Starts exchanging handshakes, now and then every few seconds. */
    public void begin(HandshakeClient handshakes) {
        var unused = thread.scheduleWithFixedDelay(
                () -> handshakeWithAll(handshakes), 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void handshakeWithAll(HandshakeClient handshakes) {
        try {
            List<String> others = division.getRaftConf().getCurrentPeers().stream()
                    .filter(peer -> !peer.getId().equals(division.getId()))
                    .map(peer -> RaftPeers.master(peer).apiAddress())
                    .toList();
            if (!others.isEmpty()) {
                handshakes.handshake(self(), others).forEach(this::check);
            }
        } catch (RuntimeException e) {
            // An executor stops repeating a task that throws.
            LOG.warn("handshake with the other masters failed master={}", address.id(), e);
        }
    }

    /** Processes another master's handshake, and returns this master's handshake. */
    public PeerHandshake accept(PeerHandshake caller) {
        PeerHandshake self = self();
        if (!caller.disk().isEmpty()) {
            check(caller);
        }
        return self;
    }

    private void check(PeerHandshake other) {
        capabilities.note(other, System.nanoTime());
        StaleDiskCheck.whileRunning(self(), other).ifPresent(this::end);
        // A master that is still starting is not recorded, because it has not written its boot count yet:
        //  1. m2 announces boot count 8, and crashes before it writes that count.
        //  2. At its next start, it announces 8 again.
        //  3. A record of the first attempt would make its healthy disk look like an old copy.
        if (!other.runs() || ended) {
            return;
        }
        try {
            directory.knownPeers().note(other, System.nanoTime());
        } catch (IOException e) {
            LOG.warn(
                    "could not record master={} in the directory of master={}: {}",
                    other.master(),
                    address.id(),
                    e.toString());
        }
    }

    private void end(MasterStartException why) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
        }
        fatal.end(FatalErrorHandler.STORAGE_LOST, String.valueOf(why.getMessage()), null);
    }

    /**
     * Returns this master's handshake. It claims only entries that are committed and synced, which no crash can remove.
     *
     * <p>If it claimed its last entry, a healthy disk could look like an old copy:
     *
     * <ol>
     *   <li>This master reports the uncommitted entry 100, and a peer records that.
     *   <li>A new leader truncates this log to entry 98.
     *   <li>This master restarts. The peer remembers a higher index, so the start is refused.
     * </ol>
     */
    private PeerHandshake self() {
        long held = Math.min(
                division.getRaftLog().getLastCommittedIndex(),
                division.getRaftLog().getFlushIndex());
        return directory.handshake(address.apiAddress(), held, true, capabilities.self());
    }

    void stop() {
        thread.shutdownNow();
    }
}
