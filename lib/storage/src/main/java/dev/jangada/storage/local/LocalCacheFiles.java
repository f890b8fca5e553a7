package dev.jangada.storage.local;

import dev.jangada.common.Platform;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Keeps a cache in a directory. Each file is written under a temporary name, and renamed without a sync. */
final class LocalCacheFiles implements CacheFiles {

    private final Path directory;

    private LocalCacheFiles(Path directory) {
        this.directory = directory;
    }

    static LocalCacheFiles open(Path directory, boolean creates) throws StorageException {
        boolean hasPermissions = directory.getFileSystem() == FileSystems.getDefault() && !Platform.isWindows();
        try {
            if (creates && !LocalPaths.present(directory)) {
                create(directory, hasPermissions);
            }
            if (hasPermissions && LocalPaths.present(directory) && !isPrivate(directory)) {
                throw StorageException.permanent(directory + " is a link, belongs to another user, or can be written by"
                        + " other users: delete it, or choose another directory.");
            }
            return new LocalCacheFiles(directory);
        } catch (StorageException e) {
            throw e;
        } catch (IOException e) {
            throw DraftFile.failure("Cannot create " + directory, e);
        }
    }

    private static void create(Path directory, boolean hasPermissions) throws IOException {
        DurableFiles.createDirectories(Objects.requireNonNull(directory.getParent()));
        try {
            Files.createDirectory(directory, hasPermissions ? Platform.ownerOnly() : new FileAttribute<?>[0]);
        } catch (FileAlreadyExistsException e) {
            // Another task has created it.
        }
    }

    /**
     * In a directory that all users share, another user may have created this one, and filled it with wrong results.
     */
    private static boolean isPrivate(Path directory) throws IOException {
        PosixFileAttributes found =
                Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return found.isDirectory()
                && Collections.disjoint(
                        found.permissions(), Set.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE))
                // A server may map this user to another, which only a file on that server shows.
                && (isOwnerOfNewFiles(found.owner(), Path.of(System.getProperty("java.io.tmpdir")))
                        || isOwnerOfNewFiles(found.owner(), directory));
    }

    private static boolean isOwnerOfNewFiles(UserPrincipal user, Path directory) {
        try {
            Path probe = Files.createTempFile(directory, ".owner", "");
            try {
                return Files.getOwner(probe).equals(user);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Optional<ReadableFile> open(String name) throws StorageException {
        try {
            return Optional.of(LocalReadableFile.open(directory.resolve(name)));
        } catch (StorageException e) {
            if (e.getCause() instanceof NoSuchFileException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public StoredFiles.Writer create(String name) throws StorageException {
        Path file = directory.resolve(name);
        try {
            if (!Files.isDirectory(directory)) { // A user may delete the cache while jobs use it.
                open(directory, true);
            }
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            return new DraftFile(file, false);
        } catch (IOException e) {
            throw DraftFile.failure("Cannot create " + file, e);
        }
    }
}
