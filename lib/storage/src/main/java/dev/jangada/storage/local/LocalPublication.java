package dev.jangada.storage.local;

import dev.jangada.storage.FileVersion;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * One attempt to publish or remove a job's output on a file system. Owned by one thread. Other publishers of the same
 * job may run concurrently in other processes, including ones that the masters have given up on.
 *
 * <p>No lock is needed, because every step is a rename that either takes effect once or fails. A committed file leaves
 * {@code attempts} once, and {@code final} becomes the output once. An old output can be moved aside only while
 * {@code replaced} exists, and that directory is renamed before {@code final} is. A publisher that resumes after a long
 * pause therefore has no path left with which it could change the output.
 */
final class LocalPublication {

    private final OutputLayout layout;
    private final StagingLayout staging;
    private final Manifest committed;
    private final PublishStep.Observer observer;

    LocalPublication(OutputLayout layout, Manifest committed, PublishStep.Observer observer) {
        this.layout = layout;
        this.staging = layout.staging();
        this.committed = committed;
        this.observer = observer;
    }

    void run() throws StorageException {
        try {
            if (!published()) {
                assemble();
                swap();
            }
        } catch (IOException e) {
            if (!overtaken()) {
                throw translated(e);
            }
        }
        try {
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
                if (!LocalPaths.isDirectory(StagingLayout.old(staging.sealed()))) {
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
        if (Files.notExists(staging.directory())) { // This is false if the server does not respond.
            return LocalOutputArea.gone(layout, e);
        }
        return LocalPaths.failure(
                "Cannot publish the output " + layout.displayAs(), e, "check the disk and the directory's permissions");
    }

    /** Builds the complete output in {@code final}. */
    private void assemble() throws IOException {
        List<CommittedFile> files = CommittedFile.of(layout, committed);
        Manifest manifest = new Manifest(
                committed.owner(),
                committed.definition(),
                files.stream().map(CommittedFile::part).toList());
        Set<String> outputs = PartNames.outputs(manifest.parts());
        makeDirectories(outputs);
        for (CommittedFile file : files) {
            gather(file);
        }
        ParallelFiles.each(staging.directory(), files, this::inspect);
        for (String output : outputs) {
            DurableFiles.syncDirectory(LocalPaths.child(staging.complete(), output));
        }
        DurableFiles.syncDirectory(staging.complete());
        observer.after(PublishStep.PARTS_GATHERED);

        Path draft = staging.directory().resolve("manifest-" + UUID.randomUUID());
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(ManifestJson.encode(manifest));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        observer.after(PublishStep.MANIFEST_WRITTEN);
        DurableFiles.rename(draft, staging.complete().resolve(OutputArea.MANIFEST));
        DurableFiles.syncDirectory(staging.complete());
        observer.after(PublishStep.MANIFEST_NAMED);

        Path success = staging.complete().resolve(OutputArea.SUCCESS);
        try (FileChannel channel = RegularFiles.open(
                success, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            channel.force(true);
        }
        checkNothingElse(manifest);
        DurableFiles.syncDirectory(staging.complete());
        observer.after(PublishStep.COMPLETED);
    }

    /** Checks that there are no unexpected files, because readers treat every file in an output as a part. */
    private void checkNothingElse(Manifest manifest) throws IOException {
        Set<String> expected = new HashSet<>(Set.of(OutputArea.MANIFEST, OutputArea.SUCCESS));
        manifest.parts().forEach(part -> expected.add(part.name()));
        Optional<String> unlisted = OutputTree.firstProblem(
                staging.complete(),
                manifest.parts(),
                (name, entry) -> expected.contains(name) ? Optional.empty() : Optional.of(entry.toString()));
        if (unlisted.isPresent()) {
            throw StorageException.permanent(
                    "Cannot publish the output " + layout.displayAs() + ": " + unlisted.get()
                            + " is there, which the job has not written; find out which program wrote it, and run the job again.");
        }
    }

    /** Creates the directories of the named outputs, unless they exist. */
    private void makeDirectories(Set<String> outputs) throws IOException {
        for (String output : outputs) {
            Path directory = LocalPaths.child(staging.complete(), output);
            if (!Files.exists(directory)) {
                DurableFiles.createDirectory(directory);
                observer.after(PublishStep.DIRECTORY_MADE);
            }
        }
        Set<String> missing = new TreeSet<>(outputs);
        for (String parent : outputs.stream().map(PartNames::output).distinct().toList()) {
            Path directory = parent.isEmpty() ? staging.complete() : LocalPaths.child(staging.complete(), parent);
            for (Path made : LocalPaths.children(directory)) {
                missing.remove(PartNames.file(parent, made.getFileName().toString()));
            }
        }
        if (!missing.isEmpty()) {
            throw LocalPartFiles.alike(layout, missing.iterator().next());
        }
    }

    /** Moves a committed file into {@code final}, unless it is already there. */
    private void gather(CommittedFile file) throws IOException {
        StorageRetries.reportProgress();
        Path target = LocalPaths.child(staging.complete(), file.part().name());
        if (!Files.exists(target)) {
            DurableFiles.renameIfPresent(file.staged(staging), target);
            observer.after(PublishStep.PART_MOVED);
        }
    }

    /** Checks that a file is what its attempt committed. Reads the file only if its metadata leaves a doubt. */
    private void inspect(CommittedFile file) throws IOException {
        StorageRetries.reportProgress();
        PartSummary part = file.part();
        Path path = LocalPaths.child(staging.complete(), part.name());
        Optional<String> damage;
        try {
            damage = file.isStillVerified(staging, FileVersion.attributes(path))
                    ? Optional.empty()
                    : PartChecksum.damage(path, part);
        } catch (NoSuchFileException e) {
            if (!Files.isDirectory(staging.complete())) {
                throw e;
            }
            throw CommittedFile.lost(layout, part, e);
        }
        if (damage.isPresent()) {
            throw StorageException.permanent("Cannot publish the output " + layout.displayAs() + ": " + damage.get()
                    + " by attempt " + part.attempt() + "; check the disk, and run the job again.");
        }
    }

    /** Renames {@code final} to the output path, after moving a replaceable old output aside. */
    private void swap() throws IOException {
        keepPermissions();
        takeOld();
        checkVacant(layout.output());
        DurableFiles.rename(staging.complete(), layout.output());
        observer.after(PublishStep.RENAMED);
    }

    /** Moves the old output into the staging directory, and checks that this job may delete it. */
    private void takeOld() throws IOException {
        moveOldAside();
        DurableFiles.renameIfPresent(staging.replaceable(), staging.sealed());
        DurableFiles.syncDirectory(staging.directory());
        observer.after(PublishStep.SEALED);
        checkOld();
    }

    /** Copies the permissions of the replaced directory, so that a private output stays private. */
    private void keepPermissions() throws IOException {
        Path output = layout.output();
        if (!output.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        try {
            Set<PosixFilePermission> old = PosixFilePermissions.fromString("rwx------"); // Needed to rename it.
            old.addAll(Files.getPosixFilePermissions(output));
            if (Files.isDirectory(output) && !old.equals(Files.getPosixFilePermissions(staging.complete()))) {
                Files.setPosixFilePermissions(staging.complete(), old);
            }
        } catch (NoSuchFileException e) {
            // There is no old output, or another publisher of this job finished first.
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
        try {
            DurableFiles.renameIfPresent(staging.directory(), OutputLayout.freshTrash(staging.directory()));
            observer.after(PublishStep.TRASHED);
            AbandonedStaging.discardLeftOvers(layout);
            ProcessLocks.release(layout.job());
            observer.after(PublishStep.CLEANED);
        } catch (IOException leavesTrash) {
            observer.after(PublishStep.TRASH_LEFT);
        }
    }
}
