package dev.jangada.storage.local;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.WriteBehind;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/** Writes an attempt's part to a private file in the staging directory. Owned by the attempt's thread. */
final class LocalPartWriter implements PartWriter {

    /** The largest single write. The channel keeps a direct buffer of this size per thread. */
    private static final int CHUNK_BYTES = 1 << 20;

    private final OutputLayout layout;
    private final String partName;
    private final int attempt;
    private final Path path;
    private final FileChannel channel;
    private final WriteBehind writeBehind;
    private final CRC32C crc = new CRC32C();
    private long bytes;
    private boolean committed;

    private LocalPartWriter(OutputLayout layout, String partName, int attempt, FileChannel channel) {
        this.layout = layout;
        this.partName = partName;
        this.attempt = attempt;
        this.path = layout.staging().attempt(partName, attempt);
        this.channel = channel;
        this.writeBehind = new WriteBehind(channel);
    }

    /** Creates the file. It must not exist yet, so that two executions of an attempt never share it. */
    static LocalPartWriter create(OutputLayout layout, String partName, int attempt) throws IOException {
        FileChannel channel = FileChannel.open(
                layout.staging().attempt(partName, attempt), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return new LocalPartWriter(layout, partName, attempt, channel);
    }

    static PartSummary writeList(OutputLayout layout, String listName, int attempt, Manifest list) throws IOException {
        byte[] bytes = ManifestJson.encode(list);
        try (PartWriter writer = create(layout, listName, attempt)) {
            writer.write(bytes, 0, bytes.length);
            int crc = writer.commit(list.records()).crc32c();
            return new PartSummary(listName, attempt, list.records(), list.bytes(), crc);
        }
    }

    @Override
    public void write(byte[] source, int offset, int length) throws StorageException {
        crc.update(source, offset, length);
        try {
            for (int done = 0; done < length; ) {
                done += channel.write(ByteBuffer.wrap(source, offset + done, Math.min(CHUNK_BYTES, length - done)));
            }
            bytes += length;
            writeBehind.grown(bytes);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public PartSummary commit(long records) throws StorageException {
        PartSummary summary = new PartSummary(partName, attempt, records, bytes, (int) crc.getValue());
        try {
            writeBehind.await();
            channel.force(true);
            channel.close();
            // The marker comes first, so that the publisher notices a change that the verification misses.
            FileChannel.open(marker(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                    .close();
            PartChecksum.verifyWritten(path, summary);
            DurableFiles.syncDirectory(layout.staging().attempts());
        } catch (NoSuchFileException e) {
            throw LocalOutputArea.gone(layout, e);
        } catch (IOException e) {
            throw failed(e);
        }
        committed = true;
        return summary;
    }

    @Override
    public void close() throws StorageException {
        if (committed) {
            return;
        }
        try {
            channel.close();
            Files.deleteIfExists(marker());
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private Path marker() {
        return layout.staging().verificationMarker(partName, attempt);
    }

    private StorageException failed(IOException e) {
        return LocalPaths.failure("Cannot write " + path, e, "check the space and the health of the disk");
    }
}
