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
 * Tells by a number whether a file is still the one that was listed. Its upper half says length and time of the last change, which
 * are the same on all machines that see the file, but for digits behind the millisecond. A file that was unpacked or copied may
 * have both in common with the one that it replaced. So the lower half says inode and time of the last change of state, and on
 * which machine: some network file systems number their files differently on each, and copies have times of their own.
 */
public final class FileVersion {
    private static final long MIX = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio
    private static final int HALF = Short.SIZE;
    private static final int ANYWHERE = 0;
    /** What sees the same files by the same numbers: a boot of a system and, in containers, what is mounted there. */
    private static final int HERE = here();

    private FileVersion() {}

    public static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class);
    }

    public static long of(Path path, BasicFileAttributes attributes) throws IOException {
        // File systems other than the machine's number their files for all machines, if they do.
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

    /** One version for many files: its upper half is made of their names and upper halves, and its lower half of theirs. */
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

    /** Whether two versions may be of one file that nobody has changed in between. */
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
