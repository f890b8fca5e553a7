package dev.jangada.master.ratis.storage;

import dev.jangada.common.Platform;
import dev.jangada.common.ShellWords;
import dev.jangada.master.ratis.config.RaftPeers;
import dev.jangada.master.ratis.config.RatisConfiguration;
import dev.jangada.master.ratis.config.StartMode;
import dev.jangada.master.ratis.workaround.OfflineLog;
import dev.jangada.master.replication.HandshakeClient;
import dev.jangada.master.replication.HeapCheck;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.security.FileErrors;
import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A master's data directory, locked against other processes and checked before its log is used or created. It contains
 * the file {@code lock}, the {@link MasterIdentity} in {@code identity}, the {@link KnownPeers} in
 * {@code peers}, and the Ratis log and snapshots under {@code raft/}.
 *
 * <p>Ratis silently creates a log wherever it finds none. The identity file and the explicit {@link StartMode} prevent
 * this sequence:
 *
 * <ol>
 *   <li>m1 and m2 commit entry 10, while m3 lags.
 *   <li>m2 restarts with its disk not mounted, or with {@code raft/} deleted. Ratis creates an empty log.
 *   <li>m1 fails. m2 votes for m3, which becomes the leader without entry 10.
 * </ol>
 *
 * <p>Used first by the starting thread and then by the background checks, and closed by the stopping thread.
 */
public final class DataDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    /** The file that names the next generation while a recovery is under way. */
    private static final String RECOVERY = "recovery";

    private final Path directory;
    private final FileChannel lockFile;
    private final KnownPeers knownPeers;
    private final String start = UUID.randomUUID().toString();
    private volatile MasterIdentity identity;

    private DataDirectory(Path directory, FileChannel lockFile, MasterIdentity identity, KnownPeers knownPeers) {
        this.directory = directory;
        this.lockFile = lockFile;
        this.identity = identity;
        this.knownPeers = knownPeers;
    }

    /**
     * Locks and checks the directory, asks the other masters whether they have seen a newer state of it, and increments
     * the boot count. For a new master, writes its identity first.
     */
    public static DataDirectory open(RatisConfiguration configuration, HandshakeClient handshakes)
            throws MasterStartException {
        Path directory = configuration.directory().toAbsolutePath();
        FileChannel lockFile = null;
        try {
            Files.createDirectories(directory.resolve("raft"), Platform.ownerOnly());
            lockFile = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock(directory, lockFile);
            boolean hasIdentity = Files.exists(directory.resolve(MasterIdentity.FILE));
            MasterIdentity identity =
                    hasIdentity ? recognized(directory, configuration) : created(directory, configuration, handshakes);
            refuseRemoved(directory, identity);
            refuseHalfRecovered(directory, identity);
            if (identity.formed() && !hasLog(directory, identity)) {
                throw new MasterStartException(
                        Reason.STORAGE_MISSING,
                        "the log of master " + identity.masterId() + " is missing from " + directory
                                + ", and a master must not lose its votes; " + MasterStartException.REPLACE);
            }
            if (hasLog(directory, identity)) {
                repairLog(configuration, groupDirectory(directory, identity, identity.generation()));
            }
            DataDirectory opened =
                    new DataDirectory(directory, lockFile, identity.atNextBoot(), KnownPeers.in(directory));
            // The boot count is written only after the peers have accepted it. Otherwise:
            //  1. A disk with boot count 5 is restored, while the peers remember 8.
            //  2. A supervisor restarts the refused master again and again, and each attempt increments the count.
            //  3. At 9, the count no longer reveals the old copy.
            opened.handshakeWithPeers(configuration, handshakes);
            opened.identity.write(directory);
            return opened;
        } catch (IOException e) {
            release(lockFile);
            throw unusable(directory, e);
        } catch (MasterStartException e) {
            release(lockFile);
            throw e;
        }
    }

    private static void repairLog(RatisConfiguration configuration, Path group) throws MasterStartException {
        try {
            OfflineLog log = new OfflineLog(group);
            log.repair();
            log.refuseShortLog();
            LogVersionCheck.check(log, configuration.directory());
        } catch (IOException | RuntimeException e) {
            throw unusableLog(configuration, String.valueOf(e.getMessage()), e);
        }
    }

    private static MasterStartException unusable(Path directory, IOException cause) {
        return new MasterStartException(
                Reason.DIRECTORY_UNUSABLE,
                "the directory " + directory + " cannot be used (" + FileErrors.reason(cause)
                        + "): check its permissions and its disk",
                cause);
    }

    /** Returns the refusal of a master whose log cannot be read or written. */
    public static MasterStartException unusableLog(RatisConfiguration configuration, String why, Exception cause) {
        return new MasterStartException(
                Reason.STORAGE_DAMAGED,
                "the log of master " + configuration.self().id() + " in " + configuration.directory()
                        + " cannot be used (" + why
                        + "): if the disk is full, free some space; otherwise " + MasterStartException.REPLACE,
                cause);
    }

    private static void refuseHalfRecovered(Path directory, MasterIdentity identity)
            throws IOException, MasterStartException {
        if (unfinishedRecovery(directory, identity).isPresent()) {
            throw new MasterStartException(
                    Reason.STORAGE_MISSING,
                    "the recovery of master " + identity.masterId()
                            + " was interrupted: run this again: jangada masters recover" + " --directory "
                            + ShellWords.quote(directory) + " --accept-data-loss");
        }
    }

    private static void refuseRemoved(Path directory, MasterIdentity identity) throws MasterStartException {
        if (identity.removed()) {
            throw new MasterStartException(
                    Reason.REMOVED,
                    "master " + identity.masterId() + " was removed from cluster " + identity.clusterId()
                            + " and cannot rejoin with this directory: delete " + directory
                            + ", and start it with --join to add it again");
        }
    }

    /** Locks the directory of a stopped master without starting it. */
    static DataDirectory ofStopped(Path given) throws MasterStartException {
        Path directory = given.toAbsolutePath();
        FileChannel lockFile = null;
        try {
            if (!Files.exists(directory.resolve(MasterIdentity.FILE))) {
                throw new MasterStartException(Reason.NOT_INITIALIZED, directory + " is not a master's data directory");
            }
            lockFile = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock(directory, lockFile);
            MasterIdentity identity = MasterIdentity.read(directory);
            refuseRemoved(directory, identity);
            return new DataDirectory(directory, lockFile, identity, KnownPeers.in(directory));
        } catch (IOException e) {
            release(lockFile);
            throw unusable(directory, e);
        } catch (MasterStartException e) {
            release(lockFile);
            throw e;
        }
    }

    private void handshakeWithPeers(RatisConfiguration configuration, HandshakeClient handshakes)
            throws IOException, MasterStartException {
        Set<String> others = new TreeSet<>(configuration.contacts());
        knownPeers.all().stream()
                .filter(known -> !known.master().equals(identity.memberId()))
                .forEach(known -> others.add(known.api()));
        if (others.isEmpty()) {
            return;
        }
        PeerHandshake self = handshake(
                configuration.self().apiAddress(),
                lastIndex(),
                false,
                PeerHandshake.Formats.beforeStart(configuration.knownFormat()));
        for (PeerHandshake other : handshakes.handshake(self, others)) {
            StaleDiskCheck.beforeStart(self, other);
            refuseTooOld(self, other);
            knownPeers.note(other, System.nanoTime());
        }
    }

    /**
     * Refuses to start if the cluster uses a newer log format. Otherwise this master would fail at the first such
     * entry.
     */
    private static void refuseTooOld(PeerHandshake self, PeerHandshake other) throws MasterStartException {
        if (other.formats().agreed() > self.formats().known()) {
            throw new MasterStartException(
                    Reason.NEWER_FORMAT,
                    "cluster " + self.cluster() + " uses log format "
                            + other.formats().agreed() + ", and master " + self.master()
                            + " supports only formats up to "
                            + self.formats().known() + ": "
                            + Snapshots.remedy(
                                    other.formats().agreed(), "run the same version as master " + other.master()));
        }
    }

    /**
     * Returns the index of the last log entry. If the log is unreadable, returns the maximum, so that Ratis reports the
     * real error.
     */
    private long lastIndex() {
        try {
            return new OfflineLog(groupDirectory(identity.generation())).last().getIndex();
        } catch (IOException | RuntimeException e) {
            LOG.debug("could not read the log before starting", e);
            return Long.MAX_VALUE;
        }
    }

    /** Returns this master's handshake. */
    public PeerHandshake handshake(String apiAddress, long index, boolean runs, PeerHandshake.Formats formats) {
        MasterIdentity self = identity;
        return new PeerHandshake(
                self.clusterId(),
                self.memberId(),
                apiAddress.isEmpty() ? "-" : apiAddress,
                self.disk(),
                self.boot(),
                start,
                self.generation(),
                index,
                runs,
                formats,
                HeapCheck.heapBytes(),
                knownPeers.all());
    }

    public KnownPeers knownPeers() {
        return knownPeers;
    }

    private static void lock(Path directory, FileChannel lockFile) throws IOException, MasterStartException {
        FileLock lock;
        try {
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            throw new MasterStartException(
                    Reason.DIRECTORY_IN_USE,
                    "another master is running in " + directory + ": stop it, or give this master its own directory");
        }
    }

    private static MasterIdentity recognized(Path directory, RatisConfiguration configuration)
            throws IOException, MasterStartException {
        MasterIdentity identity = MasterIdentity.read(directory);
        String cluster = configuration.clusterId();
        if (cluster != null && !cluster.equals(identity.clusterId())) {
            throw new MasterStartException(
                    Reason.WRONG_CLUSTER,
                    directory + " belongs to cluster " + identity.clusterId() + ", not to " + cluster
                            + ": name that cluster, or give this master an empty directory");
        }
        // A vote belongs to a disk. If m1 voted in term 5 and then started on the disk of m2, which did not, it could
        // vote in term 5 again.
        if (!identity.masterId().equals(configuration.self().id())) {
            throw new MasterStartException(
                    Reason.WRONG_MASTER,
                    directory + " belongs to master " + identity.masterId() + ", not to "
                            + configuration.self().id() + ": each master needs its own directory");
        }
        return identity;
    }

    private static MasterIdentity created(Path directory, RatisConfiguration configuration, HandshakeClient handshakes)
            throws IOException, MasterStartException {
        if (!isEmpty(directory.resolve("raft"))) {
            throw new MasterStartException(
                    Reason.IDENTITY_MISSING,
                    directory + " contains a Raft log but no identity: restore the file " + MasterIdentity.FILE
                            + ", or give this master an empty directory");
        }
        if (configuration.mode() == StartMode.RESTART) {
            throw new MasterStartException(
                    Reason.NOT_INITIALIZED,
                    directory + " is not initialized: create a new cluster with --bootstrap, or join a running one with"
                            + " --join; if a master ran here before, check that its disk is mounted");
        }
        String cluster = configuration.clusterId();
        if (cluster == null) {
            throw new MasterStartException(Reason.INVALID_CONFIGURATION, "a new master needs the name of its cluster");
        }
        List<MasterAddress> founders =
                configuration.mode() == StartMode.BOOTSTRAP ? configuration.founders() : List.of();
        String master = configuration.self().id();
        String disk = MasterIdentity.newDisk();
        MasterIdentity identity = new MasterIdentity(
                cluster,
                master,
                configuration.mode() == StartMode.BOOTSTRAP ? master : MemberIds.joining(master, disk),
                false,
                false,
                disk,
                0,
                generation(cluster, configuration, handshakes),
                Instant.now(),
                founders);
        identity.write(directory);
        return identity;
    }

    /**
     * Returns the cluster's generation as reported by the other masters. Fails if this master is a founder that
     * any of them already knows.
     */
    private static long generation(String cluster, RatisConfiguration configuration, HandshakeClient handshakes)
            throws MasterStartException {
        boolean founds = configuration.mode() == StartMode.BOOTSTRAP;
        Set<String> others = new TreeSet<>(configuration.contacts());
        if (others.isEmpty()) {
            return 0;
        }
        PeerHandshake uninitialized = new PeerHandshake(
                cluster,
                configuration.self().id(),
                configuration.self().apiAddress(),
                "",
                0,
                "none",
                0,
                -1,
                false,
                PeerHandshake.Formats.beforeStart(configuration.knownFormat()),
                HeapCheck.heapBytes(),
                List.of());
        long generation = 0;
        List<PeerHandshake> answers = handshakes.handshake(uninitialized, others);
        for (PeerHandshake other : answers) {
            StaleDiskCheck.beforeFirstStart(uninitialized, founds, other);
            refuseTooOld(uninitialized, other);
            generation = Math.max(generation, other.generation());
        }
        if (!founds && answers.isEmpty()) {
            throw new MasterStartException(
                    Reason.NOBODY_ANSWERS,
                    "master " + configuration.self().id() + " cannot join cluster " + cluster
                            + ", because none of its masters answers at " + String.join(", ", others)
                            + ": name a running master");
        }
        return generation;
    }

    /** Returns whether Ratis has created its storage. It writes this file last. */
    private static boolean hasLog(Path directory, MasterIdentity identity) {
        return Files.exists(groupDirectory(directory, identity, identity.generation())
                .resolve("current")
                .resolve("raft-meta"));
    }

    static Path groupDirectory(Path directory, MasterIdentity identity, long generation) {
        return directory
                .resolve("raft")
                .resolve(RaftPeers.groupId(identity.clusterId(), generation)
                        .getUuid()
                        .toString());
    }

    /** Returns the directory in which Ratis keeps the log and snapshots of a generation. */
    Path groupDirectory(long generation) {
        return groupDirectory(directory, identity, generation);
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    public MasterIdentity identity() {
        return identity;
    }

    /** Returns the root directory of the Ratis storage. */
    public Path raftDirectory() {
        return directory.resolve("raft");
    }

    /** Records that the log was created. From then on, a missing log means that it was lost. */
    public void markFormed() throws IOException {
        if (!identity.formed()) {
            identity = identity.whenFormed();
            identity.write(directory);
        }
    }

    /** Returns the generation that an interrupted recovery was about to start. */
    OptionalLong unfinishedRecovery() throws IOException {
        return unfinishedRecovery(directory, identity);
    }

    private static OptionalLong unfinishedRecovery(Path directory, MasterIdentity identity) throws IOException {
        Path file = directory.resolve(RECOVERY);
        try {
            long next =
                    Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
            return next > identity.generation() ? OptionalLong.of(next) : OptionalLong.empty();
        } catch (NumberFormatException e) {
            throw new IOException(file + " is damaged", e);
        }
    }

    /** Records that a recovery into this generation is under way. */
    void beginRecovery(long generation) throws IOException {
        DurableFiles.replace(directory.resolve(RECOVERY), (generation + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Records that a new generation of the cluster starts with only this master. */
    void beginGeneration(long generation) throws IOException {
        identity = identity.inGeneration(generation);
        identity.write(directory);
        Files.delete(directory.resolve(RECOVERY));
    }

    /** Records that this master was removed from its cluster and must not start again. */
    public void markRemoved() {
        try {
            identity = identity.whenRemoved();
            identity.write(directory);
        } catch (IOException e) {
            LOG.warn("could not record in {} that this master was removed: {}", directory, e.toString());
        }
    }

    /** Releases the lock on the directory. */
    public void closeQuietly() {
        release(lockFile);
    }

    private static void release(@Nullable FileChannel lockFile) {
        if (lockFile != null) {
            try {
                lockFile.close();
            } catch (IOException e) {
                // The original failure matters more, and the lock is released when the process ends.
                return;
            }
        }
    }
}
