package dev.jangada.worker.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;

/**
 * Opens, moves and deletes files below a directory named {@value #WRITABLE}, which a sandboxed job can write to. At any
 * moment, the job can replace any name there with a symbolic link to another job's files. Each operation therefore
 * descends one directory at a time, by file descriptor, and follows no link. {@link UntrustedFiles} uses this class for
 * every such path. Thread-safe.
 */
final class SandboxFiles {
    /** The name of each directory that a sandboxed job can write to. The job cannot replace that directory itself. */
    static final String WRITABLE = "job.writable";

    /** Bounds the stack depth and the open descriptors of a deletion. */
    private static final int MAX_DEPTH = 100;

    private SandboxFiles() {}

    /** Returns whether a path is, or is inside, the writable directory of a sandbox. */
    static boolean covers(Path path) {
        return boundary(path) >= 0;
    }

    private static int boundary(Path path) {
        for (int i = 0; i < path.getNameCount(); i++) {
            if (path.getName(i).toString().equals(WRITABLE)) {
                return i;
            }
        }
        return -1;
    }

    /** Opens a file. The options must include {@link LinkOption#NOFOLLOW_LINKS}. */
    static FileChannel open(Path file, Set<OpenOption> options) throws IOException {
        try (SecureDirectoryStream<Path> parent = parentOf(file)) {
            return (FileChannel) parent.newByteChannel(file.getFileName(), options);
        }
    }

    /** Moves a regular file to a directory that no job can write to. Does nothing if there is no such file. */
    static void moveOut(Path file, Path target) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Path directory = Files.createDirectories(Objects.requireNonNull(target.getParent()));
        try (SecureDirectoryStream<Path> from = parentOf(file);
                SecureDirectoryStream<Path> to = trusted(directory)) {
            from.move(file.getFileName(), to, target.getFileName());
            if (!attributes(to, target.getFileName()).isRegularFile()) { // The job replaced it after the check.
                delete(to, target.getFileName(), 0);
            }
        }
    }

    /** Deletes a file or a tree, if it exists. */
    static void delete(Path path) throws IOException {
        try (SecureDirectoryStream<Path> parent = parentOf(path)) {
            delete(parent, path.getFileName(), 0);
        } catch (NoSuchFileException e) {
            // A parent directory has already been deleted.
        }
    }

    private static void delete(SecureDirectoryStream<Path> parent, Path name, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("a job has nested more than " + MAX_DEPTH + " directories");
        }
        try {
            if (!attributes(parent, name).isDirectory()) {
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

    private static SecureDirectoryStream<Path> parentOf(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        int last = absolute.getNameCount() - 1;
        int trustedNames = Math.min(boundary(absolute) + 1, last);
        SecureDirectoryStream<Path> current = trusted(absolute.getRoot().resolve(absolute.subpath(0, trustedNames)));
        for (int i = trustedNames; i < last; i++) {
            try (SecureDirectoryStream<Path> above = current) {
                // Check first, because opening a named pipe would block. NOFOLLOW_LINKS protects against a race.
                if (!attributes(above, absolute.getName(i)).isDirectory()) {
                    throw new IOException("a job has replaced a directory above " + path + " with a link or a file");
                }
                current = above.newDirectoryStream(absolute.getName(i), LinkOption.NOFOLLOW_LINKS);
            }
        }
        return current;
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private static SecureDirectoryStream<Path> trusted(Path directory) throws IOException {
        DirectoryStream<Path> stream = Files.newDirectoryStream(directory);
        if (stream instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        stream.close();
        throw new IOException("this system cannot open the files in " + directory + " without following links");
    }

    private static BasicFileAttributes attributes(SecureDirectoryStream<Path> parent, Path name) throws IOException {
        return parent.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
    }
}
