package dev.jangada.storage.fs;

import dev.jangada.storage.StorageRetries;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.Objects;

/**
 * Moves and deletes files below a directory that a sandboxed job can write to. At any moment, the job can replace any
 * name below that {@code root} with a symbolic link to another user's files. Each operation therefore descends one
 * directory at a time, by file descriptor, and follows no link. The sandbox exists only on Linux, so other systems and
 * remote file systems use ordinary operations. Thread-safe.
 */
public final class UnfollowedLinks {
    /** Bounds the stack depth and the open descriptors of a deletion. */
    private static final int MAX_DEPTH = 100;

    /** A delayed attempt can add a file while its directory is being emptied. */
    private static final int MAX_PASSES = 3;

    private UnfollowedLinks() {}

    private static boolean appliesTo(Path path) {
        return path.getFileSystem() == FileSystems.getDefault() && "Linux".equals(System.getProperty("os.name"));
    }

    /** Atomically renames an entry below {@code root}. No job may be able to write to the target's directory. */
    public static void rename(Path root, Path source, Path target) throws IOException {
        if (!appliesTo(root) || root.equals(source.getParent())) {
            DurableFiles.rename(source, target);
            return;
        }
        try (SecureDirectoryStream<Path> from = parentOf(root, source);
                SecureDirectoryStream<Path> to = open(Objects.requireNonNull(target.getParent()))) {
            from.move(source.getFileName(), to, target.getFileName());
        }
    }

    /** Deletes a file or a tree below {@code root}, if it exists. Tolerates concurrent deletion. */
    public static void delete(Path root, Path path) throws IOException {
        if (!appliesTo(root)) {
            FileTrees.delete(path);
            return;
        }
        for (int pass = 1; ; pass++) {
            try (SecureDirectoryStream<Path> parent = parentOf(root, path)) {
                delete(parent, path.getFileName(), 0);
                return;
            } catch (NoSuchFileException e) {
                return; // A parent directory has already been deleted.
            } catch (DirectoryNotEmptyException e) {
                if (pass == MAX_PASSES) {
                    throw e;
                }
            }
        }
    }

    private static void delete(SecureDirectoryStream<Path> parent, Path name, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("a job has nested more than " + MAX_DEPTH + " directories");
        }
        StorageRetries.reportProgress();
        try {
            if (!isDirectory(parent, name)) {
                parent.deleteFile(name);
                return;
            }
            try (SecureDirectoryStream<Path> directory = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                for (Path entry : directory) {
                    delete(directory, entry.getFileName(), depth + 1);
                }
            }
            parent.deleteDirectory(name);
        } catch (NoSuchFileException e) {
            // Another thread or process has deleted it.
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** Opens the directory that holds a path below {@code root}. The caller closes it. Works only on Linux. */
    public static SecureDirectoryStream<Path> parentOf(Path root, Path path) throws IOException {
        SecureDirectoryStream<Path> current = open(root);
        for (int i = root.getNameCount(); i < path.getNameCount() - 1; i++) {
            try (SecureDirectoryStream<Path> above = current) {
                // Check first, because opening a named pipe would block. NOFOLLOW_LINKS protects against a race.
                if (!isDirectory(above, path.getName(i))) {
                    throw new IOException("a job has replaced a directory above " + path + " with a link or a file");
                }
                current = above.newDirectoryStream(path.getName(i), LinkOption.NOFOLLOW_LINKS);
            }
        }
        return current;
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private static SecureDirectoryStream<Path> open(Path directory) throws IOException {
        DirectoryStream<Path> stream = Files.newDirectoryStream(directory);
        if (stream instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        stream.close();
        throw new IOException("this system cannot open the files in " + directory + " without following links");
    }

    private static boolean isDirectory(SecureDirectoryStream<Path> parent, Path name) throws IOException {
        return parent.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes()
                .isDirectory();
    }
}
