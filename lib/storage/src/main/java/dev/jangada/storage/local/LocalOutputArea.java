package dev.jangada.storage.local;

import dev.jangada.common.Platform;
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
import dev.jangada.storage.fs.Mounts;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A job's output on a file system. The job writes to a staging directory and publishes by renaming. All state is in the
 * file system, so any number of processes may create an instance. Thread-safe.
 */
final class LocalOutputArea implements OutputArea {
    private final OutputLayout layout;
    private final PublishStep.Observer observer;
    private final boolean allowsOtherFiles;

    /** The layout with the job's staging directory, once that has been found. */
    private volatile @Nullable OutputLayout located;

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

    /** Returns the layout with the job's staging directory. Without one, it has paths that do not exist. */
    private OutputLayout located() throws StorageException {
        OutputLayout known = located;
        if (known == null) {
            try {
                known = layout.locate().orElse(null);
            } catch (IOException e) {
                throw unlisted(e);
            }
            located = known;
        }
        return known == null ? layout : known;
    }

    private StorageException unlisted(IOException e) {
        return LocalPaths.failure(
                "Cannot list the directory of the output " + layout.displayAs(),
                e,
                "check that its file system is mounted, and the permissions of the worker's user");
    }

    /** A spool is never published. */
    private void checkMount() throws IOException {
        if (!layout.job().equals(JobIdentity.SPOOL)) {
            Mounts.checkPublishable(layout.output(), "the output " + layout.displayAs());
        }
    }

    @Override
    public void prepare(boolean overwrite) throws StorageException {
        if (overwrite && allowsOtherFiles) {
            throw new IllegalArgumentException("an output with other files cannot be overwritten");
        }
        checkPlace(false);
        checkVacant(overwrite, false);
        create(staging -> {
            if (overwrite) {
                Files.createDirectory(staging.replaceable());
            }
        });
    }

    /** Makes the area ready for a job that changes partitions of the output. */
    void prepareTable(byte[] intent) throws StorageException {
        checkPlace(true);
        checkVacant(false, true);
        create(staging -> {
            Files.createDirectory(staging.plans());
            DurableFiles.writeNew(staging.intent(), intent);
        });
    }

    private void checkPlace(boolean isOfTable) throws StorageException {
        try {
            Mounts.refresh(layout.output().resolve(MANIFEST));
            checkMount();
            checkOutsideWorkers();
            AbandonedStaging.clear(layout, isOfTable);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot list the directory of the output " + layout.displayAs(), e, "choose another");
        }
    }

    /** Adds to a new staging directory what one kind of job needs. */
    private interface Contents {
        void addTo(StagingLayout staging) throws IOException;
    }

    private void create(Contents contents) throws StorageException {
        try {
            DurableFiles.createDirectories(layout.parent());
            boolean isThere = LocalPaths.present(layout.entry());
            while (!isThere) {
                isThere = createStaging(contents);
            }
            located = null;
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
            checkMount(); // Each host has its own options.
            return LocalPaths.present(located().staging().owner()); // A delayed attempt can recreate the directory.
        } catch (IOException e) {
            throw unlisted(e);
        }
    }

    /**
     * Leaves the rest of the staging directory read-only. A job that could replace {@code final} with a link, or change
     * {@code owner}, would make its publisher change other outputs.
     */
    @Override
    public Storage.Access attemptAccess() throws StorageException {
        if (layout.output().getFileSystem() != FileSystems.getDefault() || !isPrepared()) {
            return Storage.Access.NONE;
        }
        StagingLayout staging = located().staging();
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
        List<String> reads = Stream.of(layout.entry(), staging.directory())
                .map(Path::toString)
                .distinct()
                .toList();
        return new Storage.Access(reads, writes, List.of());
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

    private void checkVacant(boolean overwrite, boolean isOfTable) throws StorageException {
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
            if (!allowsOtherFiles && !isOfTable) {
                checkReplaceable(named, overwrite);
            } else if (allowsOtherFiles && LocalPaths.present(output.resolve(MANIFEST))) {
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
     * Builds the job's entry under a temporary name and renames it, so that it appears atomically.
     *
     * @return false if another job's cleanup deleted the unfinished directory
     */
    private boolean createStaging(Contents contents) throws IOException {
        Path draft = Files.createDirectory(layout.freshDraft());
        Optional<OuterDirectory> outer = Optional.empty();
        try {
            if (OuterDirectory.appliesTo(layout.output())) {
                outer = OuterDirectory.create(draft);
            }
            StagingLayout staging = outer.map(OuterDirectory::live).orElse(new StagingLayout(draft));
            fill(staging, contents);
            if (outer.isPresent()) {
                DurableFiles.syncDirectory(draft);
            }
            DurableFiles.rename(draft, layout.entry());
            if (Platform.isWindows()) { // It cannot rename a directory with an open file.
                ProcessLocks.lock(outer.isPresent() ? staging : layout.staging(), layout.job());
            }
        } catch (IOException e) {
            boolean isTaken = !LocalPaths.present(draft);
            // The rename may have taken effect although it reported a failure.
            if (outer.isPresent() && !outer.equals(OuterDirectory.of(layout.entry()))) {
                FileTrees.delete(outer.get().path());
            }
            FileTrees.delete(draft);
            if (isTaken) {
                return false;
            }
            if (!Files.isDirectory(layout.locate().orElse(layout).staging().attempts())) {
                throw e;
            }
        }
        DurableFiles.syncDirectory(layout.parent());
        return true;
    }

    private void fill(StagingLayout staging, Contents contents) throws IOException {
        StagingOwner.of(layout).write(staging.owner());
        if (!Platform.isWindows()) {
            ProcessLocks.lock(staging, layout.job());
        }
        Files.createDirectory(staging.attempts());
        Files.createDirectory(staging.complete());
        contents.addTo(staging);
        // Fails if the attempt was interrupted because its job is cancelled.
        DurableFiles.syncDirectory(staging.directory());
    }

    @Override
    public PartWriter createPart(String partName, int attempt) throws StorageException {
        return begin(partName, attempt, () -> LocalPartWriter.create(located(), partName, attempt));
    }

    @Override
    public PartFiles createFiles(String partName, int attempt) throws StorageException {
        return begin(partName, attempt, () -> LocalPartFiles.create(located(), partName, attempt));
    }

    @Override
    public PartTree createTree(String partName, int attempt) throws StorageException {
        return begin(partName, attempt, () -> LocalPartTree.create(located(), partName, attempt));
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
            throw gone(located(), e);
        } catch (FileAlreadyExistsException e) {
            throw StorageException.temporary(
                    "Attempt " + attempt + " of " + partName + " was started before; start another attempt.", e);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot create " + located().staging().attempt(partName, attempt),
                    e,
                    "check the free space and the permissions of the worker's user");
        }
    }

    @Override
    public Optional<byte[]> readWriteOnce(String name) throws StorageException {
        return new LocalWriteOnceStore(located()).read(name);
    }

    @Override
    public byte[] createWriteOnce(String name, byte[] content) throws StorageException {
        return new LocalWriteOnceStore(located()).create(name, content);
    }

    @Override
    public void publish(Manifest manifest) throws StorageException {
        new LocalPublication(located(), manifest, observer, allowsOtherFiles).run();
    }

    @Override
    public boolean remove() throws StorageException {
        return new LocalPublication(located(), new Manifest(layout.job(), "", List.of()), observer, false).remove();
    }

    @Override
    public StoredFiles storedFiles() throws StorageException {
        return new LocalStoredFiles(located());
    }

    @Override
    public boolean abort() throws StorageException {
        try {
            discard();
            return isPublished();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot remove " + layout.entry(), e, "remove it by hand once the job has ended");
        }
    }

    /**
     * Returns whether this job's output is published. If so, syncs it, because the publisher may have died before doing
     * that.
     */
    private boolean isPublished() throws IOException {
        Mounts.refresh(layout.output().resolve(MANIFEST));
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
    void discard() throws IOException {
        ProcessLocks.release(layout.job());
        AbandonedStaging.discard(layout.entry());
        AbandonedStaging.discardLeftOvers(layout);
    }
}
