package dev.jangada.master.ratis;

import dev.jangada.common.Platform;
import dev.jangada.master.ratis.storage.Snapshots;
import dev.jangada.master.ratis.workaround.CommitMark;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.FatalErrorHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the coordinator core to the Ratis state machine interface.
 *
 * <p>{@link #applyTransaction}, {@link #takeSnapshot} and {@link #reinitialize} run on the Ratis apply thread.
 * Notifications arrive on several threads, some under Ratis locks, and must never wait for another thread.
 */
final class CoordinatorStateMachine extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorStateMachine.class);

    private final String masterId;
    private final ClientId localClient;
    private final AppliedCore core;
    private final Snapshots snapshots;
    private final PendingProposals proposals;
    private final LeadershipTracker leadership;
    private final ProcessContext process;
    private final CommitMark commitMark = new CommitMark();
    private volatile @Nullable Path voteDirectory;
    private volatile boolean dismissed;

    /**
     * Creates the state machine.
     *
     * @param localClient the only Ratis client whose writes are accepted
     */
    CoordinatorStateMachine(
            String masterId,
            ClientId localClient,
            AppliedCore core,
            Snapshots snapshots,
            PendingProposals proposals,
            LeadershipTracker leadership,
            ProcessContext process) {
        this.masterId = masterId;
        this.localClient = localClient;
        this.core = core;
        this.snapshots = snapshots;
        this.proposals = proposals;
        this.leadership = leadership;
        this.process = process;
    }

    /**
     * The state machine's links to the enclosing process.
     *
     * @param directory the master's data directory
     * @param outageMillis supplies the time since a leader was last heard
     * @param fatal ends the process
     */
    record ProcessContext(Path directory, LongSupplier outageMillis, FatalErrorHandler fatal) {}

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(() -> {
            snapshots.open(storage);
            restoreLatest();
            commitMark.open(storage.getStorageDir().getRoot().toPath());
            voteDirectory = storage.getStorageDir().getCurrentDir().toPath();
        });
    }

    private void restoreLatest() throws IOException {
        Snapshots.Restored restored = snapshots.loadLatest();
        if (restored == null) {
            return;
        }
        core.restore(
                restored.state(),
                new AppliedCore.LogPosition(
                        restored.place().getTerm(), restored.place().getIndex()));
        setLastAppliedTermIndex(restored.place());
        LOG.info("restored state master={} snapshot={}", masterId, restored.place());
    }

    /**
     * Called before Ratis replaces the snapshot directory with the leader's snapshot. Waits for a local snapshot that
     * is being written, and blocks new ones.
     */
    @Override
    public void pause() {
        try {
            snapshots.pause();
        } catch (IOException e) {
            throw storageLost("could not store the snapshot from its leader", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        try {
            snapshots.syncInstalled();
            restoreLatest();
        } catch (IOException | RuntimeException e) {
            endForStorage("could not store the snapshot from its leader", e);
            throw e;
        }
        snapshots.resume();
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.storage();
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        // RaftServiceFilter already rejects remote clients. An entry from one would bypass authorization, and the
        // leader loop would never learn of its events.
        if (!request.getClientId().equals(localClient)) {
            transaction.setException(new IOException("only the leader itself may write to the log"));
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        TermIndex place = TermIndex.valueOf(entry.getTerm(), entry.getIndex());
        AppliedCore.Outcome outcome;
        try {
            outcome = core.apply(
                    new AppliedCore.LogPosition(entry.getTerm(), entry.getIndex()),
                    entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        } catch (RuntimeException | Error e) {
            // The entry may be half applied, and the failure may be local, such as an exhausted heap. If this master
            // went on, its state would differ from that of the others, and it could later be elected with that state.
            process.fatal()
                    .end(
                            FatalErrorHandler.INVARIANT_BROKEN,
                            "master " + masterId + " could not apply log entry " + place.getIndex() + " of term "
                                    + place.getTerm() + ", and must stop: " + e.getMessage(),
                            e);
            throw e;
        }
        updateLastAppliedTermIndex(place);
        commitMark.advance(place.getIndex());
        if (outcome.proposer().isEmpty()) {
            LOG.error("skipped an unreadable log entry master={} entry={}", masterId, place);
        }
        if (outcome.proposer().equals(masterId)) {
            proposals.applied(
                    outcome.leaderTerm(),
                    outcome.batch(),
                    new AppliedBatch(place.getTerm(), place.getIndex(), outcome.decisions()));
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /**
     * Ends the process. After a log failure, Ratis would keep the replica running:
     *
     * <ol>
     *   <li>The disk of follower m2 fills up, and a write fails.
     *   <li>m2 accepts no more entries, but it looks alive, so nothing restarts it.
     *   <li>An operator stops m3 for maintenance, and the cluster commits nothing.
     * </ol>
     */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        if (cause instanceof ClosedByInterruptException) {
            return; // the log is being closed
        }
        endForStorage(
                entry == null
                        ? "could not close a log segment"
                        : "could not write log entry " + entry.getIndex() + " of term " + entry.getTerm(),
                cause);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        core.passed(new AppliedCore.LogPosition(term, index));
        commitMark.advance(index);
    }

    @Override
    public long takeSnapshot() throws IOException {
        return snapshots.take(getLastAppliedTermIndex(), core::freeze);
    }

    /** Waits for the snapshot that is written at shutdown. */
    @Override
    public void close() throws IOException {
        super.close();
        snapshots.awaitWritten();
        commitMark.close();
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        leadership.configurationApplied(term);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean wholeServer) {
        // Ratis closes a single replica on its own only when that replica was removed from the group.
        dismissed |= !wholeServer;
    }

    /** Returns whether this master was removed from its group. */
    boolean isDismissed() {
        return dismissed;
    }

    @Override
    public void notifyLeaderReady() {
        leadership.ready(process.outageMillis().getAsLong());
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
        if (newLeader.equals(member.getPeerId())) {
            // A leader that lost its own vote in a power cut could be elected again in the same term, and write other
            // entries at the same positions.
            syncVote();
        } else {
            leadership.lost();
        }
    }

    /** Makes the term and the vote that Ratis has written durable. Ends the process if that fails. */
    void syncVote() {
        try {
            Platform.sync(Objects.requireNonNull(voteDirectory, "not initialized"));
        } catch (ClosedByInterruptException e) {
            throw new UncheckedIOException(e); // the replica is being closed
        } catch (IOException e) {
            throw storageLost("could not store its vote", e);
        }
    }

    private UncheckedIOException storageLost(String what, IOException cause) {
        endForStorage(what, cause);
        return new UncheckedIOException(cause);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        leadership.lost();
        proposals.allUnknown("leadership was lost");
    }

    /**
     * Ends the master after a disk failure. The message has the operation, the directory, the cause and the fix.
     */
    private void endForStorage(String what, Throwable cause) {
        String reason = StartFailures.rootMessage(cause);
        process.fatal()
                .end(
                        FatalErrorHandler.STORAGE_LOST,
                        "master " + masterId + " " + what + " in " + process.directory() + " (" + reason + "): "
                                + remedy(reason) + ", and start the master again",
                        cause);
    }

    private static String remedy(String reason) {
        String lower = reason.toLowerCase(Locale.ROOT);
        if (lower.contains("no space left") || lower.contains("quota exceeded")) {
            return "free some space there";
        }
        if (lower.contains("read-only file system")) {
            return "check the disk, mount it writable";
        }
        return "check the disk";
    }
}
