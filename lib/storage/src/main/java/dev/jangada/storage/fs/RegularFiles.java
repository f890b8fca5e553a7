package dev.jangada.storage.fs;

import dev.jangada.storage.StorageRetries;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Opens existing files in places where jobs can write. A job may have put a named pipe or a device there, and opening
 * that blocks. Java cannot open a file without blocking, so a job that wins the race with the check still blocks the
 * attempt until it times out.
 */
public final class RegularFiles {

    private RegularFiles() {}

    /** Whether a path leads to something that is neither a regular file nor a directory. */
    public static boolean isSpecial(Path path) {
        try {
            return path.getFileSystem() == FileSystems.getDefault()
                    && Files.readAttributes(path, BasicFileAttributes.class).isOther();
        } catch (IOException e) {
            return false; // Opening it reports the same error, or creates the file.
        }
    }

    /** As {@link FileChannel#open}, but refuses a special file. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        check(file);
        return FileChannel.open(file, options);
    }

    /** As {@link Files#readAllBytes}, but refuses a special file. */
    public static byte[] read(Path file) throws IOException {
        check(file);
        StorageRetries.reportProgress();
        return Files.readAllBytes(file);
    }

    /** Refuses a special file. */
    static void check(Path path) throws IOException {
        if (isSpecial(path)) {
            throw new FileSystemException(path.toString(), null, path + " is a pipe, socket or device");
        }
    }
}
