package dev.jangada.master.ratis.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes files atomically and durably: write a temporary file, sync it, rename it, and sync the directory. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Atomically replaces {@code file} with {@code content}, through a temporary file beside it. */
    static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        write(temporary, ByteBuffer.wrap(content));
        rename(temporary, file);
    }

    /** Creates a directory and its missing parents, accessible only to the current user. */
    static void createOwn(Path directory) throws IOException {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(directory);
        }
    }

    /** Writes and syncs a temporary file, to be moved into place by {@link #rename}. */
    static void write(Path temporary, ByteBuffer content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                channel.write(content);
            }
            channel.force(true);
        }
    }

    /** Atomically renames a file, replacing the target, and syncs the directory. */
    static void rename(Path temporary, Path file) throws IOException {
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncParent(file);
    }

    /** Syncs the directory that contains {@code path}. */
    static void syncParent(Path path) throws IOException {
        sync(Objects.requireNonNull(path.toAbsolutePath().getParent(), "the root has no parent"));
    }

    /** Syncs a file's content, or a directory's entries. */
    public static void sync(Path fileOrDirectory) throws IOException {
        try (FileChannel channel = FileChannel.open(fileOrDirectory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Syncs a directory and everything in it. */
    static void syncTree(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                sync(path);
            }
        }
    }
}
