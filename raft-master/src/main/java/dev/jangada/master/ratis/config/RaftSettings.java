package dev.jangada.master.ratis.config;

import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.protocol.HostPort;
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
    private static final int SNAPSHOT_CHUNKS_IN_FLIGHT = 8;

    /** A leader hears from a follower once for each chunk, so small chunks show that a slow link still works. */
    private static final int SNAPSHOT_CHUNK_BYTES = 1 << 20;
    /** Ratis needs room for a full append or snapshot chunk, and 1 MB more. */
    private static final int MESSAGE_BYTES_MAX = 8 << 20;

    private RaftSettings() {}

    public static RaftProperties of(RatisConfiguration configuration, Path storage) {
        RaftProperties properties = new RaftProperties();
        RaftTuning tuning = configuration.tuning();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(properties, new File(storage.toFile(), "removed"));
        RaftServerConfigKeys.setStorageFreeSpaceMin(properties, size(tuning.freeSpaceMinBytes()));

        // A new master that is silent for this long is not added. The default is too short for a master that has just
        // started on a busy machine.
        RaftServerConfigKeys.setStagingTimeout(
                properties, TimeDuration.valueOf(15L * tuning.scale(), TimeUnit.SECONDS));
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

    private static void setTimeouts(RaftProperties properties, RaftTuning tuning) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(tuning.electionTimeoutMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(tuning.electionTimeoutMax()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(tuning.firstElectionMin()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(tuning.firstElectionMax()));
        // Without a pre-vote, a master that is cut off raises its term at every timeout. When it returns, its higher
        // term deposes a healthy leader.
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        setSnapshotTimeout(properties, tuning, 1);
    }

    /**
     * Sets how long a leader waits for the answer to a chunk of a snapshot. Ratis reads it at the start of each term.
     *
     * @param factor the current {@link ElectionBackoff}
     */
    public static void setSnapshotTimeout(RaftProperties properties, RaftTuning tuning, int factor) {
        // Ratis multiplies this time by the number of chunks in flight.
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(properties, SNAPSHOT_CHUNKS_IN_FLIGHT);
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(
                properties, TimeDuration.valueOf(15L * tuning.scale() * factor, TimeUnit.SECONDS));
    }

    private static void setLog(RaftProperties properties, RaftTuning tuning) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, size(tuning.segmentBytes()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, size(tuning.preallocatedBytes()));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, size(LOG_BUFFER_BYTES));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, size(APPENDER_BYTES));
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, true);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, size(SNAPSHOT_CHUNK_BYTES));
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // A damaged log stops the master. If it kept only the entries before the damage, it could forget an entry that
        // it had acknowledged, and then vote for a candidate that lacks the entry.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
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
        HostPort raft = HostPort.parseListening(self.raftAddress());
        String bindHost = configuration.bindHost();
        GrpcConfigKeys.Server.setHost(properties, bindHost == null ? raft.host() : bindHost);
        GrpcConfigKeys.Server.setPort(properties, raft.port());
        GrpcConfigKeys.setMessageSizeMax(properties, size(MESSAGE_BYTES_MAX));
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, OUTSTANDING_APPENDS);
        // Otherwise Ratis logs a stack trace where it has no native library, as in the published embedded cluster.
        GrpcConfigKeys.setUseEpoll(properties, Epoll.isAvailable());
        GrpcConfigKeys.Server.setBossGroupSize(properties, 1);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, 2);
        RaftServerConfigKeys.ThreadPool.setProxyCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setServerCached(properties, true);
        RaftServerConfigKeys.ThreadPool.setClientCached(properties, true);
    }

    /** Converts a duration, with the precision of milliseconds. */
    public static TimeDuration millis(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static SizeInBytes size(long bytes) {
        return SizeInBytes.valueOf(bytes);
    }
}
