package dev.jangada.master.ratis;

import dev.jangada.api.internal.DaemonThreads;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.config.ReconnectPolicy;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.replication.FatalErrorHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the local Ratis replica from its own thread, and handles failures that Ratis does not report.
 *
 * <p>It samples the time of the last leader contact, detects leadership that was lost without a notification, and steps
 * down a leader that never becomes ready. It adjusts the election timeout, reconnects to silent masters, and warns
 * about a nearly full disk or a stalled apply thread.
 *
 * <p>It also ends the process when Ratis has closed the replica. Ratis does that on a disk failure, and would leave the
 * rest of the process running.
 */
final class ReplicaWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaWatchdog.class);
    private static final long TICK_MILLIS = 50;
    private static final int TICKS_BETWEEN_STALL_CHECKS = 5;
    private static final int TICKS_BETWEEN_DISK_CHECKS = 200;

    /**
     * How long to wait for the cause of a closed replica. Ratis reports a removal only after closing, which takes time.
     */
    private static final int TICKS_UNTIL_CLOSED = 60;

    private static final int TICKS_AFTER_CLOSE = 4;

    /** Installing a snapshot that takes longer than this also triggers the warning, although nothing is wrong. */
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(30);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final LeadershipTracker tracker;
    private final LeaderContactTracker leaderContact;
    private final String master;
    private final Path directory;
    private final long freeSpaceMin;
    private final FatalErrorHandler fatal;
    private final Removal removal;
    private final ScheduledExecutorService thread;
    private final ExecutorService connecting;
    private final ReconnectPolicy reconnects;
    private final StallDetector applying = new StallDetector(APPLY_TIMEOUT, System.nanoTime());
    private final StallDetector gettingReady;
    private final LeadershipTransfer transfer;
    private final ElectionTimeout electionTimeout;
    private int ticks;
    private int ticksSinceDeath;
    private int ticksSinceClose;
    private boolean ended;

    ReplicaWatchdog(
            RaftServer server,
            RaftServer.Division division,
            LeadershipTracker tracker,
            LeaderContactTracker leaderContact,
            LeadershipTransfer transfer,
            Removal removal,
            RatisConfiguration configuration) {
        this.server = server;
        this.division = division;
        this.tracker = tracker;
        this.leaderContact = leaderContact;
        this.transfer = transfer;
        this.electionTimeout = new ElectionTimeout(division, configuration.tuning());
        this.gettingReady =
                new StallDetector(configuration.tuning().reconnects().leaderless(), System.nanoTime());
        this.removal = removal;
        this.master = configuration.self().id();
        this.directory = configuration.directory();
        this.freeSpaceMin = configuration.tuning().freeSpaceMinBytes();
        this.fatal = configuration.fatal();
        this.reconnects = new ReconnectPolicy(configuration.tuning().reconnects(), System.nanoTime());
        this.thread = DaemonThreads.scheduler(master + "-watch");
        this.connecting = Executors.newCachedThreadPool(DaemonThreads.named(master + "-reconnect"));
    }

    /**
     * Distinguishes a removed master from one whose disk failed.
     *
     * @param dismissed whether Ratis has reported that this master is no longer a member
     * @param data the directory in which the removal is recorded
     */
    record Removal(BooleanSupplier dismissed, DataDirectory data) {}

    /** Starts the checks. {@code everyTick} runs before each of them, and must not block. */
    void start(Runnable everyTick) {
        var unused =
                thread.scheduleWithFixedDelay(() -> tick(everyTick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick(Runnable everyTick) {
        try {
            everyTick.run();
            check();
        } catch (RuntimeException e) {
            // An executor stops repeating a task that throws.
            LOG.warn("replica check failed master={}", master, e);
        }
    }

    private void check() {
        DivisionInfo info = division.getInfo();
        if (!info.isAlive()) {
            tracker.lost();
            if (!ended && isReasonKnown(info)) {
                ended = true;
                end();
            }
            return;
        }
        leaderContact.sample(
                info.getRoleInfoProto(), info.getLeaderId() != null, tracker.readyTerm() != 0, System.nanoTime());
        tracker.reconcile(info.isLeader(), info.getCurrentTerm());
        electionTimeout.adjust(System.nanoTime());
        if (ticks % TICKS_BETWEEN_STALL_CHECKS == 0) {
            reconnect(info);
            stepDownIfNeverReady(info);
            warnIfStalled(info);
        }
        if (ticks++ % TICKS_BETWEEN_DISK_CHECKS == 0) {
            long free = directory.toFile().getUsableSpace();
            // A missing directory reports 0 bytes. An embedded cluster deletes it just before the JVM exits.
            if (free < freeSpaceMin && directory.toFile().exists()) {
                LOG.error(
                        "disk is nearly full, free some space: master={} directory={} freeBytes={} wantedBytes={}",
                        master,
                        directory,
                        free,
                        freeSpaceMin);
            }
        }
    }

    private void reconnect(DivisionInfo info) {
        List<RaftPeerId> others = division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(division.getId()))
                .toList();
        boolean isLeaderKnown = info.getLeaderId() != null;
        for (RaftPeerId peer : reconnects.due(info.getRoleInfoProto(), isLeaderKnown, others, System.nanoTime())) {
            LOG.debug("reconnecting to a silent master master={} to={}", master, peer);
            // Closing the old connection can take seconds if its streams do not end.
            connecting.execute(() -> server.getServerRpc().handleException(peer, new IOException("silent"), true));
        }
    }

    /**
     * Steps down if the term's first entry does not commit although no follower needs an older one. Until the leader is
     * ready, that entry is its last one. Ratis 3.3.0 sends it only once, which can stop the cluster permanently:
     *
     * <ol>
     *   <li>m3 is down. m1 is elected and sends its first entry to m2.
     *   <li>m2 stores the entry, but the connection breaks before its answer arrives.
     *   <li>Heartbeats succeed again, so there is no election. Their answers carry no match index.
     *   <li>Only a later entry would reveal what m2 has, and a leader that is not ready writes none.
     * </ol>
     *
     * <p>The next leader writes a new first entry. Adding a match index to heartbeat answers would also work, but a
     * wrong index loses data, whereas a needless election loses a second. {@code StaleConnectionIT} plays this
     * sequence.
     */
    private void stepDownIfNeverReady(DivisionInfo info) {
        long[] next = info.getFollowerNextIndices(); // null on a follower
        long last = division.getRaftLog().getNextIndex() - 1;
        boolean shouldBeReady =
                next != null && tracker.readyTerm() == 0 && Arrays.stream(next).allMatch(index -> index >= last);
        if (gettingReady.isStalled(info.getLastAppliedIndex(), shouldBeReady, System.nanoTime())) {
            LOG.warn(
                    "giving up leadership, since the term's first entry is not committed master={} term={}",
                    master,
                    info.getCurrentTerm());
            transfer.stepDown();
        }
    }

    private void warnIfStalled(DivisionInfo info) {
        long applied = info.getLastAppliedIndex();
        long committed = division.getCommitInfos().stream()
                .mapToLong(CommitInfoProto::getCommitIndex)
                .max()
                .orElse(applied);
        if (applying.isStalled(applied, committed > applied, System.nanoTime())) {
            LOG.error(
                    "this master is not applying committed entries: restart it, and if"
                            + " that does not help, replace it (jangada masters replace): "
                            + "master={} appliedIndex={} committedIndex={}",
                    master,
                    applied,
                    committed);
        }
    }

    private boolean isReasonKnown(DivisionInfo info) {
        ticksSinceDeath++;
        if (info.getLifeCycleState() == LifeCycle.State.CLOSED) {
            ticksSinceClose++;
        }
        return isRemoved() || ticksSinceClose > TICKS_AFTER_CLOSE || ticksSinceDeath > TICKS_UNTIL_CLOSED;
    }

    private boolean isRemoved() {
        return removal.dismissed().getAsBoolean()
                || division.getRaftConf().getCurrentPeers().stream()
                        .noneMatch(peer -> peer.getId().equals(division.getId()));
    }

    private void end() {
        if (isRemoved()) {
            removal.data().markRemoved();
            fatal.end(
                    FatalErrorHandler.REMOVED,
                    "master " + master + " was removed from its cluster; its directory " + directory
                            + " is no longer needed and can be deleted",
                    null);
        } else {
            fatal.end(
                    FatalErrorHandler.STORAGE_LOST,
                    "Raft has closed the replica of master " + master
                            + " (see the log above for the cause): check the disk of " + directory
                            + " and start the master again",
                    null);
        }
    }

    /** Stops the watchdog and waits for a running check. */
    void stop() {
        thread.shutdownNow();
        connecting.shutdownNow();
        try {
            if (!thread.awaitTermination(1, TimeUnit.SECONDS)) {
                LOG.warn("the replica watchdog did not stop in time master={}", master);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
