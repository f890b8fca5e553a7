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
    private final FileChannel channel;
    private final List<Extent> extents = new ArrayList<>();
    private final CRC32C blockCrc = new CRC32C();
    private final CRC32C extentCrc = new CRC32C();
    /** The block being filled. It starts with space for its header. */
    private final ByteSink block = new ByteSink(Block.HEADER_BYTES + Block.TARGET_BYTES);

    private final @Nullable BlockCompressor compressor;

    private long position;
    private long extentStart;
    private long extentRecords;
    private int blockRecords;
    private boolean finished;

    /** Creates the temporary file. */
    public RunWriter(Path target) throws IOException {
        this(target, null);
    }

    /** Creates a writer for sorted records, which compresses common prefixes if that saves enough. */
    public static RunWriter ofSorted(Path target) throws IOException {
        return new RunWriter(target, new BlockCompressor());
    }

    private RunWriter(Path target, @Nullable BlockCompressor compressor) throws IOException {
        this.target = target;
        this.compressor = compressor;
        this.temporary = target.resolveSibling(target.getFileName() + ".tmp");
        this.channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        writeFully(ByteBuffer.allocate(RunFile.HEADER_BYTES)
                .putLong(RunFile.HEADER_MAGIC)
                .flip());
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

    private void makeRoom(long recordBytes) throws IOException {
        if (recordBytes > Block.MAX_BODY_BYTES) {
            throw new IOException("a record of " + recordBytes + " bytes is too large: the limit is 2 GiB");
        }
        if (blockRecords > 0 && block.length() + recordBytes > Block.HEADER_BYTES + Block.TARGET_BYTES) {
            writeBlock((byte) 0);
        }
    }

    /** Ends the current partition and starts the next one. */
    public void endPartition() throws IOException {
        if (blockRecords > 0) {
            writeBlock(Block.FLAG_LAST);
        }
        extents.add(new Extent(extentStart, position - extentStart, extentRecords, (int) extentCrc.getValue()));
        extentStart = position;
        extentRecords = 0;
        extentCrc.reset();
    }

    /** Writes the footer and renames the file to its final name. */
    public RunFile finish() throws IOException {
        long footerOffset = position;
        ByteBuffer footer = ByteBuffer.allocate(extents.size() * RunFile.EXTENT_BYTES);
        for (Extent extent : extents) {
            footer.putLong(extent.offset()).putLong(extent.length());
            footer.putLong(extent.records()).putInt(extent.crc32c());
        }
        footer.flip();
        int crc = RunFile.footerCrc(footer.duplicate(), footerOffset, extents.size());
        writeFully(footer);
        writeFully(ByteBuffer.allocate(RunFile.TRAILER_BYTES)
                .putLong(footerOffset)
                .putInt(extents.size())
                .putInt(crc)
                .putLong(RunFile.TRAILER_MAGIC)
                .flip());
        channel.close();
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        finished = true;
        return new RunFile(target, position, extents);
    }

    /** Deletes the temporary file unless {@link #finish} has succeeded. */
    @Override
    public void close() throws IOException {
        channel.close();
        if (!finished) {
            Files.deleteIfExists(temporary);
        }
    }

    private void startBlock() {
        block.clear();
        block.write(NO_HEADER, 0, Block.HEADER_BYTES); // writeBlock fills in the header.
        blockRecords = 0;
    }

    private void writeBlock(byte flags) throws IOException {
        int packed = compressor == null ? 0 : compressor.compress(block.bytes(), block.length(), blockRecords);
        if (compressor != null && packed > 0) {
            writeBlock(compressor.compressed(), packed, Block.CODEC_PREFIX, flags);
        } else {
            writeBlock(block.bytes(), block.length(), Block.CODEC_NONE, flags);
        }
        startBlock();
    }

    /** Fills in the header at the start of {@code bytes} and writes the block. */
    private void writeBlock(byte[] bytes, int length, byte codec, byte flags) throws IOException {
        ByteBuffer view = ByteBuffer.wrap(bytes, 0, length);
        view.putInt(Block.MAGIC).put(codec).put(flags).putShort((short) 0);
        view.putInt(length - Block.HEADER_BYTES).putInt(block.length() - Block.HEADER_BYTES);
        view.putInt(blockRecords);
        blockCrc.reset();
        blockCrc.update(bytes, 0, Block.CRC_OFFSET);
        blockCrc.update(bytes, Block.HEADER_BYTES, length - Block.HEADER_BYTES);
        view.putInt((int) blockCrc.getValue());
        extentCrc.update(bytes, 0, length);
        extentRecords += blockRecords;
        writeFully(view.rewind());
    }

    private void writeFully(ByteBuffer buffer) throws IOException {
        position += buffer.remaining();
        int end = buffer.limit();
        while (buffer.position() < end) {
            buffer.limit(Math.min(end, buffer.position() + Block.CHUNK_BYTES));
            channel.write(buffer);
        }
    }
}
