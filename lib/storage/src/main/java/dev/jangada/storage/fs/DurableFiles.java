package dev.jangada.storage.fs;

import dev.jangada.common.Platform;
import dev.jangada.storage.StorageRetries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** File operations that survive a power failure, or that are safe to repeat. */
public final class DurableFiles {

    private DurableFiles() {}

    /**
     * Makes a directory's entries durable. Does nothing on remote file systems, whose operations are durable when they
     * return.
     */
    public static void syncDirectory(Path directory) throws IOException {
        if (directory.getFileSystem() != FileSystems.getDefault()) {
            return;
        }
        RegularFiles.check(directory);
        Platform.sync(directory);
        StorageRetries.reportProgress();
    }

    /** Syncs the directory that contains {@code path}. */
    public static void syncParent(Path path) throws IOException {
        syncDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent(), "the root has no parent"));
    }

    /** Syncs a local directory and everything in it. */
    public static void syncTree(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                Platform.sync(path);
            }
        }
    }

    /** Creates a directory unless it already exists. Does not create its parents. */
    public static void createDirectory(Path directory) throws IOException {
        StorageRetries.reportProgress();
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /** Creates an empty file, unless the name exists. Does not create its parents. */
    public static void touch(Path file) throws IOException {
        try {
            Files.createFile(file);
        } catch (FileAlreadyExistsException e) {
            // Another process has created it.
        }
    }

    /** Creates a directory and its missing parents, and makes their names durable. */
    public static void createDirectories(Path directory) throws IOException {
        Deque<Path> missing = new ArrayDeque<>();
        for (Path path = directory; path != null && !Files.isDirectory(path); path = path.getParent()) {
            missing.push(path);
        }
        if (missing.isEmpty()) { // Creating the root of HDFS would fail.
            return;
        }
        Files.createDirectories(directory);
        for (Path created : missing) {
            Path parent = created.getParent();
            if (parent != null) {
                syncDirectory(parent);
            }
        }
    }

    /**
     * Atomically creates a file with its content, unless it already exists. A POSIX file system needs a hard link for
     * this, because its rename replaces the target. On Windows and on remote file systems, a plain move fails
     * atomically if the target exists.
     */
    public static void createOnce(Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling(".~new-" + UUID.randomUUID());
        try {
            writeNew(draft, content);
            if (file.getFileSystem() == FileSystems.getDefault() && !Platform.isWindows()) {
                Files.createLink(file, draft);
            } else {
                Files.move(draft, file);
            }
        } catch (FileAlreadyExistsException e) {
            // Another writer created the file first.
        } finally {
            Files.deleteIfExists(draft);
        }
        syncDirectory(Objects.requireNonNull(file.getParent()));
    }

    /** Creates a file and syncs its content, but not its directory. */
    public static void writeNew(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            writeAll(channel, ByteBuffer.wrap(content));
            channel.force(true);
        }
    }

    /** Creates or truncates a file, and syncs its content, but not its directory. */
    public static void overwrite(Path file, ByteBuffer content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            writeAll(channel, content);
            channel.force(true);
        }
    }

    /** Atomically and durably replaces a file that has one writer, through a temporary file beside it. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        overwrite(temporary, ByteBuffer.wrap(content));
        renameAndSync(temporary, file);
    }

    /** Writes all remaining bytes. One write of a channel may take only some. */
    public static void writeAll(FileChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Renames atomically. Replaces the target if it is a file or an empty directory. */
    public static void rename(Path from, Path to) throws IOException {
        if (Platform.isWindows() && Files.isDirectory(from) && Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(to); // Windows replaces no directory. This fails unless it is empty.
        }
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        StorageRetries.reportProgress();
    }

    /** Like {@link #rename}, and makes the new name durable. */
    public static void renameAndSync(Path from, Path to) throws IOException {
        rename(from, to);
        syncParent(to);
    }

    /** Renames atomically, and does nothing if the source does not exist. */
    public static void renameIfPresent(Path from, Path to) throws IOException {
        try {
            rename(from, to);
        } catch (NoSuchFileException e) {
            if (LocalPaths.present(from)) {
                throw e;
            }
        }
    }
}
