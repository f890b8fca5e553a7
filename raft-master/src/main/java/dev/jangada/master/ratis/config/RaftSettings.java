package dev.jangada.master.ratis.config;

import dev.jangada.master.replication.Leadership.MasterAddress;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Converts a {@link RaftTuning} to Ratis properties. Every property that matters is set explicitly, even to its
 * default.
 */
public final class RaftSettings {
    /** The maximum size of an encoded batch. It must fit into the log appender's buffer. */
    public static final int ENTRY_BYTES_MAX = 3 << 20;

    private static final int APPENDER_BYTES = 4 << 20;
    private static final int LOG_BUFFER_BYTES = APPENDER_BYTES + (1 << 20);
    private static final int OUTSTANDING_APPENDS = 16;
    private static final int SNAPSHOT_CHUNK_BYTES = 4 << 20;
    /** Ratis needs room for a full append or snapshot chunk, and 1 MB more. */
    private static final int MESSAGE_BYTES_MAX = 8 << 20;

    private RaftSettings() {}

    public static RaftProperties of(RatisConfiguration configuration, Path storage) {
        RaftProperties properties = new RaftProperties();
        RaftTuning tuning = configuration.tuning();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(properties, new File(storage.toFile(), "removed"));
        RaftServerConfigKeys.setStorageFreeSpaceMin(properties, size(tuning.freeSpaceMinBytes()));
        RaftServerConfigKeys.setCloseThreshold(properties, millis(tuning.closeAfterPause()));
        // A new master that is silent for this long is not added. The default is too short for a master that has just
        // started on a busy machine.
        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(15, TimeUnit.SECONDS));
        setTimeouts(properties, tuning);
        setLog(properties, tuning);
        setSnapshots(properties, tuning);
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        // A majority confirms every read. A lease would depend on the leader's clock:
        //  1. The leader's machine is suspended, and its clock stops.
        //  2. The others elect a new leader, which accepts a job.
        //  3. The old leader resumes with an unexpired lease, and answers that the job does not exist.
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
        // Only this process proposes, and it never retries through Ratis. Requests are deduplicated in the core.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
        setTransport(properties, configuration);
        return properties;
    }

    /**
     * Sets the timeout of appends in the properties of a server that is built but not started. Ratis has one setting
     * for votes and appends. It reads it for votes when the server is built, and for appends in each term.
     */
    public static void setAppendTimeout(RaftProperties properties, RaftTuning tuning) {
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                properties, millis(tuning.electionTimeoutMin().multipliedBy(2)));
    }

    private static void setTimeouts(RaftProperties properties, RaftTuning tuning) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(tuning.electionTimeoutMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(tuning.electionTimeoutMax()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(tuning.firstElectionMin()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(tuning.firstElectionMax()));
        // The server takes this as the deadline of its requests for votes. A candidate cancels them when it gives up.
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                properties, millis(tuning.electionTimeoutMax().multipliedBy(ElectionBackoff.FACTOR_MAX)));
        // Without a pre-vote, a master that is cut off raises its term at every timeout. When it returns, its higher
        // term deposes a healthy leader.
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(tuning.stepDownAfter()));
    }

    private static void setLog(RaftProperties properties, RaftTuning tuning) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, size(tuning.segmentBytes()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, size(tuning.preallocatedBytes()));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, size(LOG_BUFFER_BYTES));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, size(APPENDER_BYTES));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, size(SNAPSHOT_CHUNK_BYTES));
        // The default waits 5 s after 30 failures, which delays a follower that has just returned. After 1,030 failures
        // it does not wait at all.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 200ms,2000000000");
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // A damaged log stops the master. If it kept only the entries before the damage, it could forget an entry that
        // it had acknowledged, and then vote for a candidate that lacks the entry.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // By default, Ratis 3.3.0 chains a follower's appends in a future, with AtomicReference.updateAndGet:
        //  1. Two requests arrive together, so the update function of one runs twice.
        //  2. Its entries are appended twice at once, and the second append fails.
        //  3. Every later append is chained to that failure. The follower still votes, but accepts no entry.
        // Without the chain, only the colliding request fails, and the leader sends it again.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // An entry is synced before it is acknowledged. Otherwise a power failure on a majority could erase an entry
        // that the leader has already confirmed to a client.
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, tuning.retainedEntries());
        RaftServerConfigKeys.Log.setPurgeGap(properties, (int) Math.min(1024, tuning.snapshotEntries()));
    }

    private static void setSnapshots(RaftProperties properties, RaftTuning tuning) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, tuning.snapshotEntries());
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, tuning.retainedSnapshots());
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, tuning.snapshotAtStop());
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    }

    private static void setTransport(RaftProperties properties, RatisConfiguration configuration) {
        MasterAddress self = configuration.self();
        HostAndPort raft = HostAndPort.parse(self.raftAddress());
        String bindHost = configuration.bindHost();
        GrpcConfigKeys.Server.setHost(properties, bindHost == null ? raft.host() : bindHost);
        GrpcConfigKeys.Server.setPort(properties, raft.port());
        GrpcConfigKeys.setMessageSizeMax(properties, size(MESSAGE_BYTES_MAX));
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, OUTSTANDING_APPENDS);
        // Heartbeats and entries share a connection. With two, one can work while the other is dead:
        //  1. The connection for heartbeats fails, and the leader opens new streams on both at every retry.
        //  2. The follower answers requests on streams that the leader has already abandoned.
        //  3. These late answers move the index that the leader sends next.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
        // Otherwise Ratis logs a stack trace where it has no native library, as in the published embedded cluster.
        GrpcConfigKeys.setUseEpoll(properties, Epoll.isAvailable());
        GrpcConfigKeys.Server.setBossGroupSize(properties, 1);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, 2);
        RaftServerConfigKeys.ThreadPool.setProxyCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setServerCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setClientCached(properties, true);
    }

    private static TimeDuration millis(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static SizeInBytes size(long bytes) {
        return SizeInBytes.valueOf(bytes);
    }
}
