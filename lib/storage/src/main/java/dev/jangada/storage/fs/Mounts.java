package dev.jangada.storage.fs;

import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The mount table of this process, and what follows from it for renames, locks and look-ups. It is empty except on
 * Linux. Immutable.
 */
public final class Mounts {

    private static final String TABLE = "/proc/self/mountinfo";
    private static final String BOOT = "/proc/sys/kernel/random/boot_id";

    /** How long {@link #recent} uses a table. A newer mount has had no time to cache much. */
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static volatile @Nullable Mounts last;

    private final String text;
    private final List<Mount> entries;
    private final long readNanos = System.nanoTime();
    private final boolean hasNfs;

    /** Parses the format of proc_pid_mountinfo(5). */
    Mounts(String table) {
        text = table;
        entries = new ArrayList<>();
        for (String line : table.split("\n", -1)) {
            List<String> fields = List.of(line.split(" ", -1));
            int dash = fields.indexOf("-"); // It ends the optional fields.
            if (dash >= 6 && dash + 3 < fields.size()) {
                add(fields, fields.subList(dash + 1, fields.size()));
            }
        }
        hasNfs = entries.stream().anyMatch(Mount::isNfs);
    }

    /** Renews a table that has not changed. Every attempt reads the table, and parsing it costs as much again. */
    private Mounts(Mounts same) {
        text = same.text;
        entries = same.entries;
        hasNfs = same.hasNfs;
    }

    private void add(List<String> mount, List<String> system) {
        String point = mount.get(4)
                .replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\");
        Set<String> options = Set.copyOf(List.of(system.get(2).split(",", -1)));
        try {
            entries.add(new Mount(
                    mount.get(0), mount.get(1), mount.get(2), Path.of(point), system.get(0), system.get(1), options));
        } catch (InvalidPathException e) {
            // This process cannot name a file below that mount point either.
        }
    }

    private static Mounts read() {
        String text;
        try {
            text = new String(Files.readAllBytes(Path.of(TABLE)), StandardCharsets.UTF_8);
        } catch (IOException notLinux) {
            text = "";
        }
        Mounts before = last;
        Mounts table = before != null && before.text.equals(text) ? new Mounts(before) : new Mounts(text);
        last = table;
        return table;
    }

    private static Mounts recent() {
        Mounts table = last;
        return table == null || System.nanoTime() - table.readNanos > MAX_AGE_NANOS ? read() : table;
    }

    /** Returns the mount that holds a path without links. A mount hides those that were below its mount point. */
    Optional<Mount> holding(Path real) {
        List<Mount> above = new ArrayList<>();
        for (Mount mount : entries) {
            if (real.startsWith(mount.point())) {
                above.add(mount);
            }
        }
        above.sort(Comparator.comparingInt(mount -> mount.point().getNameCount()));
        Mount found = above.isEmpty() ? null : above.remove(0);
        for (int i = 0; found != null && i < above.size(); i++) {
            if (above.get(i).parent().equals(found.id())) {
                found = above.remove(i);
                i = -1;
            }
        }
        return Optional.ofNullable(found);
    }

    private static Optional<Mount> of(Path path) throws IOException {
        Path real = LocalPaths.canonical(path.toAbsolutePath()); // First, because an automounter mounts on access.
        return read().holding(real);
    }

    /**
     * Throws if a path, which need not exist, is on a mount where a rename cannot publish files safely.
     *
     * @param subject what would be written there, as in "the output out"
     */
    public static void checkPublishable(Path path, String subject) throws IOException {
        if (path.getFileSystem() == FileSystems.getDefault()) {
            Optional<String> hazard = of(path).flatMap(Mount::hazard);
            if (hazard.isPresent()) {
                throw StorageException.permanent("Cannot write " + subject + " on host " + HostName.local() + ": "
                        + hazard.get() + ", or choose another file system.");
            }
        }
    }

    /**
     * Names the processes that a lock on an existing local file excludes. The name is empty if they are those of all
     * hosts. A free lock shows that its holder has died only if the holder had the same scope: with NFS's
     * {@code nolock} or {@code local_lock}, every host gets the lock.
     */
    public static String lockScope(Path file) throws IOException {
        Optional<Mount> mount = of(file);
        if (mount.isEmpty()) {
            return Mount.hasGlobalLocks(Files.getFileStore(file).type()) ? "" : HostName.local();
        }
        return mount.get().hasGlobalLocks()
                ? ""
                : Files.readString(Path.of(BOOT)).strip() + "-" + mount.get().device();
    }

    /**
     * Makes the next look-up of a path see what other hosts have done. By default, an NFS client remembers for up to a
     * minute that a name is missing, or which file it names. Opening a directory makes it ask the server whether the
     * directory has changed, and forget its names if so ({@code nfs_lookup_verify_inode} in Linux).
     *
     * @return whether an earlier look-up may have been stale
     */
    public static boolean refresh(Path path) {
        return path.getFileSystem() == FileSystems.getDefault() && recent().reopen(path.toAbsolutePath());
    }

    @SuppressWarnings("StreamResourceLeak") // It is closed at once.
    private boolean reopen(Path path) {
        Path parent = path.getParent();
        if (!hasNfs || parent == null) {
            return false;
        }
        reopen(parent);
        if (Files.isDirectory(parent)) { // Opening a named pipe would block.
            try {
                Files.newDirectoryStream(parent).close();
            } catch (IOException e) {
                // The look-up reports the error, if it matters.
            }
        }
        return true;
    }
}
