package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.fs.UnfollowedLinks;
import dev.jangada.storage.table.TableCommit;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Cleans up staging directories that dead jobs left next to an output, and restores old outputs that they had moved
 * aside. Their data is never reused.
 */
final class AbandonedStaging {

    private AbandonedStaging() {}

    /**
     * Cleans up the parent directory of an output that a job is about to prepare.
     *
     * @param isOfTable whether the job changes partitions, which other such jobs may do at the same time
     * @throws StorageException if another running job is writing the same output
     */
    static void clear(OutputLayout layout, boolean isOfTable) throws IOException {
        for (Path sibling : siblings(layout)) {
            if (OutputLayout.isLeftOver(sibling)) {
                discardQuietly(sibling);
            } else if (OutputLayout.isStaging(sibling) && !sibling.equals(layout.entry())) {
                try {
                    decide(layout, sibling, isOfTable);
                } catch (AccessDeniedException e) {
                    // Only another user can examine it.
                }
            }
        }
    }

    /**
     * Deletes the draft and trash directories that this job's earlier publishers, aborts and plan attempts left behind.
     */
    static void discardLeftOvers(OutputLayout layout) throws IOException {
        String mine = layout.entry().getFileName().toString();
        for (Path sibling : siblings(layout)) {
            if (OutputLayout.isLeftOver(sibling)
                    && sibling.getFileName().toString().startsWith(mine + "~")) {
                discard(sibling);
            }
        }
    }

    private static List<Path> siblings(OutputLayout layout) throws IOException {
        Mounts.refresh(layout.output());
        return Files.isDirectory(layout.parent()) ? LocalPaths.children(layout.parent()) : List.of();
    }

    /** Returns the staging directory of a job's entry, or of the draft or trash of one. */
    private static StagingLayout staging(Path entry) throws IOException {
        Optional<OuterDirectory> outer = OuterDirectory.of(entry);
        if (outer.isEmpty()) {
            return StagingLayout.found(entry);
        }
        StagingLayout ended = outer.get().ended();
        return LocalPaths.present(ended.directory()) ? ended : outer.get().live();
    }

    private static void decide(OutputLayout layout, Path entry, boolean isOfTable) throws IOException {
        StagingLayout staging = staging(entry);
        if (OuterDirectory.isEnded(staging)) {
            discardQuietly(entry);
            return;
        }
        Optional<StagingOwner> owner = StagingOwner.read(staging.owner());
        if (owner.isEmpty()) {
            return;
        }
        boolean hasPlans = LocalPaths.present(staging.plans());
        boolean isPeer = isOfTable && hasPlans;
        boolean isSame = owner.get().name().equals(StagingOwner.of(layout).name());
        boolean isRival = isSame && !isPeer;
        boolean mayHaveEnded = isSame && !(isPeer && owner.get().job().isSameIncarnation(layout.job()));
        Optional<Boolean> alive = ProcessLocks.isAlive(staging, owner.get().job());
        boolean hasEnded = alive.isPresent() ? !alive.get() : mayHaveEnded && hasEnded(owner.get(), layout);
        if (hasEnded && hasPlans) {
            abortQuietly(entry, owner.get());
        } else if (hasEnded) {
            discardQuietly(entry);
        } else if (isRival && (alive.isPresent() || owner.get().job().isSameIncarnation(layout.job()))) {
            throw StorageException.permanent("The output " + layout.displayAs() + " is being written by "
                    + owner.get().job() + ": wait for it to finish, or choose another output"
                    + (alive.isPresent()
                            ? "."
                            : "; if that job has ended, " + remedy(entry, staging, layout.output())));
        }
    }

    /** Returns instructions for clearing a staging directory by hand. It may hold the only copy of an old output. */
    private static String remedy(Path entry, StagingLayout staging, Path output) {
        Optional<Path> old = old(staging);
        String directories = entry.equals(staging.directory())
                ? entry.toString()
                : entry + " and " + staging.directory().getParent();
        return old.map(path -> "move " + path + ", the output that it was to replace, back to " + output
                                + unmasking(path) + ", then ")
                        .orElse("")
                + "remove " + directories + (old.isPresent() ? "." : " first.");
    }

    /** Returns what a user who moves an old output back must also do, as a parenthesis, or an empty string. */
    static String unmasking(Path old) {
        return old.endsWith("masked") ? " (and replace each ~ in the names of its parts with a dot)" : "";
    }

    private static Optional<Path> old(StagingLayout staging) {
        return staging.placesOfOld().stream().filter(Files::isDirectory).findFirst();
    }

    /** Returns where a killed or running job has moved the output that it was about to replace, if any job has. */
    static Optional<Path> movedAside(Path output) {
        Path name = output.getFileName();
        Path parent = output.toAbsolutePath().getParent();
        if (name == null || parent == null || !Files.isDirectory(parent)) {
            return Optional.empty();
        }
        try {
            for (Path sibling : LocalPaths.children(parent)) {
                if (OutputLayout.isStaging(sibling) || OutputLayout.isLeftOver(sibling)) {
                    StagingLayout staging = staging(sibling);
                    Optional<Path> old = old(staging);
                    if (old.isPresent()
                            && StagingOwner.read(staging.owner())
                                    .filter(owner -> owner.name().equals(name.toString()))
                                    .isPresent()) {
                        return old;
                    }
                }
            }
        } catch (IOException e) {
            // The result only improves an error message.
        }
        return Optional.empty();
    }

    /**
     * Returns whether another job with the same output has ended. It has if it belongs to an earlier incarnation of the
     * cluster. It also has if it is an earlier job with the same path, because the masters run such jobs one at a time.
     */
    private static boolean hasEnded(StagingOwner other, OutputLayout layout) {
        JobIdentity mine = layout.job();
        return other.job().isSameIncarnation(mine)
                ? other.job().isBefore(mine) && other.output().equals(layout.displayAs())
                : other.job().cluster().equals(mine.cluster());
    }

    /** Ends the job of a table, which may have committed. A job of that table reports it if this fails. */
    private static void abortQuietly(Path entry, StagingOwner owner) {
        try {
            new TableCommit(new LocalTable(entry.resolveSibling(owner.name())), owner.job(), owner.output()).abort();
        } catch (StorageException e) {
            // The next job that writes here tries again.
        }
    }

    /**
     * Discards another job's directory. If that fails, for example for lack of permission, the directory stays and is
     * harmless.
     */
    private static void discardQuietly(Path directory) {
        try {
            discard(directory);
        } catch (IOException e) {
            // The next job that writes here tries again.
        }
    }

    /**
     * Discards a job's entry and its staging directory. That is renamed first, so that any process still using it
     * fails. An old output inside it is restored unless the new output was published. If the old output's path is
     * occupied, the directory stays.
     */
    static void discard(Path entry) throws IOException {
        // Before the entry goes: an abort that finds no entry reports that nothing more can be published.
        Optional<OuterDirectory> outer = OuterDirectory.of(entry);
        if (outer.isPresent()) {
            outer.get().end();
        }
        Path trash = OutputLayout.freshTrash(entry);
        try {
            DurableFiles.rename(entry, trash);
        } catch (NoSuchFileException e) {
            return;
        }
        if (Files.isSymbolicLink(trash) || RegularFiles.isSpecial(trash)) {
            Files.deleteIfExists(trash);
            return;
        }
        if (settle(outer.isPresent() ? outer.get().ended() : StagingLayout.found(trash), trash)) {
            if (outer.isPresent()) {
                delete(outer.get().path());
            }
            delete(trash);
        }
    }

    private static void delete(Path directory) throws IOException {
        UnfollowedLinks.delete(Objects.requireNonNull(directory.getParent()), directory);
    }

    /** Restores the old output of an unpublished job next to its entry. Returns false if that output must be kept. */
    private static boolean settle(StagingLayout staging, Path entry) throws IOException {
        Optional<StagingOwner> owner = StagingOwner.read(staging.owner());
        if (owner.isEmpty()) {
            return true;
        }
        // A publisher on NFS can still reach the directory by its cached name. It could publish final while that is
        // being deleted. The server lets only one of the two renames succeed.
        DurableFiles.renameIfPresent(staging.complete(), staging.unpublished());
        if (!LocalPaths.isDirectory(staging.unpublished())) {
            return true;
        }
        for (Path file : LocalPaths.children(staging.unpublished())) {
            UnfollowedLinks.delete(staging.directory(), file); // A reader must not find these beside the old parts.
        }
        Path output = entry.resolveSibling(owner.get().name());
        for (Path old : staging.placesOfOld()) {
            if (LocalPaths.isDirectory(old) && !restore(old, old.equals(staging.masked()), output)) {
                return false;
            }
        }
        // Delete this first, so that a partly deleted old output is never restored.
        UnfollowedLinks.delete(staging.directory(), staging.unpublished());
        return true;
    }

    /** Moves an old output back. Returns false if its path is occupied. */
    private static boolean restore(Path old, boolean isMasked, Path output) throws IOException {
        Mounts.refresh(output);
        if (LocalPaths.present(output) && !LocalPaths.isEmptyDirectory(output)) {
            return false;
        }
        if (isMasked) {
            MaskedNames.unmask(old, MaskedNames.parts(old));
        }
        DurableFiles.rename(old, output);
        DurableFiles.syncDirectory(output.resolveSibling("."));
        return true;
    }
}
