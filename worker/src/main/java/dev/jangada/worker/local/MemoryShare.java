package dev.jangada.worker.local;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's directory in a memory file system, which lives as long as its process. Beside it lies a file that is locked
 * meanwhile. The lock ends with the process, however that ends, and whoever finds such a file without a lock deletes both:
 * memory is given back although nobody was left to do it.
 */
final class MemoryShare implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryShare.class);
    private static final String PREFIX = "jangada-";
    private static final String LOCK = ".lock";
    private static final int TRIES = 10;
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    /** Locks of this process: to open and close such a file once more would release its lock. */
    private static final Set<Path> OWN_LOCKS = new HashSet<>();

    private final Path fileSystem;
    private final Path path;
    private final Path lock;
    private final FileChannel channel;

    private MemoryShare(Path fileSystem, String name, FileChannel channel) {
        this.fileSystem = fileSystem;
        this.path = fileSystem.resolve(name);
        this.lock = fileSystem.resolve(name + LOCK);
        this.channel = channel;
    }

    /** Makes one, after what dead processes have left was deleted. */
    static MemoryShare take(Path fileSystem) throws IOException {
        deleteLeftovers(fileSystem);
        synchronized (OWN_LOCKS) {
            for (int left = TRIES; left > 0; left--) {
                String name = PREFIX + UUID.randomUUID();
                Path lock = fileSystem.resolve(name + LOCK);
                FileChannel channel =
                        UntrustedFiles.open(lock, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                // Somebody who looks for leftovers may have found the file before it was locked.
                if (channel.tryLock() != null && Files.exists(lock)) {
                    MemoryShare share = new MemoryShare(fileSystem, name, channel);
                    Files.createDirectory(share.path, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
                    OWN_LOCKS.add(lock);
                    return share;
                }
                channel.close();
            }
        }
        throw new IOException("others delete what is made in " + fileSystem);
    }

    private static void deleteLeftovers(Path fileSystem) throws IOException {
        synchronized (OWN_LOCKS) {
            try (var locks = Files.newDirectoryStream(fileSystem, PREFIX + "*" + LOCK)) {
                for (Path lock : locks) {
                    if (!OWN_LOCKS.contains(lock)) {
                        deleteIfLeft(lock);
                    }
                }
            }
        }
    }

    private static void deleteIfLeft(Path lock) {
        try (FileChannel channel = UntrustedFiles.open(lock, StandardOpenOption.WRITE)) {
            if (channel.tryLock() != null) {
                Path left = directoryOf(lock);
                if (Files.exists(left)) {
                    LOG.info("deletes {}, which a dead process has left in memory", left);
                }
                delete(left, lock);
            }
        } catch (NoSuchFileException e) {
            // its process has ended in peace
        } catch (IOException e) {
            LOG.debug("left {} alone, which may be another user's: {}", lock, e.toString());
        }
    }

    private static Path directoryOf(Path lock) {
        String name = lock.getFileName().toString();
        return lock.resolveSibling(name.substring(0, name.length() - LOCK.length()));
    }

    /** The file last: as long as it is there, somebody will try again. */
    private static void delete(Path path, Path lock) throws IOException {
        Trees.delete(path);
        Files.deleteIfExists(lock);
    }

    /** Deletes what other processes have left that are dead by now. */
    void deleteLeftovers() throws IOException {
        deleteLeftovers(fileSystem);
    }

    /** Where the worker's files in memory lie. */
    Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        synchronized (OWN_LOCKS) {
            try (channel) {
                delete(path, lock);
            } finally {
                OWN_LOCKS.remove(lock);
            }
        }
    }
}
