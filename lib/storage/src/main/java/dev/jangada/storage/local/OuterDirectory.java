package dev.jangada.storage.local;

import dev.jangada.common.Platform;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Holds the staging directory of a job that writes one partition of a table, such as {@code sales/day=2026-01-05}. It
 * is next to the table, because DuckDB and Polars also read the hidden directories inside one.
 *
 * <p>The job's entry next to the output is then a pointer: it has only an empty directory with the name of this one.
 * The name is random, so those who may write next to the table but not in it cannot supply a job's files.
 */
record OuterDirectory(Path path) {

    private static final String PREFIX = ".partition" + PartNames.STAGING_MARK;
    private static final String ENDED = "ended";
    private static final Pattern KEY_AND_VALUE = Pattern.compile("(?s)[^=]+=.*");

    /** A number, a date or a time, as in {@code 03}, {@code 2026-W02} or {@code 2026-01-05T10}. */
    private static final Pattern NUMBERS = Pattern.compile("\\d[-_.:\\dTWQZ]*");

    /** Returns whether an output is named like a partition of a table, or is directly inside one. */
    static boolean appliesTo(Path output) {
        Path parent = output.getParent();
        return isPartition(output) || (parent != null && isNamed(parent, KEY_AND_VALUE));
    }

    private static boolean isPartition(Path directory) {
        return isNamed(directory, KEY_AND_VALUE) || isNamed(directory, NUMBERS);
    }

    private static boolean isNamed(Path path, Pattern pattern) {
        Path name = path.getFileName();
        return name != null && pattern.matcher(name.toString()).matches();
    }

    /** Returns the directory with a name that is next to the table of an entry, unless the table is the root. */
    private static Optional<OuterDirectory> named(Path entry, String name) throws IOException {
        Path table = Objects.requireNonNull(entry.getParent());
        if (table.getFileSystem() == FileSystems.getDefault()) {
            table = LocalPaths.canonical(table); // Jobs may reach one table through different links.
        }
        while (isPartition(table)) {
            table = Objects.requireNonNull(table.getParent());
        }
        return Optional.ofNullable(table.getParent()).map(beside -> new OuterDirectory(beside.resolve(name)));
    }

    /** Returns the directory that a job's entry points to, or empty if the entry is missing or is no pointer. */
    static Optional<OuterDirectory> of(Path entry) throws IOException {
        if (!LocalPaths.present(entry) || !LocalPaths.leadsToDirectory(entry) || Files.isSymbolicLink(entry)) {
            return Optional.empty();
        }
        try {
            for (Path child : LocalPaths.children(entry)) {
                String name = child.getFileName().toString();
                if (name.startsWith(PREFIX)) {
                    return named(entry, name);
                }
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            // Another process has discarded it.
        }
        return Optional.empty();
    }

    /**
     * Makes an empty draft of an entry a pointer to a new directory, which has an empty staging directory. Returns
     * empty if that is impossible, as when the table is a mount point or its parent is read-only.
     *
     * <p>The staging directory is created in the table and moved out. It thus inherits the table's group and default
     * permissions, and the move shows that a rename can cross between the two places.
     */
    static Optional<OuterDirectory> create(Path draft) throws IOException {
        String name = PREFIX + UUID.randomUUID();
        Optional<OuterDirectory> outer = named(draft, name);
        if (outer.isEmpty()) {
            return outer;
        }
        Path pointer = Files.createDirectory(draft.resolve(name)); // First, so that a crash leaves nothing unnamed.
        Path staging = Files.createDirectory(draft.resolve("staging"));
        Path path = outer.get().path;
        try {
            Files.createDirectory(path, Platform.ownerOnly()); // The table's permissions do not protect it.
            DurableFiles.rename(staging, outer.get().live().directory());
            DurableFiles.syncDirectory(path);
            DurableFiles.syncParent(path);
            return outer;
        } catch (IOException e) {
            FileTrees.delete(path);
            Files.deleteIfExists(staging);
            Files.delete(pointer);
            return Optional.empty();
        }
    }

    /** Returns the staging directory of a job that has not ended. */
    StagingLayout live() {
        return new StagingLayout(path.resolve("live"));
    }

    /** Returns the staging directory under the name that it has while it is discarded. */
    StagingLayout ended() {
        return new StagingLayout(path.resolve(ENDED));
    }

    /** Returns whether a staging directory is the {@link #ended} one of an outer directory. */
    static boolean isEnded(StagingLayout staging) {
        return staging.directory().endsWith(ENDED);
    }

    /** Takes all paths away from the job's attempts and publishers. */
    void end() throws IOException {
        if (!LocalPaths.present(ended().directory())) { // Otherwise live is a remnant, which has no owner.
            DurableFiles.renameIfPresent(live().directory(), ended().directory());
        }
    }
}
