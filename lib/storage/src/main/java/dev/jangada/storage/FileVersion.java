package dev.jangada.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * Computes a 64-bit version that detects whether a file has changed since it was listed.
 *
 * <p>The upper half hashes the length and the modification time in milliseconds, which are the same on all machines. An
 * extracted or copied file can share both with the file that it replaced, so the lower half hashes the inode and the
 * change time (ctime). It also identifies the machine, and is compared only on the same machine. Some network file
 * systems number inodes differently on each client, and copies have their own change times.
 */
public final class FileVersion {
    private static final long MIX = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final int HALF = Short.SIZE;
    private static final int ANYWHERE = 0;
    /** Identifies the boot and the mount namespace. Processes with the same value see the same inode numbers. */
    private static final int HERE = here();

    private FileVersion() {}

    public static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class);
    }

    public static long of(Path path, BasicFileAttributes attributes) throws IOException {
        // A remote file system's file key, if it has one, is the same on all machines.
        boolean isHere = path.getFileSystem() == FileSystems.getDefault();
        long number = isHere ? 0 : Objects.hashCode(attributes.fileKey());
        long content = (attributes.lastModifiedTime().toMillis() + (attributes.size() + number * MIX) * MIX) * MIX;
        return (content & (-1L << Integer.SIZE)) | Integer.toUnsignedLong(state(path, attributes));
    }

    private static int state(Path path, BasicFileAttributes attributes) throws IOException {
        if (HERE == ANYWHERE) {
            return ANYWHERE;
        }
        try {
            Object changed = Files.getAttribute(path, "unix:ctime");
            long state = Objects.hash(changed, attributes.fileKey()) * MIX;
            return (HERE << HALF) | (int) (state >>> (Long.SIZE - HALF));
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            return ANYWHERE;
        }
    }

    /**
     * Combines the versions of many files. The upper half hashes their names and upper halves, and the lower half
     * hashes their lower halves.
     */
    static long ofAll(List<InputFile> files) {
        CRC32C content = new CRC32C();
        long state = 0;
        for (InputFile file : files) {
            content.update((file.path() + "\0" + file.length() + "\0" + (file.version() >>> Integer.SIZE) + "\n")
                    .getBytes(StandardCharsets.UTF_8));
            state = (state + (int) file.version()) * MIX;
        }
        return (Math.max(1, content.getValue()) << Integer.SIZE)
                | ((long) HERE << HALF)
                | (state >>> (Long.SIZE - HALF));
    }

    /** Returns whether two versions can belong to the same unchanged file. */
    public static boolean isSame(long one, long other) {
        int state = (int) one;
        int otherState = (int) other;
        boolean areComparable = state >>> HALF == otherState >>> HALF;
        return one >>> Integer.SIZE == other >>> Integer.SIZE && (!areComparable || state == otherState);
    }

    private static int here() {
        try {
            String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id"));
            String mounts = MountNamespace.name();
            return mounts.isEmpty()
                    ? ANYWHERE
                    : Math.max(1, (int) ((Objects.hash(boot, mounts) * MIX) >>> (Long.SIZE - HALF)));
        } catch (IOException | UnsupportedOperationException e) {
            return ANYWHERE;
        }
    }
}
