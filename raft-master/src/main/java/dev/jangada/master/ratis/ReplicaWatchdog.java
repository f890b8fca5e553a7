package dev.jangada.master.ratis;

import dev.jangada.common.DaemonThreads;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.storage.DataDirectory;
import dev.jangada.master.ratis.workaround.ElectionTimeout;
import dev.jangada.master.ratis.workaround.PeerConnections;
import dev.jangada.master.replication.FatalErrorHandler;
import dev.jangada.master.replication.StallTimer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the local Ratis replica from its own thread, and handles failures that Ratis does not report.
 *
 * <p>It samples the time of the last leader contact, and detects leadership that was lost without a notification. It
 * drives the {@link ElectionTimeout}, the {@link PeerConnections} and the {@link ProgressMonitor}, and warns about a
 * nearly full disk or a stalled apply thread. Its clock stands still while the process is paused, so a pause expires no
 * timer here.
 *
 * <p>It also ends the process when Ratis has closed the replica. Ratis does that on a disk failure, and would leave the
 * rest of the process running.
 */
final class ReplicaWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaWatchdog.class);
    private static final long TICK_MILLIS = 50;
    /** A longer time between two ticks counts as a pause of this process. */
    private static final long MAX_TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int TICKS_BETWEEN_STALL_CHECKS = 5;
    private static final int TICKS_BETWEEN_DISK_CHECKS = 200;

    /**
     * How long to wait for the cause of a closed replica. Ratis reports a removal only after closing, which takes time.
     */
    private static final int TICKS_UNTIL_CLOSED = 60;

    private static final int TICKS_AFTER_CLOSE = 4;

    /** Installing a snapshot that takes longer than this also triggers the warning, although nothing is wrong. */
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(30);

    private final RaftServer.Division division;
    private final LeadershipTracker tracker;
    private final LeaderContactTracker leaderContact;
    private final String master;
    private final Path directory;
    private final long freeSpaceMin;
    private final FatalErrorHandler fatal;
    private final Removal removal;
    private final ScheduledExecutorService thread;
    private final StallTimer applying = new StallTimer(0);
    private final ElectionTimeout electionTimeout;
    private final PeerConnections peers;
    private final ProgressMonitor progress;
    private long tickedNanos = System.nanoTime();

    /** The time for which this process has run since the watchdog was created. */
    private long runningNanos;

    private int ticks;
    private int ticksSinceDeath;
    private int ticksSinceClose;
    private boolean ended;

    ReplicaWatchdog(
            RaftServer.Division division,
            LeadershipTracker tracker,
            LeaderContactTracker leaderContact,
            LeadershipTransfer transfer,
            ElectionTimeout electionTimeout,
            Removal removal,
            RatisConfiguration configuration) {
        this.division = division;
        this.tracker = tracker;
        this.leaderContact = leaderContact;
        this.electionTimeout = electionTimeout;
        this.peers = new PeerConnections(division, configuration.tuning().reconnects(), runningNanos);
        this.progress = new ProgressMonitor(division, transfer, electionTimeout, configuration, runningNanos);
        this.removal = removal;
        this.master = configuration.self().id();
        this.directory = configuration.directory();
        this.freeSpaceMin = configuration.tuning().freeSpaceMinBytes();
        this.fatal = configuration.fatal();

        this.thread = DaemonThreads.scheduler(master + "-watch");
    }

    /**
     * Distinguishes a removed master from one whose disk failed.
     *
     * @param dismissed whether Ratis has reported that this master is no longer a member
     * @param data the directory in which the removal is recorded
     */
    record Removal(BooleanSupplier dismissed, DataDirectory data) {}

    ProgressMonitor progress() {
        return progress;
    }

    /** Starts the checks. {@code everyTick} runs before each of them, and must not block. */
    void start(Runnable everyTick) {
        var unused =
                thread.scheduleWithFixedDelay(() -> tick(everyTick), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick(Runnable everyTick) {
        long passed = System.nanoTime() - tickedNanos;
        tickedNanos += passed;
        runningNanos += Math.min(passed, MAX_TICK_NANOS);
        if (passed > MAX_TICK_NANOS && ticks > 0) {
            LOG.info("this process was paused or short of CPU master={} millis={}", master, passed / 1_000_000);
        }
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
        RoleInfoProto role = info.getRoleInfoProto();
        leaderContact.sample(
                role, info.getLeaderId() != null, tracker.readyTerm() != 0, info.getCurrentTerm(), System.nanoTime());
        tracker.reconcile(info.isLeader(), info.getCurrentTerm());
        electionTimeout.adjust(runningNanos);
        progress.sample(runningNanos);
        if (ticks % TICKS_BETWEEN_STALL_CHECKS == 0) {
            peers.check(role, electionTimeout.allowance(), runningNanos);
            peers.majorityRoundTrip()
                    .ifPresent(roundTrip -> electionTimeout.measured(roundTrip, progress.syncTime(), runningNanos));
            progress.check(role, runningNanos);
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

    private void warnIfStalled(DivisionInfo info) {
        long applied = info.getLastAppliedIndex();
        long committed = division.getCommitInfos().stream()
                .mapToLong(CommitInfoProto::getCommitIndex)
                .max()
                .orElse(applied);
        if (applying.isStalled(applied, committed > applied, APPLY_TIMEOUT, runningNanos)) {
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

        try {
            if (!thread.awaitTermination(1, TimeUnit.SECONDS)) {
                LOG.warn("the replica watchdog did not stop in time master={}", master);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        peers.close();
        progress.close();
    }
}
