package dev.jangada.storage.local;

import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.RegularFiles;
import dev.jangada.storage.fs.UnfollowedLinks;
import dev.jangada.storage.support.ManifestDirectory;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Builds a job's output in the directory {@code final} of its staging directory. Owned by one thread. Several
 * publishers may do so at once, because each file is moved there only once.
 */
final class Assembly {
    private final OutputLayout layout;
    private final StagingLayout staging;
    private final PublishStep.Observer observer;

    Assembly(OutputLayout layout, PublishStep.Observer observer) {
        this.layout = layout;
        this.staging = layout.staging();
        this.observer = observer;
    }

    /** Builds one output. Gives each part the name that {@code names} returns for its own. */
    void output(List<CommittedFile> files, Manifest manifest, UnaryOperator<String> names, boolean allowsOtherFiles)
            throws IOException {
        gatherAll(files, names);
        // A Hadoop driver deletes the manifest of its output, and only a file disappears at once.
        boolean isTable = manifest.parts().stream().anyMatch(part -> PartNames.isTable(part.name()));
        addManifest(staging.complete(), manifest, isTable && !allowsOtherFiles);
        DurableFiles.syncDirectory(staging.complete());
        observer.after(PublishStep.MANIFEST_NAMED);

        addSuccess(staging.complete());
        checkNothingElse(manifest, names);
        DurableFiles.syncDirectory(staging.complete());
        observer.after(PublishStep.COMPLETED);
    }

    /** Builds partitions of a table, each of which is an output of its own. */
    void partitions(List<CommittedFile> files, List<Output> partitions) throws IOException {
        gatherAll(files, UnaryOperator.identity());
        ParallelFiles.each(staging.directory(), partitions, partition -> {
            Path directory = LocalPaths.child(staging.complete(), partition.directory());
            addManifest(directory, partition.manifest(), true);
            addSuccess(directory);
            DurableFiles.syncDirectory(directory);
        });
    }

    private void gatherAll(List<CommittedFile> files, UnaryOperator<String> names) throws IOException {
        if (!LocalPaths.isDirectory(staging.complete())) { // Write nothing into a remnant of the staging directory.
            throw new NoSuchFileException(staging.complete().toString());
        }
        Set<String> outputs =
                PartNames.outputs(files.stream().map(CommittedFile::part).toList());
        makeDirectories(outputs);
        for (CommittedFile file : files) {
            gather(file, names);
        }
        ParallelFiles.each(staging.directory(), files, file -> inspect(staging.complete(), file, names));
        for (String output : outputs) {
            DurableFiles.syncDirectory(LocalPaths.child(staging.complete(), output));
        }
        DurableFiles.syncDirectory(staging.complete());
        observer.after(PublishStep.PARTS_GATHERED);
    }

    private static void addSuccess(Path directory) throws IOException {
        try (FileChannel channel = RegularFiles.open(
                directory.resolve(OutputArea.SUCCESS),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS)) {
            channel.force(true);
        }
    }

    /** Writes a manifest under a temporary name, and renames it into its directory. */
    private void addManifest(Path directory, Manifest manifest, boolean hasEmptyFiles) throws IOException {
        byte[] content = ManifestJson.encode(manifest);
        Path draft = staging.directory().resolve("manifest-" + UUID.randomUUID());
        Path target = directory.resolve(OutputArea.MANIFEST);
        if (hasEmptyFiles) {
            ManifestDirectory.write(draft, content);
        } else {
            DurableFiles.writeNew(draft, content);
        }
        observer.after(PublishStep.MANIFEST_WRITTEN);
        try {
            DurableFiles.rename(draft, target);
        } catch (IOException e) {
            // A rename does not replace the directory that another publisher of this job has put there.
            if (!ManifestDirectory.exists(target) || !Arrays.equals(ManifestDirectory.read(target), content)) {
                throw e;
            }
        }
    }

    /** Checks that there are no unexpected files, because readers treat every file in an output as a part. */
    private void checkNothingElse(Manifest manifest, UnaryOperator<String> names) throws IOException {
        Set<String> own = Set.of(OutputArea.MANIFEST, OutputArea.SUCCESS);
        Set<String> missing = new HashSet<>();
        manifest.parts().forEach(part -> missing.add(names.apply(part.name())));
        Optional<String> unlisted = OutputTree.firstProblem(
                staging.complete(),
                manifest.parts(),
                (name, entry) ->
                        missing.remove(name) || own.contains(name) ? Optional.empty() : Optional.of(entry.toString()));
        if (unlisted.isPresent()) {
            throw StorageException.permanent("Cannot publish the output " + layout.displayAs() + ": " + unlisted.get()
                    + " is there, which the job has not written; find out which program wrote it, and run"
                    + " the job again.");
        }
        if (!missing.isEmpty()) { // The file was found under its name, but the directory lists it under another.
            throw LocalPartFiles.alike(layout, Collections.min(missing));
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
    private void gather(CommittedFile file, UnaryOperator<String> names) throws IOException {
        StorageRetries.reportProgress();
        Path target =
                LocalPaths.child(staging.complete(), names.apply(file.part().name()));
        if (!Files.exists(target)) {
            Path staged = file.staged(staging);
            try {
                // If the job replaced its directory with a link, a plain rename would take another user's file.
                UnfollowedLinks.rename(staging.attempts(), staged, target);
            } catch (NoSuchFileException e) {
                if (LocalPaths.present(staged)) {
                    throw e;
                }
                Mounts.refresh(target); // Another publisher has moved it.
            }
            observer.after(PublishStep.PART_MOVED);
        }
    }

    /** Checks that a file is what its attempt committed. Reads the file only if its metadata leaves a doubt. */
    void inspect(Path directory, CommittedFile file, UnaryOperator<String> names) throws IOException {
        StorageRetries.reportProgress();
        PartSummary part = file.part();
        Path path = LocalPaths.child(directory, names.apply(part.name()));
        Optional<String> damage;
        try {
            BasicFileAttributes now = LocalPublication.attributes(path);
            if (now.isSymbolicLink()) {
                damage = Optional.of(path + " is a symbolic link where a file was written");
            } else {
                damage = file.isStillVerified(staging, now) ? Optional.empty() : PartChecksum.damage(path, part);
            }
        } catch (NoSuchFileException e) {
            if (!Files.isDirectory(directory) || !Files.isDirectory(staging.attempts())) {
                throw e;
            }
            throw CommittedFile.lost(layout, part, e);
        }
        if (damage.isPresent()) {
            throw StorageException.permanent("Cannot publish the output " + layout.displayAs() + ": " + damage.get()
                    + " by attempt " + part.attempt() + "; check the disk, and run the job again.");
        }
    }

    /** Copies the permissions of a replaced directory to its successor, so that a private output stays private. */
    static void keepPermissions(Path output, Path successor) throws IOException {
        if (!output.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        try {
            Set<PosixFilePermission> old = PosixFilePermissions.fromString("rwx------"); // Needed to rename it.
            old.addAll(Files.getPosixFilePermissions(output));
            if (Files.isDirectory(output) && !old.equals(Files.getPosixFilePermissions(successor))) {
                Files.setPosixFilePermissions(successor, old);
            }
        } catch (NoSuchFileException e) {
            // There is no old output, or another publisher of this job finished first.
        }
    }
}
