package dev.jangada.storage.fingerprint;

import dev.jangada.common.Platform;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the directory that a path resolves to on one host. If the path does not exist, this describes its nearest
 * existing ancestor. Hosts that share the directory compute equal fingerprints, unless it changes in between.
 *
 * @param missingLevels the number of trailing path components that do not exist
 * @param inode the inode number of the existing directory
 * @param changedNanos its change time (ctime), which a copy cannot preserve
 * @param isEmpty whether it has no entries, like a mount point whose file system is missing
 */
public record DirectoryFingerprint(int missingLevels, long inode, long changedNanos, boolean isEmpty) {
    private static final int BYTES = Integer.BYTES + 2 * Long.BYTES + 1;

    /** Creates the fingerprint of a directory with entries. */
    public DirectoryFingerprint(int missingLevels, long inode, long changedNanos) {
        this(missingLevels, inode, changedNanos, false);
    }

    /**
     * Computes the fingerprint of a local path. Writes nothing.
     *
     * @throws StorageException if the path is invalid, or the file system fails
     */
    public static DirectoryFingerprint of(String path) throws StorageException {
        Path wanted = LocalPaths.absolute(path, path);
        try {
            boolean isEmpty = !hasEntries(nearestExisting(wanted));
            Path found = nearestExisting(wanted);
            int missing = wanted.getNameCount() - found.getNameCount();
            if (!found.getFileSystem().supportedFileAttributeViews().contains("unix")) {
                return new DirectoryFingerprint(missing, 0, 0);
            }
            Map<String, Object> attributes = Files.readAttributes(found, "unix:ino,ctime");
            return new DirectoryFingerprint(
                    missing,
                    attributes.get("ino") instanceof Long inode ? inode : 0,
                    attributes.get("ctime") instanceof FileTime time ? time.to(TimeUnit.NANOSECONDS) : 0,
                    isEmpty);
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot access " + path, e, "check that its file system is mounted");
        }
    }

    /**
     * Returns whether this process may create files in a local directory or, if that is missing, in its nearest
     * ancestor.
     */
    public static boolean isWritable(String path) throws StorageException {
        Path found = nearestExisting(LocalPaths.absolute(path, path));
        return Files.isDirectory(found) && Files.isWritable(found);
    }

    /** Returns the parent of a local path. The root is its own parent. */
    public static String parentOf(String path) throws StorageException {
        Path absolute = LocalPaths.absolute(path, path);
        Path parent = absolute.getParent();
        String text = Platform.withSlashes((parent == null ? absolute : parent).toString());
        return path.startsWith("/") ? text.substring(text.indexOf('/')) : text; // Workers do not know a client's drive.
    }

    private static Path nearestExisting(Path path) {
        Path found = path;
        for (Path parent = path.getParent(); parent != null && !Files.exists(found); parent = parent.getParent()) {
            found = parent;
        }
        return found;
    }

    /** Opening a directory also makes an NFS client drop the attributes and names that it has cached for it. */
    private static boolean hasEntries(Path directory) {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (var entries = Files.newDirectoryStream(directory)) {
            return entries.iterator().hasNext();
        } catch (IOException | DirectoryIteratorException e) {
            return true; // A directory that this user cannot list still has attributes.
        }
    }

    /** Returns whether the whole path exists. */
    public boolean exists() {
        return missingLevels == 0;
    }

    /** Ignores {@link #isEmpty}, because the user of one host may be unable to list the directory. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DirectoryFingerprint view && hasSameInode(view) && changedNanos == view.changedNanos;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(inode ^ changedNanos);
    }

    /** Returns whether both may be the same directory at different times. */
    public boolean hasSameInode(DirectoryFingerprint other) {
        return missingLevels == other.missingLevels && inode == other.inode;
    }

    /** Returns the bytes that {@link #decode} reads. */
    public byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putInt(missingLevels)
                .putLong(inode)
                .putLong(changedNanos)
                .put((byte) (isEmpty ? 1 : 0))
                .array();
    }

    /**
     * Decodes a fingerprint.
     *
     * @throws IllegalArgumentException if there are too few bytes
     */
    public static DirectoryFingerprint decode(byte[] bytes) {
        if (bytes.length < BYTES) {
            throw new IllegalArgumentException("the directory fingerprint has only " + bytes.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new DirectoryFingerprint(in.getInt(), in.getLong(), in.getLong(), in.get() != 0);
    }
}
