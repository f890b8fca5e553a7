package dev.jangada.storage.local;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.WriteBehind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A file that is appended to, and may be closed and reopened between appends. Used by one thread at a time. */
final class AppendedFile {

    private static final int COPY_BYTES = 256 << 10;

    private final Path path;
    private final Path target;
    private final CRC32C crc = new CRC32C();
    private long records;
    private long bytes;
    private boolean isCreated;
    private @Nullable Opened opened;

    /** The open file. It had {@code start} bytes when it was opened. */
    private record Opened(FileChannel channel, WriteBehind writeBehind, long start) {}

    /**
     * Creates a file that is written at {@code path}. If {@code target} differs, {@link #sync} copies the file there.
     */
    AppendedFile(Path path, Path target) {
        this.target = target;
        this.path = path;
    }

    boolean isOpen() {
        return opened != null;
    }

    /** Appends encoded records. Creates or reopens the file if necessary. */
    void append(long moreRecords, byte[] source, int length) throws IOException {
        Opened open = open();
        DurableFiles.writeAll(open.channel(), ByteBuffer.wrap(source, 0, length));
        crc.update(source, 0, length);
        records += moreRecords;
        bytes += length;
        open.writeBehind().grown(bytes - open.start());
    }

    private Opened open() throws IOException {
        Opened open = opened;
        if (open == null) {
            FileChannel channel = isCreated
                    ? FileChannel.open(path, StandardOpenOption.APPEND)
                    : FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
            isCreated = true;
            open = new Opened(channel, new WriteBehind(channel), bytes);
            opened = open;
        }
        return open;
    }

    void close() throws IOException {
        Opened open = opened;
        opened = null;
        if (open != null) {
            try (FileChannel channel = open.channel()) {
                open.writeBehind().await();
            }
        }
    }

    /** Makes the file durable and closes it. */
    void sync() throws IOException {
        if (target.equals(path)) {
            syncInPlace();
        } else {
            copy();
        }
    }

    /** Reads the synced file, and throws if it differs from what was appended. */
    void verify(String partName, int attempt) throws IOException {
        PartChecksum.verifyWritten(target, summary(partName, attempt));
    }

    private void syncInPlace() throws IOException {
        Opened open = open();
        try {
            open.writeBehind().await();
            open.channel().force(true);
        } finally {
            close();
        }
    }

    private void copy() throws IOException {
        close();
        try (FileChannel channel = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                InputStream in = Files.newInputStream(path)) {
            for (byte[] piece = in.readNBytes(COPY_BYTES); piece.length > 0; piece = in.readNBytes(COPY_BYTES)) {
                DurableFiles.writeAll(channel, ByteBuffer.wrap(piece));
            }
            channel.force(true);
        }
    }

    /** Returns the file's entry for a manifest. */
    PartSummary summary(String name, int attempt) {
        return new PartSummary(name, attempt, records, bytes, (int) crc.getValue());
    }
}
