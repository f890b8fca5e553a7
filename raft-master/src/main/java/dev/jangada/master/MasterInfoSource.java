package dev.jangada.master;

import dev.jangada.core.state.ClusterState;
import dev.jangada.master.artifact.UploadSpace;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.Replica;
import dev.jangada.master.replication.ReplicaHealth;
import dev.jangada.master.replication.StateDigest;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.DescribeRequest;
import dev.jangada.protocol.v1.MasterInfo;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds this master's description of itself. The state hash is expensive, so it is computed only on request, and
 * cached for a fraction of a second. Thread-safe.
 */
final class MasterInfoSource implements Function<DescribeRequest, MasterInfo> {
    private static final long HASH_KEPT_NANOS = 300_000_000;

    private final Replica replica;
    private final MasterConfiguration configuration;
    private final String version;
    private final RefusalCounter refusals;
    private final UploadSpace uploads;
    private final long startedMillis;
    private @Nullable StateDigest digest;
    private long hashedAt;

    MasterInfoSource(
            Replica replica,
            MasterConfiguration configuration,
            RefusalCounter refusals,
            UploadSpace uploads,
            long startedMillis) {
        this.startedMillis = startedMillis;
        this.uploads = uploads;
        this.refusals = refusals;
        this.replica = replica;
        this.configuration = configuration;
        String packaged = MasterInfoSource.class.getPackage().getImplementationVersion();
        this.version = packaged == null ? "development" : packaged;
    }

    @Override
    public MasterInfo apply(DescribeRequest request) {
        MasterAddress self = configuration.self();
        Leadership here = replica.leadership();
        Replica.LogStatistics log = replica.statistics();
        ReplicaHealth health = replica.health();
        MasterInfo.Builder info = MasterInfo.newBuilder()
                .setId(self.id())
                .setMemberId(replica.memberId())
                .setJoining(here.masters().isEmpty())
                .setRole(here.role().name())
                .setApiAddress(self.apiAddress())
                .setRaftAddress(self.raftAddress())
                .setHttpAddress(self.httpAddress())
                .setTerm(here.term())
                .setAppliedIndex(Math.max(0, here.appliedIndex()))
                .setCommitIndex(Math.max(0, here.commitIndex()))
                .setAlive(here.alive())
                .setVersion(version)
                .setWarehouse(configuration.warehouse())
                .setRestartCommand(configuration.restartCommand())
                .setKnownFormat(replica.knownFormats().own())
                .setAgreedFormat(replica.read(ClusterState::format))
                .setResources(ResourceUse.of(configuration.directory()))
                .setUploadShortage(uploads.shortage())
                .setSyncP50Seconds(log.syncMedianSeconds())
                .setSyncP99Seconds(log.syncP99Seconds())
                .setDiskWaitMillis(health.diskWait().toMillis())
                .setDiskStallMillis(health.diskStall().toMillis())
                .setLoopStallMillis(health.loopStall().toMillis())
                .setElections(log.elections())
                .setSnapshotIndex(log.snapshotIndex())
                .setLeaderSilentMillis(here.silentMillis())
                .setClockMillis(System.currentTimeMillis())
                .setStartedAtMillis(startedMillis);
        configuration.security().credentials().map(Transport::describe).ifPresent(info::setCertificate);
        replica.leaderless()
                .ifPresent(gap -> info.getLeaderGapBuilder()
                        .setFromTerm(gap.fromTerm())
                        .setToTerm(gap.toTerm())
                        .setMillis(gap.millis()));
        if (request.getHash()) {
            StateDigest state = digest();
            info.setAppliedIndex(state.index()).setStateHash(state.hex());
        }
        return info.addAllRefusals(request.getTakesRefusals() ? refusals.take() : List.of())
                .build();
    }

    private synchronized StateDigest digest() {
        if (digest == null || System.nanoTime() - hashedAt > HASH_KEPT_NANOS) {
            digest = replica.stateDigest();
            hashedAt = System.nanoTime();
        }
        return digest;
    }
}
