package dev.jangada.engine.run;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.task.CorruptSegmentException;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.engine.task.TaskException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads the records of one segment. It verifies the checksum of each block before it returns any of the block's
 * records.
 */
public final class SegmentReader extends RecordCursor {

    private final SegmentBytes source;
    private final int mapIndex;
    private final String where;
    private final CRC32C crc = new CRC32C();
    private final byte[] headerBytes = new byte[Block.HEADER_BYTES];
    private final ByteBuffer header = ByteBuffer.wrap(headerBytes);
    private byte[] decompressed = new byte[0];
    private int at;
    private int end;
    private int recordsLeft;
    /** True before the first record of a block, when the previous key is no longer in memory. */
    private boolean isFirst;

    private boolean sawLast;

    private SegmentReader(SegmentBytes source, int mapIndex, String where) {
        this.source = source;
        this.mapIndex = mapIndex;
        this.where = where;
        this.sawLast = source.remaining() == 0;
    }

    /**
     * Opens a segment in a file.
     *
     * @param mapIndex the map task that wrote the segment, or -1 for a spill of the current attempt
     */
    public static SegmentReader inFile(Path file, long offset, long length, int mapIndex) throws IOException {
        return new SegmentReader(SegmentBytes.inFile(file, offset, length), mapIndex, "in " + file + " at " + offset);
    }

    /** Opens one partition of a run file that the current attempt wrote. */
    public static SegmentReader ofPartition(RunFile run, int partition) throws IOException {
        Extent extent = run.extent(partition);
        return inFile(run.path(), extent.offset(), extent.length(), -1);
    }

    /** Opens a segment in memory. */
    public static SegmentReader inMemory(byte[] bytes, int mapIndex) {
        return inMemory(bytes, 0, bytes.length, mapIndex);
    }

    /** Opens a segment in a part of an array. */
    public static SegmentReader inMemory(byte[] bytes, int offset, int length, int mapIndex) {
        return new SegmentReader(SegmentBytes.inMemory(bytes, offset, length), mapIndex, "of map task " + mapIndex);
    }

    /**
     * What the block headers say about one piece of a segment.
     *
     * @param number the low 16 bits of its number in the run file
     * @param length its stored length in bytes
     * @param bytes the size of its records
     * @param records their number
     */
    public record PieceHeader(int number, long length, long bytes, long records) {}

    /**
     * Skips the next piece of a segment that has several. It reads only the block headers. Their
     * checksums are verified when another reader reads the piece, so the caller must read every piece.
     */
    public PieceHeader skipPiece() throws TaskException {
        long before = source.remaining();
        long raw = 0;
        long records = 0;
        try {
            for (boolean isLast = before == 0; !isLast; ) {
                readHeader();
                isLast = (header.get(Block.FLAGS_OFFSET) & Block.FLAG_LAST) != 0;
                raw += Integer.toUnsignedLong(header.getInt(Block.RAW_LENGTH_OFFSET));
                records += Integer.toUnsignedLong(header.getInt(Block.RECORDS_OFFSET));
                source.skip(header.getInt(Block.LENGTH_OFFSET));
            }
        } catch (EOFException e) {
            throw corrupt("it ends within a block");
        } catch (IOException e) {
            throw new SegmentUnavailableException(mapIndex, e);
        }
        return new PieceHeader(header.getChar(Block.PIECE_OFFSET), before - source.remaining(), raw, records);
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        while (recordsLeft == 0) {
            try {
                if (!nextBlock()) {
                    return false;
                }
            } catch (IOException e) {
                if (mapIndex < 0) {
                    throw e;
                }
                throw new SegmentUnavailableException(mapIndex, e);
            }
        }
        recordsLeft--;
        try {
            parse();
        } catch (ArrayIndexOutOfBoundsException e) {
            throw corrupt("a record runs over the end of its block");
        }
        return true;
    }

    @Override
    public boolean appendTo(ByteSink out) throws IOException, TaskException {
        if (!advance()) {
            return false;
        }
        out.write(bytes, start, end - start);
        at = end;
        recordsLeft = 0;
        return true;
    }

    private void parse() throws CorruptSegmentException {
        start = at;
        int key = Varint.read(bytes, at);
        at += Varint.size(key);
        int value = Varint.read(bytes, at);
        at += Varint.size(value);
        if (key < 0 || value < 0 || (long) at + key + value > end) {
            throw corrupt("a record runs over the end of its block");
        }
        long newWord = KeyBytes.word(bytes, at, key);
        isRepeated = newWord == word && key == keyLength && !isFirst && isSameBeyondWord(at);
        isFirst = false;
        keyOffset = at;
        keyLength = key;
        valueOffset = at + key;
        valueLength = value;
        at += key + value;
        word = newWord;
    }

    /** Returns whether a key equals the previous key, given that their lengths and first 8 bytes are equal. */
    private boolean isSameBeyondWord(int newKeyOffset) {
        return keyLength <= Long.BYTES
                || Arrays.equals(
                        bytes,
                        newKeyOffset + Long.BYTES,
                        newKeyOffset + keyLength,
                        bytes,
                        keyOffset + Long.BYTES,
                        keyOffset + keyLength);
    }

    private boolean nextBlock() throws IOException, CorruptSegmentException {
        if (at != end) {
            throw corrupt("a block has bytes after its last record");
        }
        if (source.remaining() == 0) {
            if (!sawLast) {
                throw corrupt("the last block is missing");
            }
            return false;
        }
        if (sawLast) {
            throw corrupt("it has bytes after its last block");
        }
        try {
            readBlock();
        } catch (EOFException e) {
            throw corrupt("it ends within a block");
        }
        return true;
    }

    /** Reads a block header, and leaves its buffer after the magic number. */
    private void readHeader() throws IOException, CorruptSegmentException {
        int headerAt = source.take(Block.HEADER_BYTES);
        System.arraycopy(source.array(), headerAt, headerBytes, 0, Block.HEADER_BYTES);
        header.clear();
        if (header.getInt() != Block.MAGIC) {
            throw corrupt("a block does not begin with the magic number");
        }
        int stored = header.getInt(Block.LENGTH_OFFSET);
        if (stored < 0 || stored > source.remaining()) {
            throw corrupt("a block is longer than the segment");
        }
    }

    private void readBlock() throws IOException, CorruptSegmentException {
        readHeader();
        byte codec = header.get();
        byte flags = header.get();
        header.getShort();
        int stored = header.getInt();
        int raw = header.getInt();
        int records = header.getInt();
        int expected = header.getInt();
        int bodyAt = source.take(stored);
        bytes = source.array();
        crc.reset();
        crc.update(headerBytes, 0, Block.CRC_OFFSET);
        crc.update(bytes, bodyAt, stored);
        if ((int) crc.getValue() != expected) {
            throw corrupt("the checksum of a block is wrong");
        }
        boolean isPacked = codec == Block.CODEC_PREFIX && raw > 0 && raw <= Block.TARGET_BYTES;
        if ((!isPacked && (codec != Block.CODEC_NONE || raw != stored)) || records < 1) {
            throw corrupt("a block has an unknown format (codec " + codec + ")");
        }
        sawLast = (flags & Block.FLAG_LAST) != 0;
        at = isPacked ? decompress(bodyAt, stored, records, raw) : bodyAt;
        end = at + raw;
        recordsLeft = records;
        isFirst = true;
    }

    private int decompress(int bodyAt, int stored, int records, int raw) throws CorruptSegmentException {
        if (decompressed.length < raw) {
            decompressed = new byte[sawLast ? raw : Block.TARGET_BYTES];
        }
        try {
            if (!BlockCompressor.decompress(bytes, bodyAt, stored, records, decompressed, raw)) {
                throw corrupt("a compressed block has the wrong length");
            }
        } catch (IndexOutOfBoundsException e) {
            throw corrupt("a compressed block has malformed records");
        }
        bytes = decompressed;
        return 0;
    }

    private CorruptSegmentException corrupt(String problem) {
        return new CorruptSegmentException(mapIndex, where, problem);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    /** Closes all readers, even if some fail, and throws the last failure. */
    public static void closeAll(List<? extends RecordCursor> readers) throws IOException {
        IOException failure = null;
        for (RecordCursor reader : readers) {
            try {
                reader.close();
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
