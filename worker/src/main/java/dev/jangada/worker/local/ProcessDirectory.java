package dev.jangada.worker.local;

import dev.jangada.common.Platform;
import dev.jangada.storage.fs.Mounts;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary directory that lives as long as its process. Workers use one in a memory file system, and embedded
 * clusters use one on disk. Thread-safe.
 *
 * <p>The process holds a lock on a sibling file. If the process is killed, the lock is released. Any other process that
 * finds the file unlocked then deletes both the file and the directory, unless the file names an owner that still
 * exists.
 */
public final class ProcessDirectory implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessDirectory.class);
    private static final String PREFIX = "jangada-";
    private static final String LOCK = ".lock";
    /** Only names with a random UUID match, so files that users have named are never deleted. */
    private static final String ANY_UUID = "????????-????-4???-????-????????????";

    private static final int TRIES = 10;
    private static final int MAX_PATH_BYTES = 4_096;

    /** The lock files of this process. Opening and closing one again would release its lock. */
    private static final Set<Path> OWN_LOCKS = new HashSet<>();

    private final Path parent;
    private final Path path;
    private final Path lock;
    private final FileChannel channel;

    private ProcessDirectory(Path parent, String name, FileChannel channel) {
        this.parent = parent;
        this.path = parent.resolve(name);
        this.lock = parent.resolve(name + LOCK);
        this.channel = channel;
    }

    /**
     * Creates a directory in a parent that other processes may share. First deletes the directories of dead processes.
     */
    public static ProcessDirectory take(Path parent) throws IOException {
        deleteLeftovers(parent);
        for (int left = TRIES; left > 0; left--) {
            Optional<ProcessDirectory> made = lock(parent, prefix(parent) + UUID.randomUUID());
            if (made.isPresent()) {
                return made.get();
            }
        }
        throw new IOException("other processes keep deleting new files in " + parent);
    }

    /**
     * Takes over the directory of the last process with this identity, with its files. Creates one if there is none, or
     * if another process is using it.
     *
     * @param owner a file; while it exists, other processes do not delete the directory
     */
    static ProcessDirectory retake(Path parent, String identity, Optional<Path> owner) throws IOException {
        StringBuilder uuid = new StringBuilder(UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                .toString());
        uuid.setCharAt(ANY_UUID.indexOf('4'), '4');
        Optional<ProcessDirectory> again = lock(parent, prefix(parent) + uuid);
        if (again.isEmpty()) {
            return take(parent);
        }
        again.get()
                .channel
                .truncate(0)
                .write(StandardCharsets.UTF_8.encode(owner.map(Path::toString).orElse("")));
        deleteLeftovers(parent);
        return again.get();
    }

    /** Where each host has its own locks, it also has its own names, so that it deletes no live directory. */
    private static String prefix(Path parent) throws IOException {
        String scope = Mounts.lockScope(parent);
        return scope.isEmpty() ? PREFIX : PREFIX + HexFormat.of().toHexDigits(scope.hashCode()) + "-";
    }

    private static Optional<ProcessDirectory> lock(Path parent, String name) throws IOException {
        Path lock = parent.resolve(name + LOCK);
        synchronized (OWN_LOCKS) {
            if (OWN_LOCKS.contains(lock)) {
                return Optional.empty();
            }
            FileChannel channel = UntrustedFiles.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            // Another process may have found the file before it was locked, and deleted it.
            if (channel.tryLock() == null || !Files.exists(lock)) {
                channel.close();
                return Optional.empty();
            }
            ProcessDirectory made = new ProcessDirectory(parent, name, channel);
            if (!Files.isDirectory(made.path, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(made.path, Platform.ownerOnly());
            }
            OWN_LOCKS.add(lock);
            return Optional.of(made);
        }
    }

    private static void deleteLeftovers(Path parent) throws IOException {
        synchronized (OWN_LOCKS) {
            try (var locks = Files.newDirectoryStream(parent, prefix(parent) + ANY_UUID + LOCK)) {
                for (Path lock : locks) {
                    if (!OWN_LOCKS.contains(lock)) {
                        deleteIfLeft(lock);
                    }
                }
            } catch (AccessDeniedException e) {
                LOG.debug("nothing is deleted in {}, which cannot be listed", parent);
            }
        }
    }

    private static void deleteIfLeft(Path lock) {
        try (FileChannel channel = UntrustedFiles.open(lock, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.tryLock() != null && !hasOwner(channel)) {
                Path left = directoryOf(lock);
                if (Files.exists(left)) {
                    LOG.info("deleting {}, which a dead process has left", left);
                }
                delete(left, lock);
            }
        } catch (NoSuchFileException e) {
            // Its process has exited normally.
        } catch (IOException | OverlappingFileLockException e) {
            LOG.debug("left {} alone, which may be another user's: {}", lock, e.toString());
        }
    }

    private static boolean hasOwner(FileChannel lock) throws IOException {
        String owner = new String(Channels.newInputStream(lock).readNBytes(MAX_PATH_BYTES), StandardCharsets.UTF_8);
        return !owner.isEmpty() && new File(owner).exists();
    }

    private static Path directoryOf(Path lock) {
        String name = lock.getFileName().toString();
        return lock.resolveSibling(name.substring(0, name.length() - LOCK.length()));
    }

    /** Deletes the lock file last, so that an interrupted deletion is retried. */
    private static void delete(Path path, Path lock) throws IOException {
        UntrustedFiles.deleteTree(path);
        Files.deleteIfExists(lock);
    }

    /** Deletes the sibling directories of dead processes. */
    void deleteLeftovers() throws IOException {
        deleteLeftovers(parent);
    }

    /** Returns the directory, which only its owner can access. */
    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        close(false);
    }

    /** Releases the directory, and deletes it unless it is kept for {@link #retake}. */
    void close(boolean isKept) throws IOException {
        synchronized (OWN_LOCKS) {
            try (channel) {
                if (!isKept) {
                    delete(path, lock);
                }
            } finally {
                OWN_LOCKS.remove(lock);
            }
        }
    }
}
