package dev.jangada.storage.fs;

import dev.jangada.storage.StorageRetries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * Opens files in directories that jobs can write to. A job may have put a named pipe or a device there, and opening one
 * blocks. Java has no non-blocking open, so a job that swaps the file after the check can still block the attempt until
 * it times out.
 */
public final class RegularFiles {

    private RegularFiles() {}

    /** Returns whether a path resolves to something other than a regular file or a directory. */
    public static boolean isSpecial(Path path) {
        try {
            return path.getFileSystem() == FileSystems.getDefault()
                    && Files.readAttributes(path, BasicFileAttributes.class).isOther();
        } catch (IOException e) {
            return false; // Opening it reports the same error, or creates the file.
        }
    }

    /** Like {@link FileChannel#open}, but rejects a special file. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        check(file);
        try {
            return FileChannel.open(file, options);
        } catch (NoSuchFileException e) {
            if (!Mounts.refresh(file)) {
                throw e;
            }
            check(file);
            return FileChannel.open(file, options);
        }
    }

    /** Like {@link Files#readAllBytes}, but rejects a special file. */
    public static byte[] read(Path file) throws IOException {
        Mounts.refresh(file);
        check(file);
        StorageRetries.reportProgress();
        return Files.readAllBytes(file);
    }

    /** Opens a file for reading. Returns empty if the path is missing or is not a regular file. */
    public static Optional<InputStream> openIfPresent(Path file) throws IOException {
        if (isSpecial(file) || isDirectoryOrBelowFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.newInputStream(file));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return Optional.empty();
        }
    }

    /** Detects local paths whose read error would be indistinguishable from a disk failure. */
    private static boolean isDirectoryOrBelowFile(Path file) {
        Path parent = file.getParent();
        return parent != null
                && file.getFileSystem() == FileSystems.getDefault()
                && (Files.isDirectory(file) || Files.isRegularFile(parent) || isSpecial(parent));
    }

    /** Throws if a path is a special file. */
    static void check(Path path) throws IOException {
        if (isSpecial(path)) {
            throw new FileSystemException(path.toString(), null, path + " is a pipe, socket or device");
        }
    }
}
