package dev.jangada.master.ratis.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.common.Checksums;
import dev.jangada.common.Platform;
import dev.jangada.core.Generations;
import dev.jangada.core.LogFormat;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.protocol.v1.SnapshotFile;
import dev.jangada.storage.fs.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * A backup of the masters that has passed all checks. Its file is a ZIP archive with the entry {@code snapshot}, which
 * has the format of a snapshot file, and an entry {@code artifacts/DIGEST} for each jar or file that an unfinished job
 * needs. Not thread-safe.
 */
public final class Backup implements AutoCloseable {
    private static final String SNAPSHOT = "snapshot";
    private static final String ARTIFACTS = "artifacts";

    private final Path file;
    private final ZipFile archive;
    private final SnapshotFile snapshot;
    private final ClusterState state;

    /** The running cluster that a backup is taken from. */
    public interface Source {
        /** Writes a snapshot of the current state. */
        void writeSnapshot(OutputStream out) throws IOException;

        /** Writes the content of an artifact. */
        void writeArtifact(String digest, OutputStream out) throws IOException;
    }

    private Backup(Path file, ZipFile archive) throws IOException {
        this.file = file;
        this.archive = archive;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        copy(SNAPSHOT, bytes);
        this.snapshot = parse(file, bytes.toByteArray());
        this.state = decode(file, snapshot);
        for (String digest : neededArtifacts(state)) {
            copyArtifact(digest, OutputStream.nullOutputStream());
        }
    }

    /** Takes a backup. The file is replaced only by a complete backup that is on the disk and has passed all checks. */
    public static void take(Source source, Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        source.writeSnapshot(bytes);
        ClusterState state = decode(file, parse(file, bytes.toByteArray()));
        // A temporary file is readable only by its owner.
        Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), "." + file.getFileName(), ".tmp");
        try {
            try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
                out.putNextEntry(new ZipEntry(SNAPSHOT));
                bytes.writeTo(out);
                for (String digest : neededArtifacts(state)) {
                    out.putNextEntry(new ZipEntry(ARTIFACTS + "/" + digest));
                    source.writeArtifact(digest, out);
                }
            }
            Platform.sync(draft);
            open(draft).close();
            DurableFiles.renameAndSync(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /**
     * Reads and checks a whole backup.
     *
     * @throws BackupException if it is damaged, incomplete or of another version
     */
    public static Backup open(Path file) throws IOException {
        ZipFile archive;
        try {
            archive = new ZipFile(file.toFile());
        } catch (ZipException | EOFException e) {
            throw damaged(file, "it is cut off, or was not written by jangada masters backup", e);
        }
        try {
            return new Backup(file, archive);
        } catch (IOException | RuntimeException e) {
            archive.close();
            throw e;
        }
    }

    private static SnapshotFile parse(Path file, byte[] bytes) throws BackupException {
        try {
            return SnapshotFile.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw damaged(file, "its snapshot cannot be read", e);
        }
    }

    private static ClusterState decode(Path file, SnapshotFile snapshot) throws BackupException {
        try {
            return new Snapshots(snapshot.getClusterId(), LogFormat.latest())
                    .decode(file, place(snapshot), snapshot)
                    .state();
        } catch (IOException e) {
            if (e instanceof SnapshotRefusedException refused && refused.isOfOtherVersion()) {
                throw new BackupException(
                        file + " was written by another version of Jangada: keep it, and restore it with that version",
                        e);
            }
            throw damaged(file, "its state is invalid", e);
        }
    }

    private static TermIndex place(SnapshotFile snapshot) {
        return TermIndex.valueOf(snapshot.getTerm(), snapshot.getIndex());
    }

    private static Set<String> neededArtifacts(ClusterState state) {
        Set<String> digests = new TreeSet<>();
        for (Job job : state.liveJobs()) {
            digests.addAll(job.spec().artifacts());
            job.resume()
                    .pending()
                    .ifPresent(pending -> digests.addAll(pending.request().artifacts()));
        }
        return digests;
    }

    /** Copies an entry, and checks its CRC, which {@link ZipFile} does not do. */
    private void copy(String name, OutputStream out) throws IOException {
        ZipEntry entry = archive.getEntry(name);
        if (entry == null) {
            throw damaged(file, "it lacks " + name, null);
        }
        CRC32 crc = new CRC32();
        try (InputStream in = archive.getInputStream(entry)) {
            in.transferTo(new CheckedOutputStream(out, crc));
        } catch (ZipException | EOFException e) {
            throw damaged(file, name + " cannot be unpacked", e);
        }
        if (crc.getValue() != entry.getCrc()) {
            throw damaged(file, "the checksum of " + name + " is wrong", null);
        }
    }

    private void copyArtifact(String digest, OutputStream out) throws IOException {
        MessageDigest content = Checksums.sha256();
        copy(ARTIFACTS + "/" + digest, new DigestOutputStream(out, content));
        if (!HexFormat.of().formatHex(content.digest()).equals(digest)) {
            throw damaged(file, "artifact " + digest + " has another content", null);
        }
    }

    private static BackupException damaged(Path file, String how, @Nullable Exception cause) {
        String message = file + " is not a usable backup (" + how + "): use another one";
        return cause == null ? new BackupException(message) : new BackupException(message, cause);
    }

    /** Returns the id of the cluster that the backup was taken from. */
    public String clusterId() {
        return snapshot.getClusterId();
    }

    /** Returns the index of the last log entry that the backup includes. */
    public long index() {
        return snapshot.getIndex();
    }

    /** Returns the time of the last change that the backup includes, by the masters' clocks. */
    public Instant lastChange() {
        return Instant.ofEpochMilli(state.timeMillis() + state.dates().latest());
    }

    /** Returns the jobs that had not ended. */
    public List<UnfinishedJob> unfinishedJobs() {
        return UnfinishedJob.of(state);
    }

    /**
     * Creates the directory of a master that is the only member of a new generation, and returns that generation. The
     * directory stays as it was if this fails. If the process is killed, no master starts in it.
     *
     * @throws BackupException if the directory is not empty
     */
    public long restore(Path directory, MasterAddress master) throws IOException {
        boolean existed = Files.exists(directory, LinkOption.NOFOLLOW_LINKS);
        if (existed) {
            refuseUsed(directory);
        }
        long generation = NewGeneration.after(Generations.of(snapshot.getTerm()));
        MasterIdentity identity = new MasterIdentity(
                clusterId(),
                master.id(),
                master.id(),
                true,
                false,
                MasterIdentity.newDisk(),
                0,
                generation,
                Instant.now(),
                List.of());
        try {
            Files.createDirectories(directory, Platform.ownerOnly());
            writeLog(DataDirectory.groupDirectory(directory, identity, generation), generation, master);
            Path artifacts = Files.createDirectories(directory.resolve(ARTIFACTS));
            for (String digest : neededArtifacts(state)) {
                try (OutputStream out = Files.newOutputStream(artifacts.resolve(digest))) {
                    copyArtifact(digest, out);
                }
            }
            DurableFiles.syncTree(artifacts);
            DurableFiles.syncTree(directory.resolve("raft"));
            identity.write(directory); // Last, because a master does not start with a log that has no identity.
            DurableFiles.syncParent(directory);
            return generation;
        } catch (IOException | RuntimeException e) {
            for (String name : List.of(MasterIdentity.FILE, MasterIdentity.FILE + ".tmp", "raft", ARTIFACTS)) {
                FileUtils.deleteFully(directory.resolve(name));
            }
            if (!existed) {
                Files.deleteIfExists(directory);
            }
            throw e;
        }
    }

    private void refuseUsed(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            // The root of a new file system has this directory.
            if (entries.allMatch(entry -> entry.endsWith("lost+found"))) {
                return;
            }
        }
        String owner;
        try {
            owner = MasterIdentity.read(directory).clusterId();
        } catch (IOException | MasterStartException e) {
            throw new BackupException(directory + " is not empty: restore into an empty directory", e);
        }
        throw new BackupException(
                owner.equals(clusterId())
                        ? directory + " holds a master of this cluster, which may be newer than the backup: use it with"
                                + " jangada masters recover, or restore into an empty directory"
                        : file + " is a backup of cluster " + clusterId() + ", but " + directory
                                + " belongs to cluster " + owner + ": use a backup of that cluster");
    }

    private void writeLog(Path group, long generation, MasterAddress master) throws IOException {
        Files.createDirectories(group.resolve("current"), Platform.ownerOnly());
        Files.createDirectories(group.resolve("sm"));
        Path target = new OfflineLog(group).snapshotFile(place(snapshot));
        ByteBuffer content = ByteBuffer.wrap(snapshot.toByteArray());
        MD5FileUtil.saveMD5File(target.toFile(), Snapshots.digest(content.duplicate()));
        DurableFiles.overwrite(target, content);
        NewGeneration.writeMetadata(
                group,
                generation,
                place(snapshot),
                RaftPeers.peer(master, master.id()).getRaftPeerProto());
    }

    @Override
    public void close() throws IOException {
        archive.close();
    }
}
