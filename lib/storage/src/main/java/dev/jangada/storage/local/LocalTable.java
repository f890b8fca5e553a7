package dev.jangada.storage.local;

import dev.jangada.common.Platform;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableStaging;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.support.ManifestDirectory;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.ChangeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** A table on a file system. Every file of its log is empty, as is every file of a manifest. Thread-safe. */
record LocalTable(Path root) implements TableFiles {

    /** An operation on the file system. */
    interface Operation<T> {
        T run() throws IOException;
    }

    <T> T translating(String verb, Operation<T> operation) throws StorageException {
        try {
            return operation.run();
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot " + verb + " " + root, e, "check the disk and the permissions of its directories");
        }
    }

    Path resolve(String name) throws StorageException {
        return name.isEmpty() ? root : LocalPaths.child(root, name);
    }

    @Override
    public String path(String name) {
        return Platform.withSlashes(root.toString()) + (name.isEmpty() ? "" : "/" + name);
    }

    @Override
    public void visit(String directory, Predicate<String> enters, Predicate<StoredFile> visitor)
            throws StorageException {
        translating("list", () -> {
            Mounts.refresh(resolve(directory));
            return directory.isEmpty()
                    ? !LocalPaths.leadsToDirectory(root) || visitChildren(root, "", enters, visitor)
                    : visit(
                            resolve(directory),
                            directory,
                            name -> name.equals(directory) || enters.test(name),
                            visitor);
        });
    }

    private static boolean visitChildren(
            Path path, String name, Predicate<String> enters, Predicate<StoredFile> visitor) throws IOException {
        for (Path child : LocalPaths.children(path).stream().sorted().toList()) {
            if (!visit(child, PartNames.file(name, child.getFileName().toString()), enters, visitor)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false if the visitor has. */
    private static boolean visit(Path path, String name, Predicate<String> enters, Predicate<StoredFile> visitor)
            throws IOException {
        StorageRetries.reportProgress();
        try {
            BasicFileAttributes found =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (found.isDirectory() && !enters.test(name)) {
                return true;
            } else if (found.isDirectory() && !isManifest(path)) {
                return visitChildren(path, name, enters, visitor);
            }
            long bytes = found.isRegularFile() ? found.size() : -1;
            return visitor.test(
                    new StoredFile(name, bytes, found.lastModifiedTime().toString()));
        } catch (NoSuchFileException e) {
            return true;
        }
    }

    private static boolean isManifest(Path directory) throws IOException {
        return directory.endsWith(OutputArea.MANIFEST)
                && LocalPaths.children(directory).stream().allMatch(ManifestDirectory::isPiece);
    }

    @Override
    public Optional<Manifest> manifest(String directory) throws StorageException {
        return translating("read a manifest in", () -> {
            Path manifest = resolve(directory).resolve(OutputArea.MANIFEST);
            return LocalPaths.present(manifest) ? Optional.of(ManifestJson.read(manifest)) : Optional.empty();
        });
    }

    @Override
    public Optional<JobIdentity> publisher(String directory) throws StorageException {
        return translating("read a manifest in", () -> {
            Mounts.refresh(resolve(directory).resolve(OutputArea.MANIFEST));
            return OverwriteCheck.publisher(resolve(directory));
        });
    }

    @Override
    public boolean wasRewritten(String directory, JobIdentity publisher, PartSummary part) throws StorageException {
        return translating("read", () -> {
            Path output = resolve(directory);
            return OverwriteCheck.isDamaged(
                    LocalPaths.child(output, part.name()), part, OverwriteCheck.completed(output));
        });
    }

    @Override
    public Optional<String> damage(String directory, PartSummary part) throws StorageException {
        Path file = resolve(PartNames.file(directory, part.name()));
        return translating(
                "verify",
                () -> Files.exists(file) ? PartChecksum.damage(file, part) : Optional.of("there is no file " + file));
    }

    private Path log() {
        return root.resolve(ChangeLog.DIRECTORY);
    }

    @Override
    public List<String> logNames() throws StorageException {
        return translating("list the log of", () -> {
            Mounts.refresh(log());
            try {
                return LocalPaths.leadsToDirectory(log())
                        ? LocalPaths.children(log()).stream()
                                .map(child -> child.getFileName().toString())
                                .toList()
                        : List.of();
            } catch (NoSuchFileException e) {
                return List.of();
            }
        });
    }

    @Override
    public Optional<byte[]> readEntry(String name) throws StorageException {
        return translating("read the log of", () -> {
            try {
                Mounts.refresh(log().resolve(name));
                return Optional.of(ManifestDirectory.read(log().resolve(name)));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            }
        });
    }

    /** A rename replaces no directory that has files. A draft that stays is deleted with the entry of its number. */
    @Override
    public void createEntry(String name, byte[] content) throws StorageException {
        translating("write the log of", () -> {
            Mounts.checkPublishable(root, "the table " + root);
            DurableFiles.createDirectories(log());
            Path draft = log().resolve(name + "~new-" + UUID.randomUUID());
            ManifestDirectory.write(draft, content);
            try {
                DurableFiles.rename(draft, log().resolve(name));
            } catch (IOException e) {
                if (!LocalPaths.present(log().resolve(name))) {
                    throw e;
                }
                FileTrees.delete(draft);
            }
            DurableFiles.syncDirectory(log());
            return name;
        });
    }

    @Override
    public void createReceipt(String name) throws StorageException {
        translating("write the log of", () -> {
            DurableFiles.touch(log().resolve(name));
            DurableFiles.syncDirectory(log());
            return name;
        });
    }

    @Override
    public void deleteFromLog(String name) throws StorageException {
        translating("write the log of", () -> {
            FileTrees.delete(log().resolve(name));
            return name;
        });
    }

    @Override
    public TableStaging staging(JobIdentity job, String displayAs) throws StorageException {
        return new LocalTableStaging(this, OutputLayout.of(root, displayAs, job));
    }
}
