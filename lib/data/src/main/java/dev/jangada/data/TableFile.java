package dev.jangada.data;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes of a part from the cache, or from the warehouse if the cached copy is unavailable or corrupt. Owned
 * by one thread.
 */
final class TableFile implements Closeable {
    private final Snapshot snapshot;
    private final Run run;
    private final PartSummary part;
    private final String path;
    private PartCache cache;
    private @Nullable ReadableFile original;
    private @Nullable FileChannel copy;
    private byte @Nullable [] packed;

    TableFile(Snapshot snapshot, Run run, PartSummary part, PartCache cache) {
        this.snapshot = snapshot;
        this.run = run;
        this.part = part;
        this.path = snapshot.log().runDirectory(run.tag()) + "/" + part.name();
        this.cache = cache;
    }

    long length() {
        return part.bytes();
    }

    int crc32c() {
        return part.crc32c();
    }

    private String entry() {
        return run.tag() + "-" + part.name() + "-" + HexFormat.of().toHexDigits(part.crc32c());
    }

    /** Reads a range of bytes. {@code hasMore} says that the caller will also read the bytes that follow. */
    byte[] read(long position, int length, boolean hasMore) throws StorageException {
        if (copy == null && original == null) {
            copy = cache.open(entry(), part.bytes(), (at, count) -> readOriginal(at, count, true))
                    .orElse(null);
        }
        if (copy != null) {
            try {
                byte[] bytes = new byte[length];
                new DataInputStream(Channels.newInputStream(copy.position(position))).readFully(bytes);
                return bytes;
            } catch (IOException e) {
                reject(e.toString());
            }
        }
        return readOriginal(position, length, hasMore);
    }

    /** A small run can move into the pack of its version at any time, even between two reads. */
    private byte[] readOriginal(long position, int length, boolean hasMore) throws StorageException {
        snapshot.countFetched(length);
        if (packed == null) {
            try {
                return readRun(position, length, hasMore);
            } catch (StorageException e) {
                packed = snapshot.packedCopy(run, part, e);
            }
        }
        return Arrays.copyOfRange(packed, (int) position, (int) position + length);
    }

    private byte[] readRun(long position, int length, boolean hasMore) throws StorageException {
        if (original == null) {
            original = snapshot.log().warehouse().storage().open(path);
        }
        if (hasMore) {
            original.expect(position, part.bytes());
        }
        byte[] bytes = new byte[length];
        if (original.readFully(position, bytes, 0, length) < length) {
            throw damaged("it is shorter than " + part.bytes() + " bytes");
        }
        return bytes;
    }

    /**
     * Reports that the last read returned corrupt data. The next read goes to the warehouse.
     *
     * @throws StorageException if the corrupt data came from the warehouse
     */
    void reject(String reason) throws StorageException {
        if (copy == null) {
            throw damaged(reason);
        }
        closeCopy();
        cache.evict(entry());
        cache = PartCache.NONE;
    }

    private StorageException damaged(String reason) {
        return StorageException.permanent(path + " is damaged: " + reason + "; restore it, or save the data set '"
                + snapshot.log().name() + "' again.");
    }

    private void closeCopy() {
        try (FileChannel open = copy) {
            copy = null;
        } catch (IOException e) {
            // The file was open only for reading, so no data is lost.
        }
    }

    @Override
    public void close() throws StorageException {
        closeCopy();
        if (original != null) {
            original.close();
        }
    }
}
