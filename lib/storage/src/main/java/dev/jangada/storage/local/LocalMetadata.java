package dev.jangada.storage.local;

import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Implements {@link MetadataStore} on a file system. Each file is written under a temporary name, and then given its
 * final name without replacing an existing file.
 */
final class LocalMetadata implements MetadataStore {
    private static final String REMEDY = "check that its file system is mounted, and this user's permissions";

    private final PathResolver paths;

    LocalMetadata(PathResolver paths) {
        this.paths = paths;
    }

    @Override
    public Optional<byte[]> read(String path) throws StorageException {
        try {
            return Optional.of(RegularFiles.read(paths.absolute(path, path)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot read " + path, e, REMEDY);
        }
    }

    @Override
    public void create(String path, byte[] content) throws StorageException {
        Path file = paths.absolute(path, path);
        try {
            Mounts.checkPublishable(file, path);
            DurableFiles.createDirectories(Objects.requireNonNull(file.getParent()));
            DurableFiles.createOnce(file, content);
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot create " + path, e, REMEDY);
        }
    }

    @Override
    public List<String> names(String directory) throws StorageException {
        try {
            Path path = paths.absolute(directory, directory);
            Mounts.refresh(path);
            return LocalPaths.children(path).stream()
                    .map(child -> child.getFileName().toString())
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot list " + directory, e, REMEDY);
        }
    }

    @Override
    public Optional<Instant> created(String path) throws StorageException {
        try {
            Path file = paths.absolute(path, path);
            Mounts.refresh(file);
            return Optional.of(Files.getLastModifiedTime(file).toInstant());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot read the time of " + path, e, REMEDY);
        }
    }

    @Override
    public void delete(String path) throws StorageException {
        try {
            FileTrees.delete(paths.absolute(path, path));
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot delete " + path, e, REMEDY);
        }
    }
}
