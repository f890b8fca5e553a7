package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.fs.UnfollowedLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Cleans up staging directories that dead jobs left next to an output, and restores old outputs that they had moved
 * aside. Their data is never reused.
 */
final class AbandonedStaging {

    private AbandonedStaging() {}

    /**
     * Cleans up the parent directory of an output that a job is about to prepare.
     *
     * @throws StorageException if another running job is writing the same output
     */
    static void clear(OutputLayout layout) throws IOException {
        for (Path sibling : siblings(layout)) {
            if (OutputLayout.isLeftOver(sibling)) {
                discardQuietly(sibling);
            } else if (OutputLayout.isStaging(sibling)
                    && !sibling.equals(layout.staging().directory())) {
                decide(layout, new StagingLayout(sibling));
            }
        }
    }

    /**
     * Deletes the draft and trash directories that this job's earlier publishers, aborts and plan attempts left behind.
     */
    static void discardLeftOvers(OutputLayout layout) throws IOException {
        String mine = layout.staging().directory().getFileName().toString();
        for (Path sibling : siblings(layout)) {
            if (OutputLayout.isLeftOver(sibling)
                    && sibling.getFileName().toString().startsWith(mine + "~")) {
                discard(sibling);
            }
        }
    }

    private static List<Path> siblings(OutputLayout layout) throws IOException {
        return Files.isDirectory(layout.parent()) ? LocalPaths.children(layout.parent()) : List.of();
    }

    private static void decide(OutputLayout layout, StagingLayout staging) throws IOException {
        Optional<StagingOwner> owner = StagingOwner.read(staging.owner());
        if (owner.isEmpty()) {
            return;
        }
        boolean isRival = owner.get().name().equals(StagingOwner.of(layout).name());
        Optional<Boolean> alive = ProcessLocks.isAlive(staging, owner.get().job());
        if (alive.isPresent() ? !alive.get() : isRival && hasEnded(owner.get(), layout)) {
            discardQuietly(staging.directory());
        } else if (isRival && (alive.isPresent() || owner.get().job().isSameIncarnation(layout.job()))) {
            throw StorageException.permanent("The output " + layout.displayAs() + " is being written by "
                    + owner.get().job() + ": wait for it to finish, or choose another output"
                    + (alive.isPresent() ? "." : "; if that job has ended, " + remedy(staging, layout.output())));
        }
    }

    /** Returns instructions for clearing a staging directory by hand. It may hold the only copy of an old output. */
    private static String remedy(StagingLayout staging, Path output) {
        Optional<Path> old = old(staging);
        return old.map(path -> "move " + path + ", the output that it was to replace, back to " + output + ", then ")
                        .orElse("")
                + "remove " + staging.directory() + (old.isPresent() ? "." : " first.");
    }

    private static Optional<Path> old(StagingLayout staging) {
        return Stream.of(staging.sealed(), staging.replaceable())
                .map(StagingLayout::old)
                .filter(Files::isDirectory)
                .findFirst();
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
                    StagingLayout staging = new StagingLayout(sibling);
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
     * Discards a staging directory. It is renamed first, so that any process still using it fails. An old output inside
     * it is restored unless the new output was published. If the old output's path is occupied, the directory stays.
     */
    static void discard(Path directory) throws IOException {
        Path trash = OutputLayout.freshTrash(directory);
        try {
            DurableFiles.rename(directory, trash);
        } catch (NoSuchFileException e) {
            return;
        }
        if (Files.isSymbolicLink(trash) || RegularFiles.isSpecial(trash)) {
            Files.deleteIfExists(trash);
            return;
        }
        StagingLayout staging = new StagingLayout(trash);
        Optional<StagingOwner> owner = StagingOwner.read(staging.owner());
        if (owner.isPresent() && LocalPaths.isDirectory(staging.complete())) {
            Path output = trash.resolveSibling(owner.get().name());
            for (Path parent : List.of(staging.sealed(), staging.replaceable())) {
                if (!isSettled(StagingLayout.old(parent), output)) {
                    return;
                }
            }
        }
        // Delete this first, so that a partly deleted old output is never restored.
        UnfollowedLinks.delete(trash, staging.complete());
        UnfollowedLinks.delete(Objects.requireNonNull(trash.getParent()), trash);
    }

    /**
     * Restores an old output, if there is one. Returns false if its path is occupied, in which case it must be kept.
     */
    private static boolean isSettled(Path old, Path output) throws IOException {
        if (!LocalPaths.isDirectory(old)) {
            return true;
        }
        if (LocalPaths.present(output) && !LocalPaths.isEmptyDirectory(output)) {
            return false;
        }
        DurableFiles.rename(old, output);
        DurableFiles.syncDirectory(output.resolveSibling("."));
        return true;
    }
}
