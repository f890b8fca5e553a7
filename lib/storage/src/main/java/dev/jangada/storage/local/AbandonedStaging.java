package dev.jangada.storage.local;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes what dead runs have left beside an output, and puts the old outputs back that they had moved aside. Nothing of it
 * is ever used for another job.
 */
final class AbandonedStaging {

    private AbandonedStaging() {}

    /**
     * Clears the directory of an output that a job is about to prepare.
     *
     * @throws StorageException if another job that lives is writing the same output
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

    /** Discards what earlier publishers, aborts and plan attempts of a job left when they died. */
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
                    + owner.get().job() + ": wait for its end, or choose another output"
                    + (alive.isPresent() ? "." : "; if that job is over, " + remedy(staging, layout.output())));
        }
    }

    /** How a person clears a staging directory, which may hold the only copy of an old output. */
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

    /** Where a run that was killed, or still runs, has put an output that it was about to replace; empty if nowhere. */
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
            // it only was to be told
        }
        return Optional.empty();
    }

    /**
     * Whether a job that was to write the same output is over: it belongs to a former life of the cluster, or the masters
     * have accepted this one after it, which they do for the same path only then.
     */
    private static boolean hasEnded(StagingOwner other, OutputLayout layout) {
        JobIdentity mine = layout.job();
        return other.job().isSameIncarnation(mine)
                ? other.job().isBefore(mine) && other.output().equals(layout.displayAs())
                : other.job().cluster().equals(mine.cluster());
    }

    /** Discards what another run has left; if that fails, say for lack of rights, it stays and does no harm. */
    private static void discardQuietly(Path directory) {
        try {
            discard(directory);
        } catch (IOException e) {
            // found again by the next job that writes here
        }
    }

    /**
     * Discards a staging directory of any name. It takes another name first, so that whoever still works in it fails; the
     * old output goes back, unless the new one has been published; while something else lies in its place, it stays here.
     */
    static void discard(Path directory) throws IOException {
        Path trash = OutputLayout.freshTrash(directory);
        try {
            DurableFiles.rename(directory, trash);
        } catch (NoSuchFileException e) {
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
        DurableFiles.deleteTree(
                staging.complete()); // first: without it, what is left of an old output is never put back
        DurableFiles.deleteTree(trash);
    }

    /** Puts an old output back where it was; false if it can't go back, and so stays where it is: nothing has replaced it. */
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
