package dev.jangada.storage.local;

import dev.jangada.storage.FileVersion;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file that is open for reading. Reads are positional and keep no state, so threads may share an instance. */
public final class LocalReadableFile implements ReadableFile {

    private final Path path;
    private final FileChannel channel;
    /** The device and inode at the time of opening, if the file system has them. */
    private final @Nullable Object key;

    private LocalReadableFile(Path path, FileChannel channel, @Nullable Object key) {
        this.path = path;
        this.channel = channel;
        this.key = key;
    }

    public static LocalReadableFile open(Path path) throws StorageException {
        try {
            FileChannel channel = RegularFiles.open(path, StandardOpenOption.READ);
            try {
                return new LocalReadableFile(
                        path, channel, FileVersion.attributes(path).fileKey());
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot open " + path, e, "check that it is still there and that the worker's user may read it");
        }
    }

    @Override
    public long length() throws StorageException {
        try {
            return channel.size();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public boolean isVersion(long version) throws StorageException {
        try {
            BasicFileAttributes now = FileVersion.attributes(path);
            return FileVersion.isSame(FileVersion.of(path, now), version) && Objects.equals(now.fileKey(), key);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public int read(long position, byte[] buffer, int offset, int length) throws StorageException {
        if (length == 0) {
            return 0;
        }
        try {
            return channel.read(ByteBuffer.wrap(buffer, offset, length), position);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void close() throws StorageException {
        try {
            channel.close();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private StorageException failed(IOException e) {
        return LocalPaths.failure("Cannot read " + path, e, "check the disk");
    }
}
