package dev.jangada.storage.local;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.UUID;

/** Writes a file under a temporary name, and renames it on commit. Owned by one thread. */
final class DraftFile implements StoredFiles.Writer {
    private final Path file;
    private final Path draft;
    private final FileChannel channel;
    private final boolean isDurable;

    DraftFile(Path file, boolean isDurable) throws IOException {
        this.file = file;
        this.isDurable = isDurable;
        this.draft = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID());
        this.channel = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    static StorageException failure(String tried, IOException e) {
        return LocalPaths.failure(tried, e, "check the free space and the permissions of the worker's user");
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws StorageException {
        try {
            DurableFiles.writeAll(channel, ByteBuffer.wrap(bytes, offset, length));
        } catch (IOException e) {
            throw failure("Cannot write " + file, e);
        }
    }

    @Override
    public void commit() throws StorageException {
        try {
            if (isDurable) {
                channel.force(true);
            }
            channel.close();
            DurableFiles.rename(draft, file);
            if (isDurable) {
                DurableFiles.syncDirectory(Objects.requireNonNull(file.getParent()));
            }
        } catch (IOException e) {
            throw failure("Cannot write " + file, e);
        }
    }

    @Override
    public void close() throws StorageException {
        try {
            channel.close();
            Files.deleteIfExists(draft);
        } catch (IOException e) {
            throw failure("Cannot remove " + draft, e);
        }
    }
}
