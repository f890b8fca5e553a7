package dev.jangada.master.ratis.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.common.DaemonThreads;
import dev.jangada.core.LogFormat;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.SnapshotCodec;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.ratis.workaround.SynchronizedStorage;
import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.SnapshotFile;
import dev.jangada.storage.fs.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the snapshot files of a replica. Files are written atomically. A corrupt snapshot is never skipped,
 * because the log before it may have been purged.
 *
 * <p>Used by the starting thread and then by the apply thread; Ratis also queries the latest snapshot from other
 * threads. The state is copied on the apply thread and written on a background thread, one snapshot at a time, so that
 * applying continues.
 */
public final class Snapshots {
    /** The advice for a snapshot that this version cannot read. */
    private static final String NEWER_VERSION = "start a newer version on this directory";

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private final String clusterId;
    private final int knownLogFormat;
    private final SimpleStateMachineStorage storage = new SynchronizedStorage(this::isWriting);
    private @Nullable RaftStorage raftStorage;
    /**
     * The write that is running or whose result has not been reported yet. It yields the log index. Guarded by this.
     */
    private @Nullable CompletableFuture<Long> written;
    /** True while Ratis installs the leader's snapshot. Guarded by this. */
    private boolean isPaused;

    /** Creates the snapshot store of a master that supports log formats up to {@code knownLogFormat}. */
    public Snapshots(String clusterId, int knownLogFormat) {
        this.clusterId = clusterId;
        this.knownLogFormat = knownLogFormat;
    }

    /** A state that was read from a snapshot, with its log position. */
    public record Restored(TermIndex place, ClusterState state) {}

    /** Locates the snapshots and deletes the temporary files of interrupted writes. */
    public void open(RaftStorage newStorage) throws IOException {
        raftStorage = newStorage;
        storage.init(newStorage);
        Path directory = directory();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(directory, "snapshot.*.tmp")) {
                for (Path leftover : leftovers) {
                    Files.delete(leftover);
                }
            }
        }
        refuseGap();
    }

    private Path directory() {
        return Objects.requireNonNull(raftStorage, "not open")
                .getStorageDir()
                .getStateMachineDir()
                .toPath();
    }

    public StateMachineStorage storage() {
        return storage;
    }

    /**
     * Checks that the log continues where the latest snapshot ends. Ratis does not detect such a gap.
     *
     * <p>Suppose that the log was purged up to entry 30,000 and the snapshot files were then deleted. This master could
     * never apply the first 30,000 entries, so its state would differ from that of the others.
     */
    private void refuseGap() throws IOException {
        SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
        long next = latest == null ? 0 : latest.getIndex() + 1;
        long first = new OfflineLog(Objects.requireNonNull(directory().getParent())).firstIndex();
        if (first > next) {
            throw new SnapshotRefusedException(
                    Reason.STORAGE_DAMAGED,
                    "the log begins at entry " + first + ", and the snapshot that should hold"
                            + " the entries from " + next + " on is missing from " + directory()
                            + "; " + MasterStartException.REPLACE);
        }
    }

    /** Reads the latest snapshot. Returns null if there is none. */
    @Nullable
    public Restored loadLatest() throws IOException {
        SingleFileSnapshotInfo latest = storage.loadLatestSnapshot();
        return latest == null ? null : load(latest);
    }

    private Restored load(SingleFileSnapshotInfo info) throws IOException {
        Path file = info.getFile().getPath();
        MD5Hash digest = info.getFile().getFileDigest();
        if (digest == null) {
            throw damaged(file, "its MD5 file is missing");
        }
        MD5FileUtil.verifySavedMD5(file.toFile(), digest);
        return read(file, info.getTermIndex());
    }

    /** Reads and checks the snapshot file that was taken at {@code place}. */
    Restored read(Path file, TermIndex place) throws IOException {
        SnapshotFile snapshot;
        try {
            snapshot = SnapshotFile.parseFrom(ByteBuffer.wrap(Files.readAllBytes(file)));
        } catch (InvalidProtocolBufferException e) {
            throw damaged(file, "it is not a snapshot");
        }
        return decode(file, place, snapshot);
    }

    /** Checks a snapshot, and returns its state. {@code file} is for messages. */
    Restored decode(Path file, TermIndex place, SnapshotFile snapshot) throws IOException {
        check(file, place, snapshot);
        try {
            SavedState saved = SavedState.parseFrom(snapshot.getBody());
            int format = saved.getFormat();
            if (format > knownLogFormat) {
                throw tooNew(file, "log format", format, knownLogFormat, remedy(format, NEWER_VERSION));
            }
            ClusterState state = ClusterState.of(Codecs.STATE.decode(saved));
            if (state.hash() != snapshot.getStateHash()) {
                throw ofOtherVersion(file, "its state does not match the recorded hash");
            }
            return new Restored(place, state);
        } catch (InvalidProtocolBufferException | MalformedMessageException | RuntimeException e) {
            throw ofOtherVersion(file, "its state cannot be decoded: " + e.getMessage());
        }
    }

    /** Checks the snapshot's envelope: format, checksum, cluster and log position. */
    void check(Path file, TermIndex place, SnapshotFile snapshot) throws IOException {
        if (snapshot.getFormat() > SnapshotCodec.FORMAT) {
            throw tooNew(file, "format", snapshot.getFormat(), SnapshotCodec.FORMAT, NEWER_VERSION);
        }
        if (snapshot.getBodyCrc32C() != SnapshotCodec.checksum(snapshot.getBody())) {
            throw damaged(file, "its checksum is wrong");
        }
        if (!snapshot.getClusterId().equals(clusterId)) {
            throw damaged(file, "it belongs to cluster '" + snapshot.getClusterId() + "', and this is " + clusterId);
        }
        if (snapshot.getIndex() != place.getIndex() || snapshot.getTerm() != place.getTerm()) {
            throw damaged(
                    file, "it says it was taken at entry " + snapshot.getIndex() + " of term " + snapshot.getTerm());
        }
    }

    private static SnapshotRefusedException tooNew(Path file, String what, int format, int known, String remedy) {
        return new SnapshotRefusedException(
                Reason.NEWER_FORMAT,
                "the snapshot " + file + " has " + what + " " + format
                        + ", but this master supports only formats up to " + known + ": " + remedy);
    }

    /**
     * Returns the advice for an unsupported log format. The cause may be the {@code --raft-log-format} option, not the
     * version.
     */
    static String remedy(int logFormat, String otherwise) {
        return logFormat <= LogFormat.latest()
                ? "omit --raft-log-format, because the format cannot be downgraded"
                : otherwise;
    }

    /** The checksum of the state is right, so these are the bytes that its writer meant. */
    private static SnapshotRefusedException ofOtherVersion(Path file, String evidence) {
        return new SnapshotRefusedException(
                Reason.OLDER_FORMAT,
                "the snapshot " + file + " was written by another version of Jangada (" + evidence + "): "
                        + MasterStartException.NEW_CLUSTER);
    }

    private static SnapshotRefusedException damaged(Path file, String how) {
        return new SnapshotRefusedException(
                Reason.STORAGE_DAMAGED,
                "the snapshot " + file + " is damaged (" + how + "); " + MasterStartException.REPLACE);
    }

    /**
     * Starts writing a snapshot, or reports the result of the previous write. Ratis calls this repeatedly until a
     * recent enough snapshot is reported.
     *
     * <p>An index is reported only when its snapshot is durable, because Ratis then purges the log before it. After an
     * earlier report, a crash during the write would leave neither the entries nor the snapshot.
     *
     * @param state supplies a copy of the state at {@code place}
     * @return the index of a durable snapshot, or {@link RaftLog#INVALID_LOG_INDEX} if there is none to report yet
     * @throws IOException if the previous write failed; the next call tries again
     */
    public synchronized long take(TermIndex place, Supplier<AppliedCore.StateCopy> state) throws IOException {
        if (isPaused || isWriting() || place.getIndex() < 0) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        if (written != null) {
            CompletableFuture<Long> ended = written;
            written = null;
            return result(ended);
        }
        SingleFileSnapshotInfo latest = storage.getLatestSnapshot();
        if (latest != null && latest.getIndex() >= place.getIndex()) {
            return latest.getIndex();
        }
        AppliedCore.StateCopy frozen = state.get();
        if (frozen.index() != place.getIndex()) {
            throw new IllegalStateException("the state is at " + frozen.index() + ", the log at " + place);
        }
        written = CompletableFuture.supplyAsync(() -> writeUnchecked(place, frozen), Snapshots::startWriter);
        return RaftLog.INVALID_LOG_INDEX;
    }

    private static void startWriter(Runnable write) {
        DaemonThreads.start("snapshot-writer", write);
    }

    private synchronized boolean isWriting() {
        return written != null && !written.isDone();
    }

    private static long result(CompletableFuture<Long> ended) throws IOException {
        try {
            return ended.join();
        } catch (CompletionException e) {
            throw new IOException("the snapshot could not be written: " + e.getCause(), e.getCause());
        }
    }

    /**
     * Prepares the installation of the leader's snapshot. Syncs it, waits for a running write, and blocks new ones
     * until {@link #resume}.
     *
     * <p>Ratis does not sync the snapshot. Without this:
     *
     * <ol>
     *   <li>A follower renames the snapshot into place, and deletes its own snapshots and its log.
     *   <li>The power fails, and the snapshot is empty. The follower has lost its whole state.
     * </ol>
     */
    public void pause() throws IOException {
        if (raftStorage != null) {
            DurableFiles.syncTree(raftStorage.getStorageDir().getTmpDir().toPath());
        }
        synchronized (this) {
            isPaused = true;
        }
        awaitWritten();
    }

    /** Allows writes again, and discards the result of the last one. */
    public synchronized void resume() {
        isPaused = false;
        written = null;
    }

    /** Waits until a running write has succeeded or failed. */
    public void awaitWritten() {
        CompletableFuture<Long> current;
        synchronized (this) {
            current = written;
        }
        if (current != null) {
            current.handle((index, failure) -> index).join();
        }
    }

    private long writeUnchecked(TermIndex place, AppliedCore.StateCopy frozen) {
        try {
            return writeDurably(place, frozen);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long writeDurably(TermIndex place, AppliedCore.StateCopy frozen) throws IOException {
        long begin = System.nanoTime();
        ByteBuffer content = content(place, frozen);
        File file = storage.getSnapshotFile(place.getTerm(), place.getIndex());
        MD5Hash digest = digest(content.duplicate());
        // Write the digest first. In the other order, a crash between the two files would leave a snapshot without a
        // digest, and the master would refuse to start.
        MD5FileUtil.saveMD5File(file, digest);
        Path path = file.toPath();
        int bytes = content.remaining();
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        write(temporary, content);
        DurableFiles.renameAndSync(temporary, path);
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(path, digest), place));
        LOG.info(
                "took snapshot index={} term={} bytes={} millis={}",
                place.getIndex(),
                place.getTerm(),
                bytes,
                (System.nanoTime() - begin) / 1_000_000);
        return place.getIndex();
    }

    /** A separate method, so that a chaos test can halt the master between writing and renaming. */
    private static void write(Path temporary, ByteBuffer content) throws IOException {
        DurableFiles.overwrite(temporary, content);
    }

    private ByteBuffer content(TermIndex place, AppliedCore.StateCopy frozen) {
        SnapshotFile snapshot = SnapshotCodec.encode(clusterId, place.getTerm(), place.getIndex(), frozen.image());
        return ByteBuffer.wrap(snapshot.toByteArray());
    }

    static MD5Hash digest(ByteBuffer content) {
        var md5 = MD5FileUtil.newMD5();
        md5.update(content);
        return MD5Hash.newInstance(md5.digest());
    }

    /** Makes it durable that the leader's snapshot was renamed into place. */
    public void syncInstalled() throws IOException {
        DurableFiles.syncParent(directory());
    }
}
