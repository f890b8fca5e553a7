package dev.jangada.data;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.Checksums;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * Writes one table: blocks of sorted objects, followed by their index. Closing without a commit discards the table.
 * Owned by one thread.
 */
public final class TableWriter implements Closeable {
    private static final int BLOCK_BYTES = 128 << 10;

    private final PartWriter out;
    private final HashPartition partition;
    private final Schemas schemas;
    private final List<TableIndex.Block> blocks = new ArrayList<>();
    private final ByteSink buffer = new ByteSink(1 << 10);
    private final ByteSink lastKey = new ByteSink(64);
    private final CRC32C checksum = new CRC32C();
    private Utf8 separator = new Utf8();

    /** The offset of the current block in the buffer. The first block follows the header. */
    private int blockStart = TableIndex.HEADER.length();

    private long written;
    private long indexBytes;
    private long records;

    /** Starts an attempt's table for a partition. */
    public TableWriter(OutputArea area, int attempt, HashPartition partition, Schemas schemas) throws StorageException {
        this.out = area.createPart(String.format(Locale.ROOT, "part-r-%05d", partition.index()), attempt);
        this.partition = partition;
        this.schemas = schemas;
        buffer.writeAscii(TableIndex.HEADER);
    }

    /**
     * Appends a copy of an object.
     *
     * @throws StorageException if the key is outside the partition, or is not greater than the previous key
     */
    public void add(Utf8 key, Utf8 value) throws StorageException {
        int order = records == 0 ? 1 : key.compareTo(Utf8.wrap(lastKey.bytes(), 0, lastKey.length()));
        if (order == 0) {
            throw StorageException.permanent("The key " + schemas.quoted(key)
                    + " has several values, and a data set has one for each key: reduce them to one, or"
                    + " choose a unique key.");
        } else if (order < 0 || !partition.contains(key)) {
            throw StorageException.permanent("The key " + schemas.quoted(key)
                    + " has changed since it was grouped: functions and constructors must not modify keys.");
        }
        if (buffer.length() >= BLOCK_BYTES) {
            endBlock();
            int shared = Arrays.mismatch(
                    lastKey.bytes(), 0, lastKey.length(), key.bytes(), key.offset(), key.offset() + key.length());
            separator = key.slice(0, shared + 1).copy();
        }
        buffer.writeLong(((long) key.length() << Integer.SIZE) | value.length());
        buffer.write(key.bytes(), key.offset(), key.length());
        buffer.write(value.bytes(), value.offset(), value.length());
        lastKey.clear();
        lastKey.write(key.bytes(), key.offset(), key.length());
        records++;
    }

    private void endBlock() throws StorageException {
        int length = buffer.length() - blockStart;
        if (length > 0) {
            var block = new TableIndex.Block(
                    written + blockStart, length, Checksums.crc32c(buffer.bytes(), blockStart, length), separator);
            blocks.add(block);
            indexBytes += block.entryBytes();
        }
        if (indexBytes > TableIndex.MAX_BYTES - BLOCK_BYTES) {
            throw StorageException.permanent(
                    "A part of the data set is too large for its index: ask for more parts with --reduce-tasks, or"
                            + " use shorter keys.");
        }
        out.write(buffer.bytes(), 0, buffer.length());
        checksum.update(buffer.bytes(), 0, buffer.length());
        written += buffer.length();
        buffer.clear();
        blockStart = 0;
    }

    /** Writes the index and makes the table durable. */
    public PartSummary commit() throws StorageException {
        endBlock();
        byte[] index = new TableIndex(blocks).encode((int) checksum.getValue());
        out.write(index, 0, index.length);
        return out.commit(records);
    }

    @Override
    public void close() throws StorageException {
        out.close();
    }
}
