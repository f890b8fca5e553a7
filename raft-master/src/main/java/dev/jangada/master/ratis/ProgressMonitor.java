package dev.jangada.master.ratis;

import dev.jangada.master.ratis.config.RaftTuning;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.workaround.CommitStall;
import dev.jangada.master.ratis.workaround.ElectionTimeout;
import dev.jangada.master.replication.ReplicaHealth;
import dev.jangada.master.replication.StallTimer;
import dev.jangada.protocol.DiskProbe;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures whether this master's disk and leader loop finish their work, and ends the term of a leader that holds up
 * the cluster. Owned by the thread of the {@link ReplicaWatchdog}, except where a method says otherwise.
 */
final class ProgressMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressMonitor.class);

    /** A leader's disk is tolerated below this wait. A failover costs about as much as two such commits. */
    private static final Duration SLOW_DISK = Duration.ofMillis(500);

    /**
     * How many times faster the followers must be. Masters that share a slow disk must not pass the leadership around.
     */
    private static final int FASTER = 4;

    private static final Duration HAND_OVER_INTERVAL = Duration.ofSeconds(10);

    private final RaftServer.Division division;
    private final LeadershipTransfer transfer;
    private final ElectionTimeout electionTimeout;
    private final RaftTuning tuning;
    private final DiskProbe disk;
    private final WriteLag ownLag = new WriteLag();
    private final WriteLag followerLag = new WriteLag();
    private final CommitStall commits;
    private final StallTimer loop;
    private volatile Supplier<OptionalLong> loopRounds = OptionalLong::empty;
    private volatile ReplicaHealth health = ReplicaHealth.UNKNOWN;
    private long followedNanos;

    ProgressMonitor(
            RaftServer.Division division,
            LeadershipTransfer transfer,
            ElectionTimeout electionTimeout,
            RatisConfiguration configuration,
            long nowNanos) {
        this.division = division;
        this.transfer = transfer;
        this.electionTimeout = electionTimeout;
        this.tuning = configuration.tuning();
        this.disk = new DiskProbe(configuration.directory(), () -> {});
        this.commits = new CommitStall(division, nowNanos);
        this.loop = new StallTimer(nowNanos);
        this.followedNanos = nowNanos;
    }

    /** Sets the source of the number of rounds that the leader loop has run. Any thread may call it. */
    void watchLoop(Supplier<OptionalLong> rounds) {
        loopRounds = rounds;
    }

    /** Returns the result of the latest check. Any thread may call it. */
    ReplicaHealth health() {
        return health;
    }

    /** Returns how long a sync has taken recently. */
    Duration syncTime() {
        return Duration.ofMillis(disk.typicalMillis());
    }

    /** Samples the log. Call it at every tick. */
    void sample(long nowNanos) {
        RaftLog log = division.getRaftLog();
        long last = log.getNextIndex() - 1;
        ownLag.sample(last, log.getFlushIndex(), nowNanos);
        followerLag.sample(last, writtenByFollowers().orElse(last), nowNanos);
    }

    /**
     * Returns the last entry that a majority has without this master, or empty if it has too few followers for that.
     */
    private OptionalLong writtenByFollowers() {
        long[] matched = Objects.requireNonNullElse(division.getInfo().getFollowerMatchIndices(), new long[0]);
        int majority = division.getRaftConf().getCurrentPeers().size() / 2 + 1;
        return matched.length < majority
                ? OptionalLong.empty()
                : Arrays.stream(matched)
                        .sorted()
                        .skip(matched.length - majority)
                        .findFirst();
    }

    /** Updates the health, and acts on it. */
    void check(RoleInfoProto role, long nowNanos) {
        OptionalLong rounds = loopRounds.get();
        boolean isLoopStuck = loop.isStalled(
                rounds.orElse(0),
                rounds.isPresent(),
                electionTimeout.backedOff(ReplicaHealth.LOOP_STALLED.multipliedBy(tuning.scale())),
                nowNanos);
        health = new ReplicaHealth(
                Collections.max(List.of(ownLag.typical(), syncTime())),
                Collections.max(List.of(ownLag.current(), Duration.ofMillis(disk.stalledMillis()))),
                loop.stalledFor(nowNanos));
        Duration commitTimeout =
                tuning.reconnects().opening().plus(electionTimeout.allowance().multipliedBy(2));
        if (commits.isStalled(role, commitTimeout, nowNanos)) {
            warn("no entry has been committed for " + commitTimeout.toSeconds() + " s");
            transfer.stepDown();
        } else if (role.getLeaderInfo().getFollowerInfoCount() == 0) {
            followedNanos = nowNanos;
        } else if (isLoopStuck) {
            handOver("its leader loop has been stuck for " + health.loopStall().toSeconds() + " s");
        } else if (nowNanos - followedNanos >= HAND_OVER_INTERVAL.toNanos() && isSlowerThanFollowers()) {
            followedNanos = nowNanos;
            handOver("entries wait " + ownLag.typical().toMillis() + " ms for its disk, and "
                    + followerLag.typical().toMillis() + " ms for its followers");
        }
    }

    /** Ratis commits no entry before the leader has written it, even if all followers have. */
    private boolean isSlowerThanFollowers() {
        Duration own = ownLag.typical();
        return writtenByFollowers().isPresent()
                && own.compareTo(SLOW_DISK.multipliedBy(tuning.scale())) >= 0
                && own.compareTo(followerLag.typical().multipliedBy(FASTER)) >= 0;
    }

    private void handOver(String why) {
        warn(why);
        var unused = transfer.transfer("").exceptionally(failure -> {
            LOG.info("no other master took over master={}: {}", division.getId(), failure.getMessage());
            return "";
        });
    }

    private void warn(String why) {
        LOG.warn(
                "giving up leadership master={} term={}: {}",
                division.getId(),
                division.getInfo().getCurrentTerm(),
                why);
    }

    @Override
    public void close() {
        disk.close();
    }
}
