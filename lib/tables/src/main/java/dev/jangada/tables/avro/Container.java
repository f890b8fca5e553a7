package dev.jangada.tables.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.OldCalendar;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Reads the header of an Avro file, and the blocks of one range. Every block follows a marker, and belongs to the range
 * in which that marker starts. Owned by one thread.
 */
final class Container {

    static final int MARKER_BYTES = 16;

    private static final int MAX_HEADER_BYTES = 16 << 20;
    private static final int BUFFER_BYTES = 64 << 10;

    private final InputRange range;
    private final Map<String, String> metadata = new HashMap<>();
    private final byte[] marker;
    private final Schema schema;
    private final BlockCodec codec;
    private InputStream in;

    /** The offset of the stream's next byte. Between blocks, it is the end of a marker. */
    private long position;

    private boolean isAtEnd;

    /** A decompressed block and its offset in the file. */
    @SuppressWarnings("ArrayRecordComponent") // Blocks are never compared.
    record Block(long offset, long records, byte[] content) {}

    Container(InputRange range) throws IOException {
        this.range = range;
        this.in = new BufferedInputStream(range.openStream(0), BUFFER_BYTES);
        if (!new String(in.readNBytes(AvroFormat.MAGIC.length()), ISO_8859_1).equals(AvroFormat.MAGIC)) {
            throw new FormatException(
                    "file " + range.fileName() + " does not start like an Avro file: it has another format");
        }
        position = AvroFormat.MAGIC.length();
        for (long count = readLong(); count != 0; count = readLong()) {
            if (count < 0) {
                readLong(); // A negative count is followed by a size.
            }
            for (long i = Math.abs(count); i > 0; i--) {
                metadata.put(readHeaderText(), readHeaderText());
            }
        }
        this.marker = read(MARKER_BYTES);
        this.schema = parseSchema(metadata.getOrDefault("avro.schema", ""));
        this.codec = codec(metadata.getOrDefault("avro.codec", "null"));
    }

    private String readHeaderText() throws IOException {
        long length = readLong();
        if (length < 0 || length > MAX_HEADER_BYTES - position) {
            throw corrupt("its header is too long");
        }
        return new String(read((int) length), UTF_8);
    }

    private Schema parseSchema(String json) throws FormatException {
        Schema parsed;
        try {
            parsed = new Schema.Parser(NameValidator.NO_VALIDATION)
                    .setValidateDefaults(false)
                    .parse(json);
        } catch (RuntimeException | StackOverflowError e) {
            throw corrupt("its schema cannot be read (" + PrintableText.ofLine(String.valueOf(e.getMessage())) + ")");
        }
        if (parsed.getType() != Schema.Type.RECORD) {
            throw new FormatException("file " + range.fileName() + " holds values of the Avro type "
                    + parsed.getType().getName() + ", and only records are supported");
        }
        return parsed;
    }

    private BlockCodec codec(String name) throws FormatException {
        return switch (name) {
            case "null" -> BlockCodec.NONE;
            case "deflate" -> BlockCodec.DEFLATE;
            case "snappy" -> BlockCodec.SNAPPY;
            case "zstandard" -> BlockCodec.ZSTD;
            case "bzip2" -> BlockCodec.BZIP2;
            case "xz" -> BlockCodec.XZ;
            default ->
                throw new FormatException(
                        "file " + range.fileName() + " is compressed with " + PrintableText.quoted(name)
                                + ", which is not supported: write it with snappy, deflate or zstandard");
        };
    }

    Schema schema() {
        return schema;
    }

    OldCalendar calendar() {
        return new OldCalendar(metadata);
    }

    long position() {
        return position;
    }

    /** Moves past the first marker that starts in the range. */
    void seekRange() throws IOException {
        if (range.start() <= position - MARKER_BYTES) {
            return;
        }
        position = Math.max(position, range.start());
        in = new BufferedInputStream(range.openStream(position), BUFFER_BYTES);
        long wantedHigh = ByteBuffer.wrap(marker).getLong(0);
        long wantedLow = ByteBuffer.wrap(marker).getLong(Long.BYTES);
        long high = 0;
        long low = 0;
        for (long seen = 0; !isAtEnd && (seen < MARKER_BYTES || high != wantedHigh || low != wantedLow); seen++) {
            int next = in.read();
            high = high << Byte.SIZE | low >>> (Long.SIZE - Byte.SIZE);
            low = low << Byte.SIZE | next;
            isAtEnd = next < 0 || ++position - MARKER_BYTES >= range.end();
        }
    }

    /** Returns the next block of the range, or null if there is none. */
    @Nullable
    Block next() throws IOException {
        in.mark(1);
        isAtEnd = isAtEnd || position - MARKER_BYTES >= range.end() || in.read() < 0;
        if (isAtEnd) {
            return null;
        }
        in.reset();
        long offset = position;
        long records = readLong();
        long size = readLong();
        if (records < 0 || size < 0 || size > BlockCodec.MAX_BYTES) {
            throw corrupt("the block at byte offset " + offset + " has an invalid size, or is larger than the limit of "
                    + (BlockCodec.MAX_BYTES >> 20) + " MiB");
        }
        byte[] stored = read((int) size);
        if (position > range.end() && new String(stored, ISO_8859_1).contains(new String(marker, ISO_8859_1))) {
            // The next task may have taken these bytes for the start of a block.
            throw corrupt("the block at byte offset " + offset + " contains the file's own block marker");
        }
        if (!Arrays.equals(read(MARKER_BYTES), marker)) {
            throw corrupt("the block at byte offset " + offset + " does not end with the block marker");
        }
        try {
            return new Block(offset, records, decompress(stored));
        } catch (IOException | RuntimeException e) {
            throw corrupt("the block at byte offset " + offset + " cannot be decompressed (" + e.getMessage() + ")");
        }
    }

    private byte[] decompress(byte[] stored) throws IOException {
        if (codec != BlockCodec.SNAPPY) {
            return codec.decompress(stored, 0, stored.length, -1);
        }
        int checksum = ByteBuffer.wrap(stored).getInt(stored.length - Integer.BYTES);
        byte[] content = codec.decompress(stored, 0, stored.length - Integer.BYTES, -1);
        if (checksum(content) != checksum) {
            throw new IOException("wrong checksum");
        }
        return content;
    }

    /** Returns the checksum that follows a Snappy block. */
    static int checksum(byte[] content) {
        CRC32 crc = new CRC32();
        crc.update(content);
        return (int) crc.getValue();
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = BlockCodec.read(in, length);
        position += bytes.length;
        if (bytes.length < length) {
            throw corrupt("it is truncated at byte offset " + position);
        }
        return bytes;
    }

    private long readLong() throws IOException {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = read(1)[0];
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw corrupt("it has an invalid number at byte offset " + position);
    }

    FormatException corrupt(String problem) {
        return new FormatException("file " + range.fileName() + " is not valid Avro: " + problem
                + "; restore the file, or write it again");
    }
}
