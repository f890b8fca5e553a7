package dev.jangada.storage.local;

import dev.jangada.api.internal.Platform;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A job's output on a file system. The job writes to a staging directory next to the output and publishes by renaming.
 * All state is in the file system, so any number of processes may create an instance.
 */
final class LocalOutputArea implements OutputArea {
    private final OutputLayout layout;
    private final PublishStep.Observer observer;
    private final boolean allowsOtherFiles;

    LocalOutputArea(OutputLayout layout, PublishStep.Observer observer, boolean allowsOtherFiles) {
        this.layout = layout;
        this.observer = observer;
        this.allowsOtherFiles = allowsOtherFiles;
    }

    LocalOutputArea(OutputLayout layout, PublishStep.Observer observer) {
        this(layout, observer, false);
    }

    @Override
    public OutputArea withOtherFiles() {
        return new LocalOutputArea(layout, observer, true);
    }

    /**
     * Returns the exception for a missing staging directory: the job has ended, or this machine does not see its files.
     */
    static StorageException gone(OutputLayout layout, IOException e) {
        return StorageException.permanent(
                "The staging directory " + layout.staging().directory()
                        + " does not exist: the job has ended, the directory was deleted, or this worker does not"
                        + " see the same file system as the worker that planned the job; give an output path that all"
                        + " workers share.",
                e);
    }

    @Override
    public void prepare(boolean overwrite) throws StorageException {
        if (overwrite && allowsOtherFiles) {
            throw new IllegalArgumentException("an output with other files cannot be overwritten");
        }
        try {
            checkOutsideWorkers();
            AbandonedStaging.clear(layout);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot list the directory of the output " + layout.displayAs(), e, "choose another");
        }
        checkVacant(overwrite);
        try {
            DurableFiles.createDirectories(layout.parent());
            boolean isThere = LocalPaths.present(layout.staging().directory());
            while (!isThere) {
                isThere = createStaging(overwrite);
            }
        } catch (FileAlreadyExistsException e) {
            throw StorageException.permanent(
                    "Cannot create the output " + layout.displayAs() + ": " + e.getFile()
                            + " is a file; choose an output below a directory.",
                    e);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot create the output " + layout.displayAs(),
                    e,
                    "choose a directory in which the worker's user may write");
        }
    }

    @Override
    public boolean isPrepared() throws StorageException {
        try {
            return LocalPaths.present(layout.staging().owner()); // A delayed attempt can recreate the directory.
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot list the directory of the output " + layout.displayAs(),
                    e,
                    "check that its file system is mounted, and the permissions of the worker's user");
        }
    }

    /**
     * Leaves the rest of the staging directory read-only. A job that could replace {@code final} with a link, or change
     * {@code owner.json}, would make its publisher change other outputs.
     */
    @Override
    public Storage.Access attemptAccess() throws StorageException {
        StagingLayout staging = layout.staging();
        if (layout.output().getFileSystem() != FileSystems.getDefault() || !isPrepared()) {
            return Storage.Access.NONE;
        }
        List<String> writes = new ArrayList<>();
        for (Path directory : List.of(staging.attempts(), staging.storedFiles(), staging.writeOnceStore())) {
            try {
                DurableFiles.createDirectory(directory);
                DurableFiles.syncDirectory(staging.directory());
            } catch (NoSuchFileException e) {
                return Storage.Access.NONE; // The job has ended.
            } catch (IOException e) {
                throw LocalPaths.failure("Cannot create " + directory, e, "check the permissions of the worker's user");
            }
            writes.add(directory.toString());
        }
        return new Storage.Access(List.of(staging.directory().toString()), writes, List.of());
    }

    /** A spool is exempt, because the temporary directory of a sandbox is inside its worker's directory. */
    private void checkOutsideWorkers() throws IOException {
        Path above = layout.parent();
        if (above.getFileSystem() != FileSystems.getDefault() || layout.job().equals(JobIdentity.SPOOL)) {
            return;
        }
        while (above != null && !Files.exists(above)) {
            above = above.getParent();
        }
        for (above = above == null ? null : above.toRealPath(); above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(WORKER_MARKER))) {
                throw StorageException.permanent("The output " + layout.displayAs() + " is inside " + above
                        + ", the directory of a worker, which deletes unknown files; choose another.");
            }
        }
    }

    private void checkVacant(boolean overwrite) throws StorageException {
        Path output = layout.output();
        try {
            if (!LocalPaths.present(output)) {
                return;
            }
            String named = "The output " + layout.displayAs();
            if (Files.isSymbolicLink(output)) {
                throw StorageException.permanent(
                        named + " is a symbolic link; name the directory itself, or choose another.");
            }
            if (!LocalPaths.leadsToDirectory(output)) {
                throw StorageException.permanent(named + " is a file, not a directory; remove it or choose another.");
            }
            OverwriteCheck.checkOwner(layout);
            if (!allowsOtherFiles) {
                checkReplaceable(named, overwrite);
            } else if (LocalPaths.present(output.resolve(MANIFEST))) {
                throw StorageException.permanent(
                        named + " holds the " + MANIFEST + " of another job; remove that output, or choose another.");
            }
            if (isMountPoint(output)) {
                throw StorageException.permanent(
                        named + " is a mount point, which cannot be replaced; choose a directory below it.");
            }
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot list the output " + layout.displayAs(), e, "choose another");
        }
    }

    private void checkReplaceable(String named, boolean overwrite) throws IOException {
        Optional<String> problem = OverwriteCheck.problem(layout.output());
        if (problem.isPresent()) {
            throw StorageException.permanent(named + " exists, and " + problem.get()
                    + "; --overwrite replaces only the output of a single job: move it away, or choose another.");
        }
        if (!overwrite && !LocalPaths.children(layout.output()).isEmpty()) {
            throw StorageException.permanent(named + " exists; give --overwrite to replace it, or choose another.");
        }
    }

    /** Returns whether the output is on a different device than its parent. */
    private boolean isMountPoint(Path output) throws IOException {
        try {
            return !Files.getAttribute(output, "unix:dev").equals(Files.getAttribute(layout.parent(), "unix:dev"));
        } catch (UnsupportedOperationException e) {
            return false;
        }
    }

    /**
     * Builds the staging directory under a temporary name and renames it, so that it appears atomically.
     *
     * @return false if another job's cleanup deleted the unfinished directory
     */
    private boolean createStaging(boolean overwrite) throws IOException {
        StagingLayout draft = new StagingLayout(layout.freshDraft());
        Files.createDirectory(draft.directory());
        try {
            StagingOwner.of(layout).write(draft.owner());
            if (!Platform.isWindows()) {
                ProcessLocks.lock(draft, layout.job());
            }
            Files.createDirectory(draft.attempts());
            Files.createDirectory(draft.complete());
            if (overwrite) {
                Files.createDirectory(draft.replaceable());
            }
            DurableFiles.syncDirectory(
                    draft.directory()); // Fails if the attempt was interrupted because its job is cancelled.
            DurableFiles.rename(draft.directory(), layout.staging().directory());
            if (Platform.isWindows()) { // It cannot rename a directory with an open file.
                ProcessLocks.lock(layout.staging(), layout.job());
            }
        } catch (IOException e) {
            boolean isTaken = !LocalPaths.present(draft.directory());
            FileTrees.delete(draft.directory());
            if (isTaken) {
                return false;
            }
            if (!Files.isDirectory(layout.staging().attempts())) {
                throw e;
            }
        }
        DurableFiles.syncDirectory(layout.parent());
        return true;
    }

    @Override
    public PartWriter createPart(String partName, int attempt) throws StorageException {
        return begin(partName, attempt, () -> LocalPartWriter.create(layout, partName, attempt));
    }

    @Override
    public PartFiles createFiles(String partName, int attempt) throws StorageException {
        return begin(partName, attempt, () -> LocalPartFiles.create(layout, partName, attempt));
    }

    @Override
    public PartTree createTree(String partName, int attempt) throws StorageException {
        return begin(partName, attempt, () -> LocalPartTree.create(layout, partName, attempt));
    }

    /** Creates an attempt's private file or directory. */
    @FunctionalInterface
    private interface WriterFactory<W> {
        W begin() throws IOException;
    }

    private <W> W begin(String partName, int attempt, WriterFactory<W> factory) throws StorageException {
        PartNames.check(partName);
        try {
            return factory.begin();
        } catch (NoSuchFileException e) {
            throw gone(layout, e);
        } catch (FileAlreadyExistsException e) {
            throw StorageException.temporary(
                    "Attempt " + attempt + " of " + partName + " was started before; start another attempt.", e);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot create " + layout.staging().attempt(partName, attempt),
                    e,
                    "check the free space and the permissions of the worker's user");
        }
    }

    @Override
    public Optional<byte[]> readWriteOnce(String name) throws StorageException {
        return new LocalWriteOnceStore(layout).read(name);
    }

    @Override
    public byte[] createWriteOnce(String name, byte[] content) throws StorageException {
        return new LocalWriteOnceStore(layout).create(name, content);
    }

    @Override
    public void publish(Manifest manifest) throws StorageException {
        new LocalPublication(layout, manifest, observer, allowsOtherFiles).run();
    }

    @Override
    public boolean remove() throws StorageException {
        return new LocalPublication(layout, new Manifest(layout.job(), "", List.of()), observer, false).remove();
    }

    @Override
    public StoredFiles storedFiles() {
        return new LocalStoredFiles(layout);
    }

    @Override
    public boolean abort() throws StorageException {
        try {
            discard();
            return isPublished();
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot remove " + layout.staging().directory(), e, "remove it by hand once the job has ended");
        }
    }

    /**
     * Returns whether this job's output is published. If so, syncs it, because the publisher may have died before doing
     * that.
     */
    private boolean isPublished() throws IOException {
        boolean isOurs = ManifestJson.ownerOf(layout.output()).equals(Optional.of(layout.job()));
        if (isOurs) {
            if (allowsOtherFiles) {
                DurableFiles.syncDirectory(layout.output());
            }
            DurableFiles.syncDirectory(layout.parent());
        }
        return isOurs;
    }

    /**
     * Discards the staging directory, and the directories that this job's earlier publishers, aborts and plan attempts
     * left behind.
     */
    private void discard() throws IOException {
        ProcessLocks.release(layout.job());
        AbandonedStaging.discard(layout.staging().directory());
        AbandonedStaging.discardLeftOvers(layout);
    }
}
