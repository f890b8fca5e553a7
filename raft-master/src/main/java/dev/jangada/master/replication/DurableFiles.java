package dev.jangada.master.replication;

import dev.jangada.api.internal.Platform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes files atomically and durably: write a temporary file, sync it, rename it, and sync the directory. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Atomically replaces {@code file} with {@code content}, through a temporary file beside it. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        write(temporary, ByteBuffer.wrap(content));
        rename(temporary, file);
    }

    /** Writes and syncs a temporary file, to be moved into place by {@link #rename}. */
    public static void write(Path temporary, ByteBuffer content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            while (content.hasRemaining()) {
                channel.write(content);
            }
            channel.force(true);
        }
    }

    /** Atomically renames a file, replacing the target, and syncs the directory. */
    public static void rename(Path temporary, Path file) throws IOException {
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncParent(file);
    }

    /** Syncs the directory that contains {@code path}. */
    public static void syncParent(Path path) throws IOException {
        Platform.sync(Objects.requireNonNull(path.toAbsolutePath().getParent(), "the root has no parent"));
    }

    /** Syncs a directory and everything in it. */
    public static void syncTree(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                Platform.sync(path);
            }
        }
    }
}
