package dev.jangada.master.ratis.storage;

import dev.jangada.common.Platform;
import dev.jangada.core.Generations;
import dev.jangada.core.LogFormat;
import dev.jangada.master.ratis.workaround.CommitMark;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a cluster that has permanently lost its majority, by making one stopped master the only member of a new
 * generation. All entries in its log become committed; entries that only other masters had are lost. An interrupted
 * recovery can be repeated, and the master does not start until it is complete.
 *
 * <p>The lost masters may return. If the survivor only changed its list of members:
 *
 * <ol>
 *   <li>m2 and m3 are believed lost, and m1 continues alone.
 *   <li>m2 and m3 return. They are a majority of the old group and elect a leader with a higher term.
 *   <li>That leader overwrites what m1 has committed since the recovery, and the workers follow it.
 * </ol>
 *
 * <p>Each generation therefore has its own Raft group id, so the old members never replicate to the new group. It also
 * starts at a term above all terms of the old one ({@link Generations}), so workers that have seen it reject the old
 * leader.
 *
 * <p>Recovery renames the group's directory and writes a Ratis configuration file that lists only the survivor, at an
 * index after the last log entry. Committing the survivor's uncommitted entries is safe, because no client was told
 * that they were refused.
 */
public final class QuorumRecovery implements AutoCloseable {
    private final DataDirectory directory;
    private final TermIndex last;
    private final RaftPeerProto self;
    private final List<String> others;
    private final List<UnfinishedJob> jobs;

    private QuorumRecovery(
            DataDirectory directory,
            TermIndex last,
            RaftPeerProto self,
            List<String> others,
            List<UnfinishedJob> jobs) {
        this.directory = directory;
        this.last = last;
        this.self = self;
        this.others = others;
        this.jobs = jobs;
    }

    /**
     * Locks a master's directory and reads its whole log. It changes only what a crash has left incomplete.
     *
     * @throws MasterStartException if the master is running or its directory cannot be recovered
     */
    public static QuorumRecovery prepare(Path directory) throws MasterStartException {
        DataDirectory data = DataDirectory.ofStopped(directory);
        try {
            MasterIdentity identity = data.identity();
            Path from = data.groupDirectory(identity.generation());
            Path log = Files.exists(from)
                    ? from
                    : data.groupDirectory(data.unfinishedRecovery().orElse(identity.generation()));
            if (!Files.exists(log.resolve("current").resolve("raft-meta"))) {
                throw new MasterStartException(
                        Reason.STORAGE_MISSING,
                        "there is no log in " + directory + ": recover on a master that has one");
            }
            LogEntryProto[] configuration = {configurationFile(log)};
            OfflineLog stopped = new OfflineLog(log);
            stopped.repair();
            LogVersionCheck.check(stopped, directory);
            stopped.read(entry -> {
                LogEntryProto before = configuration[0];
                if (entry.hasConfigurationEntry() && (before == null || before.getIndex() <= entry.getIndex())) {
                    configuration[0] = entry;
                }
            });
            return of(data, stopped.last(), configuration[0], replay(identity.clusterId(), stopped));
        } catch (IOException | RuntimeException e) {
            data.closeQuietly();
            if (e instanceof SnapshotRefusedException refused && refused.isOfOtherVersion()) {
                throw new MasterStartException(refused.reason(), String.valueOf(e.getMessage()), e);
            }
            throw new MasterStartException(
                    Reason.STORAGE_DAMAGED,
                    "the log in " + directory + " cannot be read (" + e.getMessage()
                            + "): recover on another surviving master",
                    e);
        } catch (MasterStartException e) {
            data.closeQuietly();
            throw e;
        }
    }

    /** Applies the whole log, as the master will after the recovery, and returns the jobs that have not ended. */
    private static List<UnfinishedJob> replay(String cluster, OfflineLog log) throws IOException {
        AppliedCore core = new AppliedCore(cluster, LogFormat.latest());
        TermIndex snapshot = log.lastSnapshot();
        if (snapshot.getIndex() >= 0) {
            core.restore(
                    new Snapshots(cluster, LogFormat.latest())
                            .read(log.snapshotFile(snapshot), snapshot)
                            .state(),
                    new AppliedCore.LogPosition(snapshot.getTerm(), snapshot.getIndex()));
        }
        log.read(entry -> {
            if (entry.hasStateMachineLogEntry() && entry.getIndex() > core.appliedIndex()) {
                core.apply(
                        new AppliedCore.LogPosition(entry.getTerm(), entry.getIndex()),
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            }
        });
        return core.read(UnfinishedJob::of);
    }

    private static @Nullable LogEntryProto configurationFile(Path group) throws IOException {
        Path file = group.resolve("current").resolve("raft-meta.conf");
        return Files.exists(file) ? LogEntryProto.parseFrom(Files.readAllBytes(file)) : null;
    }

    private static QuorumRecovery of(
            DataDirectory data, TermIndex last, @Nullable LogEntryProto configuration, List<UnfinishedJob> jobs)
            throws MasterStartException {
        List<String> others = new ArrayList<>();
        RaftPeerProto self = null;
        List<RaftPeerProto> peers = new ArrayList<>();
        if (configuration != null) {
            peers.addAll(configuration.getConfigurationEntry().getPeersList());
            peers.addAll(configuration.getConfigurationEntry().getOldPeersList());
        }
        for (RaftPeerProto peer : peers) {
            String member = peer.getId().toStringUtf8();
            if (member.equals(data.identity().memberId())) {
                self = peer;
            } else if (!others.contains(MemberIds.master(member))) {
                others.add(MemberIds.master(member));
            }
        }
        if (self == null) {
            throw new MasterStartException(
                    Reason.STORAGE_MISSING,
                    "master " + data.identity().masterId()
                            + " has not become a member of its cluster yet: recover on a master that is one");
        }
        return new QuorumRecovery(data, last, self, others, jobs);
    }

    /** Returns the cluster's id. */
    public String cluster() {
        return directory.identity().clusterId();
    }

    /** Returns the id of the surviving master. */
    public String master() {
        return directory.identity().masterId();
    }

    /** Returns the ids of the members that the recovery removes. */
    public List<String> others() {
        return others;
    }

    /** Returns the index of the last entry in this master's log. Any later entries are lost. */
    public long lastIndex() {
        return last.getIndex();
    }

    /** Returns the term of the last log entry. */
    public long lastTerm() {
        return last.getTerm();
    }

    /** Returns the jobs that have not ended in this master's log. */
    public List<UnfinishedJob> unfinishedJobs() {
        return jobs;
    }

    /** Performs the recovery, and returns the new generation. The master can be started afterwards. */
    public long run() throws IOException {
        long before = directory.identity().generation();
        long generation = directory.unfinishedRecovery().orElseGet(() -> NewGeneration.after(before));
        // From here until the end of this method, the master cannot start in either group.
        directory.beginRecovery(generation);
        Path from = directory.groupDirectory(before);
        Path to = directory.groupDirectory(generation);
        if (Files.exists(from)) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.syncParent(to);
        }
        NewGeneration.writeMetadata(to, generation, last, self);
        // The operator has accepted the loss of all entries after the last one, even if this master had applied them.
        Files.deleteIfExists(to.resolve(CommitMark.FILE));
        Platform.sync(to);
        directory.beginGeneration(generation);
        return generation;
    }

    /** Unlocks the directory. */
    @Override
    public void close() {
        directory.closeQuietly();
    }
}
