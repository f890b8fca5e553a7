package dev.jangada.engine.run;

import dev.jangada.api.text.ByteSink;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes a run file, one partition after another. Owned by one thread.
 *
 * <p>The file has a temporary name until it is finished, so a file with its final name is complete. It is not synced.
 * Checksums detect damage from a power failure, and the task then runs again.
 */
public final class RunWriter implements Closeable {

    private static final byte[] NO_HEADER = new byte[Block.HEADER_BYTES];

    private final Path target;
    private final Path temporary;
    private final int partitions;
    private final List<Extent> extents = new ArrayList<>();
    private final CRC32C blockCrc = new CRC32C();
    private final CRC32C extentCrc = new CRC32C();
    /** The block being filled. It starts with space for its header. */
    private final ByteSink block = new ByteSink(Block.HEADER_BYTES + Block.TARGET_BYTES);

    private final @Nullable BlockCompressor compressor;

    /** Null until the first write. */
    private @Nullable FileChannel channel;

    private long position;
    private long extentStart;
    private long records;
    private int blockRecords;
    private int piece;
    private boolean finished;

    /** Creates a writer that does not compress. */
    public RunWriter(Path target, int partitions) {
        this(target, partitions, null);
    }

    /** Creates a writer for sorted records, which compresses common prefixes if that saves enough. */
    public static RunWriter ofSorted(Path target, int partitions) {
        return new RunWriter(target, partitions, new BlockCompressor());
    }

    private RunWriter(Path target, int partitions, @Nullable BlockCompressor compressor) {
        this.target = target;
        this.partitions = partitions;
        this.compressor = compressor;
        this.temporary = target.resolveSibling(target.getFileName() + ".tmp");

        position = RunIndex.position(partitions); // finish writes the index before this position.
        extentStart = position;
        startBlock();
    }

    /** Appends a record to the current partition. In a file that will be merged, keys must be in ascending order. */
    public void append(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException {
        makeRoom(Varint.size(keyLength) + Varint.size(valueLength) + (long) keyLength + valueLength);
        Varint.write(block, keyLength);
        Varint.write(block, valueLength);
        block.write(key, keyOffset, keyLength);
        block.write(value, valueOffset, valueLength);
        blockRecords++;
    }

    /** Appends the current record of a cursor. */
    public void append(RecordCursor record) throws IOException {
        int length = record.valueOffset + record.valueLength - record.start;
        makeRoom(length);
        block.write(record.bytes, record.start, length);
        blockRecords++;
    }

    /** Appends the records in run file format at the start of an array. The blocks end as if each came alone. */
    public void appendAll(byte[] bytes, int length) throws IOException {
        int from = 0;
        for (int at = 0; at < length; ) {
            int keyLength = Varint.read(bytes, at);
            int valueLength = Varint.read(bytes, at + Varint.size(keyLength));
            int end = at + Varint.size(keyLength) + Varint.size(valueLength) + keyLength + valueLength;
            if (blockRecords > 0 && (long) block.length() + end - from > Block.HEADER_BYTES + Block.TARGET_BYTES) {
                block.write(bytes, from, at - from);
                writeBlock((byte) 0);
                from = at;
            }
            blockRecords++;
            at = end;
        }
        block.write(bytes, from, length - from);
    }

    /** Returns the size of a record in run file format, or throws if no block can hold it. */
    public static int checkedLength(long recordBytes) throws IOException {
        if (recordBytes > Block.MAX_BODY_BYTES) {
            throw new IOException("a record of " + recordBytes + " bytes is too large: the limit is 2 GiB");
        }
        return (int) recordBytes;
    }

    private void makeRoom(long recordBytes) throws IOException {
        checkedLength(recordBytes);
        if (blockRecords > 0 && block.length() + recordBytes > Block.HEADER_BYTES + Block.TARGET_BYTES) {
            writeBlock((byte) 0);
        }
    }

    /** Ends a piece of the current partition, which a reduce task can then read on its own, and starts the next. */
    public void endPiece() throws IOException {
        if (blockRecords > 0) {
            writeBlock(Block.FLAG_LAST);
        }
        piece++;
    }

    /** Ends the current partition with its last or only piece, and starts the next one. */
    public void endPartition() throws IOException {
        endPiece();
        extents.add(new Extent(extentStart, position - extentStart, (int) extentCrc.getValue()));
        extentStart = position;
        extentCrc.reset();
    }

    /**
     * Ends a run of one partition without creating a file, if its records form one block of at most {@code maxBytes}.
     *
     * @return the segment; empty if the caller must end the partition and {@link #finish} the file instead
     */
    public Optional<byte[]> finishInMemory(long maxBytes) {
        if (partitions != 1 || channel != null || blockRecords == 0 || block.length() > maxBytes) {
            return Optional.empty();
        }
        ByteBuffer encoded = encodeBlock(Block.FLAG_LAST);
        byte[] segment = new byte[encoded.remaining()];
        encoded.get(segment);
        return Optional.of(segment);
    }

    /** Returns the number of records of a finished run. */
    public long records() {
        return records;
    }

    /** Writes the index and renames the file to its final name. */
    public RunFile finish() throws IOException {
        if (extents.size() != partitions) {
            throw new IllegalStateException(extents.size() + " of " + partitions + " partitions were written");
        }
        writeFully(ByteBuffer.wrap(RunIndex.encode(records, extents, RunIndex.LOCAL)), 0);
        channel().close();
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        finished = true;
        return new RunFile(target, position, records, extents);
    }

    /** Deletes the temporary file unless {@link #finish} has succeeded. */
    @Override
    public void close() throws IOException {
        if (channel != null && !finished) {
            channel.close();
            Files.deleteIfExists(temporary);
        }
    }

    private FileChannel channel() throws IOException {
        if (channel == null) {
            channel = FileChannel.open(
                    temporary,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE);
        }
        return channel;
    }

    private void startBlock() {
        block.clear();
        block.write(NO_HEADER, 0, Block.HEADER_BYTES); // writeBlock fills in the header.
        blockRecords = 0;
    }

    private void writeBlock(byte flags) throws IOException {
        ByteBuffer encoded = encodeBlock(flags);
        writeFully(encoded, position);
        position += encoded.limit();
        startBlock();
    }

    private ByteBuffer encodeBlock(byte flags) {
        int packed = compressor == null ? 0 : compressor.compress(block.bytes(), block.length(), blockRecords);
        return compressor != null && packed > 0
                ? encodeBlock(compressor.compressed(), packed, Block.CODEC_PREFIX, flags)
                : encodeBlock(block.bytes(), block.length(), Block.CODEC_NONE, flags);
    }

    /** Fills in the header at the start of {@code bytes} and returns the block. */
    private ByteBuffer encodeBlock(byte[] bytes, int length, byte codec, byte flags) {
        ByteBuffer view = ByteBuffer.wrap(bytes, 0, length);
        view.putInt(Block.MAGIC).put(codec).put(flags).putShort((short) piece);
        view.putInt(length - Block.HEADER_BYTES).putInt(block.length() - Block.HEADER_BYTES);
        view.putInt(blockRecords);
        blockCrc.reset();
        blockCrc.update(bytes, 0, Block.CRC_OFFSET);
        blockCrc.update(bytes, Block.HEADER_BYTES, length - Block.HEADER_BYTES);
        view.putInt((int) blockCrc.getValue());
        extentCrc.update(bytes, 0, length);
        records += blockRecords;
        return view.rewind();
    }

    private void writeFully(ByteBuffer buffer, long offset) throws IOException {
        long began = System.nanoTime();
        int end = buffer.limit();
        while (buffer.position() < end) {
            buffer.limit(Math.min(end, buffer.position() + Block.CHUNK_BYTES));
            channel().write(buffer, offset + buffer.position());
        }
        DiskTime.addSince(began);
    }
}
