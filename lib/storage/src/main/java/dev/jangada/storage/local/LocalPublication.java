package dev.jangada.storage.local;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.support.DistinctFiles;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One attempt to publish or remove a job's output on a file system. Owned by one thread. Other publishers of the same
 * job may run concurrently in other processes, including ones that the masters have given up on.
 *
 * <p>No lock is needed, because every step is a rename that either takes effect once or fails. A committed file leaves
 * {@code attempts} once, and {@code final} becomes the output once. An old output can be moved aside only while
 * {@code replaced} exists, and that directory is renamed before {@code final} is. A publisher that resumes after a long
 * pause therefore has no path left with which it could change the output.
 *
 * <p>If the output may contain other files and is not empty, {@code final} is renamed to {@code merging} instead, and
 * its entries are moved into the output. A merge too changes the output only by renames out of the staging directory.
 *
 * <p>If the staging directory is next to an output that it replaces, a reader of their parent must not find the rows of
 * both. The new parts then have {@linkplain MaskedNames masked names} until the old ones have them.
 */
final class LocalPublication {

    private final OutputLayout layout;
    private final StagingLayout staging;
    private final Assembly assembly;
    private final Manifest committed;
    private final PublishStep.Observer observer;
    private final boolean allowsOtherFiles;

    LocalPublication(OutputLayout layout, Manifest committed, PublishStep.Observer observer, boolean allowsOtherFiles) {
        this.allowsOtherFiles = allowsOtherFiles;
        this.layout = layout;
        this.staging = layout.staging();
        this.assembly = new Assembly(layout, observer);
        this.committed = committed;
        this.observer = observer;
    }

    void run() throws StorageException {
        try {
            if (!published()) {
                publish();
            }
        } catch (IOException e) {
            if (!overtaken()) {
                throw translated(e);
            }
        }
        try {
            if (allowsOtherFiles) {
                DurableFiles.syncDirectory(layout.output());
            }
            DurableFiles.syncDirectory(layout.parent());
        } catch (IOException e) {
            throw translated(e);
        }
        observer.after(PublishStep.DURABLE);
        clean();
    }

    /**
     * Implements {@link OutputArea#remove}. Deleting {@code final} is the commit point, because an abort restores the
     * old output only while it exists.
     */
    boolean remove() throws StorageException {
        try {
            if (!LocalPaths.present(staging.directory())) {
                return false;
            }
            if (LocalPaths.isDirectory(staging.complete())) {
                takeOld();
                if (!LocalPaths.isDirectory(StagingLayout.old(staging.sealed()))
                        && !LocalPaths.isDirectory(staging.masked())) {
                    checkVacant(layout.output());
                }
                FileTrees.delete(staging.complete());
                DurableFiles.syncDirectory(staging.directory());
                observer.after(PublishStep.DURABLE);
            }
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot remove the output " + layout.displayAs(),
                    e,
                    "check the disk and the directory's permissions");
        }
        clean();
        return true;
    }

    /** Returns whether this job's output is published. */
    private boolean published() throws IOException {
        return isOurs(layout.output());
    }

    private boolean isOurs(Path directory) throws IOException {
        Mounts.refresh(directory.resolve(OutputArea.MANIFEST));
        return ManifestJson.ownerOf(directory).filter(committed.owner()::equals).isPresent();
    }

    /** Returns whether a step failed because another publisher of this job finished first. */
    private boolean overtaken() throws StorageException {
        try {
            return published();
        } catch (IOException e) {
            throw translated(e);
        }
    }

    private StorageException translated(IOException e) {
        if (Files.notExists(staging.owner())) { // This is false if the server does not respond.
            return LocalOutputArea.gone(layout, e);
        }
        return LocalPaths.failure(
                "Cannot publish the output " + layout.displayAs(), e, "check the disk and the directory's permissions");
    }

    private void publish() throws IOException {
        Mounts.refresh(staging.attempts().resolve(OutputArea.MANIFEST));
        DistinctFiles distinct = new DistinctFiles(layout.displayAs());
        List<CommittedFile> files = CommittedFile.of(layout, committed, distinct);
        Manifest manifest = distinct.manifest(committed);
        Set<String> published = manifest.parts().stream().map(PartSummary::name).collect(Collectors.toSet());
        files.removeIf(file -> !published.contains(file.part().name()));
        if (!isMerging()) {
            try {
                assemble(files, manifest);
                if (trySwap(manifest)) {
                    return;
                }
                DurableFiles.rename(staging.complete(), staging.merging());
                observer.after(PublishStep.MERGE_STARTED);
            } catch (IOException e) {
                if (!isMerging()) { // Otherwise another publisher of this job has started the merge.
                    throw e;
                }
            }
        }
        merge(files, manifest);
    }

    private boolean isMerging() throws IOException {
        return allowsOtherFiles && LocalPaths.isDirectory(staging.merging());
    }

    /** Publishes with a single rename. Returns false if the output holds other files and may keep them. */
    private boolean trySwap(Manifest manifest) throws IOException {
        if (needsMerge()) {
            return false;
        }
        try {
            swap(manifest);
            return true;
        } catch (IOException e) {
            if (needsMerge()) {
                return false;
            }
            throw e;
        }
    }

    private boolean needsMerge() throws IOException {
        return allowsOtherFiles && occupied(layout.output());
    }

    /** Moves the content of {@code merging} into the existing output directory. The manifest goes last. */
    private void merge(List<CommittedFile> files, Manifest manifest) throws IOException {
        Path output = layout.output();
        Set<String> directories = PartNames.outputs(manifest.parts());
        DurableFiles.syncDirectory(staging.directory());
        checkMergeable(manifest, directories);
        for (String directory : directories) {
            mergeDirectory(directory);
        }
        for (PartSummary file : manifest.parts()) {
            mergeFile(file.name());
            observer.after(PublishStep.ENTRY_MERGED);
        }
        ParallelFiles.each(output, files, file -> assembly.inspect(output, file, UnaryOperator.identity()));
        for (String directory : directories) {
            DurableFiles.syncDirectory(LocalPaths.child(output, directory));
        }
        DurableFiles.syncDirectory(output);
        checkNoManifest(OutputArea.MANIFEST, false);
        mergeFile(OutputArea.SUCCESS);
        DurableFiles.syncDirectory(output);
        observer.after(PublishStep.SUCCESS_MERGED);
        checkNoManifest(OutputArea.MANIFEST, false);
        // Without options, a move does not replace its target.
        Files.move(staging.merging().resolve(OutputArea.MANIFEST), output.resolve(OutputArea.MANIFEST));
        observer.after(PublishStep.RENAMED);
    }

    /** Checks that a merge follows no link, replaces no directory, and changes no output of another job. */
    private void checkMergeable(Manifest manifest, Set<String> directories) throws IOException {
        Path output = layout.output();
        if (!attributes(output).isDirectory()) {
            throw obstacle(output, "is not a directory");
        }
        checkNoManifest(OutputArea.MANIFEST, false);
        checkNotReserved(output);
        Set<String> names = new HashSet<>(Set.of(OutputArea.SUCCESS));
        manifest.parts().forEach(part -> names.add(part.name()));
        for (String name : directories) {
            StorageRetries.reportProgress();
            Path target = LocalPaths.child(output, name);
            if (LocalPaths.present(target) && !attributes(target).isDirectory()) {
                throw obstacle(target, "is not a directory, but the job has written a directory of that name");
            }
            checkNotReserved(target);
            String nested = PartNames.file(name, OutputArea.MANIFEST);
            checkNoManifest(nested, names.contains(nested));
        }
        for (String name : names) {
            StorageRetries.reportProgress();
            Path target = LocalPaths.child(output, name);
            if (LocalPaths.present(target) && attributes(target).isDirectory()) {
                throw obstacle(target, "is a directory, but the job has written a file of that name");
            }
        }
    }

    /**
     * Throws if a manifest exists in the output. If it is this job's own manifest, {@link #run} ignores the error.
     *
     * @param isListed whether the job has written a file of that name, which an earlier publisher may have moved
     */
    private void checkNoManifest(String name, boolean isListed) throws IOException {
        Path target = LocalPaths.child(layout.output(), name);
        if (LocalPaths.present(target)
                && (!isListed || LocalPaths.present(LocalPaths.child(staging.merging(), name)))) {
            throw obstacle(target, "is the manifest of another job");
        }
    }

    /** A data set and a running job have no manifest. A job that wrote to a directory above them could change them. */
    private void checkNotReserved(Path directory) throws IOException {
        if (layout.job().principal().isRestricted()
                && (OutputLayout.isStaging(directory)
                        || OutputLayout.isLeftOver(directory)
                        || (LocalPaths.present(directory.resolve("versions"))
                                && LocalPaths.present(directory.resolve("writers"))))) {
            throw obstacle(directory, "holds the files of a data set or of a running job");
        }
    }

    private StorageException obstacle(Path path, String problem) {
        return StorageException.permanent("Cannot publish the output " + layout.displayAs() + ": " + path + " "
                + problem + "; move it away and run the job again.");
    }

    /**
     * Moves a whole subdirectory if the output has none of that name. Creating it there instead would let a delayed
     * publisher change the output after its job has ended.
     */
    private void mergeDirectory(String name) throws IOException {
        StorageRetries.reportProgress();
        Path target = LocalPaths.child(layout.output(), name);
        if (LocalPaths.present(target)) {
            return;
        }
        try {
            DurableFiles.rename(LocalPaths.child(staging.merging(), name), target);
        } catch (IOException e) {
            if (!LocalPaths.present(target) || !attributes(target).isDirectory()) {
                throw e;
            }
        }
        observer.after(PublishStep.ENTRY_MERGED);
    }

    private void mergeFile(String name) throws IOException {
        StorageRetries.reportProgress();
        Path file = LocalPaths.child(staging.merging(), name);
        Path checksums = LocalPaths.child(layout.output(), LocalPartTree.checksumFile(name));
        if (Files.isRegularFile(checksums) && Files.exists(file)) {
            Files.deleteIfExists(
                    checksums); // Hadoop would check the new file against those of the one that it replaces.
        }
        DurableFiles.renameIfPresent(file, LocalPaths.child(layout.output(), name));
    }

    static BasicFileAttributes attributes(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns whether the job masks names. All of its publishers get the same answer. */
    private boolean masks() throws IOException {
        return !layout.isStagedOutside()
                && !staging.isFirstFormat()
                && (LocalPaths.isDirectory(staging.replaceable()) || isSealed());
    }

    private boolean isSealed() throws IOException {
        return LocalPaths.isDirectory(staging.sealed());
    }

    /** Builds the complete output in {@code final}, or checks it if another publisher has built it. */
    private void assemble(List<CommittedFile> files, Manifest manifest) throws IOException {
        if (masks()) {
            try {
                if (!isSealed()) {
                    assembly.output(files, manifest, MaskedNames::of, allowsOtherFiles);
                    return;
                }
            } catch (IOException e) {
                if (!isSealed()) {
                    throw e;
                }
            }
            makeWay(manifest); // Another publisher has completed final, and may have unmasked some of its parts.
        }
        assembly.output(files, manifest, UnaryOperator.identity(), allowsOtherFiles);
    }

    /** Renames {@code final} to the output path, after moving a replaceable old output aside. */
    private void swap(Manifest manifest) throws IOException {
        Assembly.keepPermissions(layout.output(), staging.complete());
        makeWay(manifest);
        DurableFiles.rename(staging.complete(), layout.output());
        observer.after(PublishStep.RENAMED);
    }

    /** Does all that remains before {@code final} can be renamed. */
    private void makeWay(Manifest manifest) throws IOException {
        takeOld();
        checkVacant(layout.output());
        if (masks() && MaskedNames.unmask(staging.complete(), manifest.parts())) {
            observer.after(PublishStep.NEW_UNMASKED);
        }
    }

    /** Moves the old output into the staging directory, and checks that this job may delete it. */
    private void takeOld() throws IOException {
        moveOldAside();
        DurableFiles.renameIfPresent(staging.replaceable(), staging.sealed());
        DurableFiles.syncDirectory(staging.directory());
        observer.after(PublishStep.SEALED);
        try {
            checkOld();
        } catch (IOException e) {
            if (!LocalPaths.isDirectory(staging.masked())) { // Otherwise another publisher has finished the check.
                throw e;
            }
        }
        if (masks()) {
            DurableFiles.renameIfPresent(StagingLayout.old(staging.sealed()), staging.masked());
            if (MaskedNames.mask(staging.masked(), MaskedNames.parts(staging.masked()))) {
                observer.after(PublishStep.OLD_MASKED);
            }
        }
    }

    /**
     * Moves the old output into the staging directory, if the job may replace it and no other publisher has moved it.
     */
    private void moveOldAside() throws IOException {
        Path output = layout.output();
        if (!occupied(output) || published() || !LocalPaths.isDirectory(staging.replaceable())) {
            return;
        }
        OverwriteCheck.checkOwner(
                layout); // Only checkOld is authoritative. This early check avoids moving another user's output.
        Path old = StagingLayout.old(staging.replaceable());
        try {
            DurableFiles.rename(output, old);
        } catch (IOException e) {
            if (occupied(output)
                    && !published()
                    && LocalPaths.isDirectory(staging.replaceable())
                    && !Files.exists(old)) {
                throw e;
            }
            return;
        }
        if (isOurs(old)) {
            DurableFiles.rename(old, output);
            return;
        }
        DurableFiles.syncDirectory(layout.parent());
        observer.after(PublishStep.OLD_MOVED_ASIDE);
    }

    /** Restores the old output and fails, if it changed after the job started and may no longer be replaced. */
    private void checkOld() throws IOException {
        Path old = StagingLayout.old(staging.sealed());
        if (!LocalPaths.isDirectory(old)) {
            return;
        }
        Optional<String> refusal = OverwriteCheck.refusal(old, layout.job());
        Optional<String> problem = refusal.isPresent()
                ? Optional.of("another was published there, which " + refusal.get())
                : OverwriteCheck.problem(old);
        if (problem.isEmpty()) {
            return;
        }
        boolean isBack = !LocalPaths.present(layout.output());
        if (isBack) {
            DurableFiles.rename(old, layout.output());
            DurableFiles.syncDirectory(layout.parent());
        }
        throw StorageException.permanent("Cannot replace the output " + layout.displayAs() + ": since the job began, "
                + problem.get() + "; move it away and run the job again"
                + (isBack ? "." : " (it is now in " + old + ")."));
    }

    /** Returns whether the path is a non-empty directory. Another publisher may move it at any moment. */
    private static boolean occupied(Path output) throws IOException {
        try {
            return LocalPaths.isDirectory(output) && !LocalPaths.isEmptyDirectory(output);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private void checkVacant(Path output) throws IOException {
        if (LocalPaths.present(output) && (!LocalPaths.leadsToDirectory(output) || occupied(output)) && !published()) {
            throw StorageException.permanent("Cannot publish the output " + layout.displayAs()
                    + ": something else was created there while the job ran; move it away and run the job again.");
        }
    }

    /**
     * Deletes the staging directory. The output stays published even if this fails. A hidden trash directory then
     * remains, which the next publish or abort of this job deletes.
     */
    private void clean() {
        ProcessLocks.release(layout.job());
        try {
            DurableFiles.renameIfPresent(layout.entry(), OutputLayout.freshTrash(layout.entry()));
            observer.after(PublishStep.TRASHED);
            AbandonedStaging.discardLeftOvers(layout);
            observer.after(PublishStep.CLEANED);
        } catch (IOException leavesTrash) {
            observer.after(PublishStep.TRASH_LEFT);
        }
    }
}
