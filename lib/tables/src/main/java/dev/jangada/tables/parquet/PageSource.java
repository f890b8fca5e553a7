package dev.jangada.tables.parquet;

import static dev.jangada.tables.parquet.EncodingChecks.require;

import com.github.luben.zstd.Zstd;
import dev.jangada.api.format.InputRange;
import dev.jangada.tables.model.BlockCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Util;
import org.xerial.snappy.Snappy;

/**
 * Reads, verifies and decompresses the pages of one column. It reuses its two arrays, so the bytes of a page are valid
 * only until the next one is read. It is a stream for the decoder of the headers. Owned by one thread.
 */
final class PageSource extends InputStream {

    /** Each array has this many bytes after its content, so that a decoder can always read a whole word. */
    static final int PADDING = Long.BYTES;

    private final InputRange file;
    private CompressionCodec codec = CompressionCodec.UNCOMPRESSED;

    /** The unread bytes that have been fetched. {@link #position} is the offset in the file after them. */
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    private byte[] decompressed = {};
    private int fetchBytes;
    private long position;
    private long end;

    /** A page with its stored bytes. */
    record Page(PageHeader header, ByteBuffer stored) {}

    PageSource(InputRange file) {
        this.file = file;
    }

    static boolean supports(CompressionCodec codec) {
        return codec != CompressionCodec.BROTLI && codec != CompressionCodec.LZO;
    }

    /** Starts to read a chunk. It fetches {@code bufferBytes} at a time, unless a page is larger. */
    void start(ColumnMetaData chunk, int bufferBytes) throws IOException {
        codec = chunk.getCodec();
        position = Footer.start(chunk);
        end = position + chunk.getTotal_compressed_size();
        fetchBytes = bufferBytes;
        buffer.limit(0);
        fetch(1);
    }

    /** Returns whether the buffer has a number of unread bytes, after reading from the file if that is necessary. */
    private boolean fetch(int count) throws IOException {
        int kept = buffer.remaining();
        if (kept < count && position < end) {
            int size = (int) Math.min(Math.max(count, fetchBytes), kept + end - position);
            byte[] bytes = reserve(buffer.array(), size);
            buffer.get(bytes, 0, kept);
            int fetched = file.read(position, bytes, kept, size - kept);
            position += fetched;
            buffer = ByteBuffer.wrap(bytes, 0, kept + fetched);
        }
        return buffer.remaining() >= count;
    }

    /** The pages and the chunks of a column have similar sizes, so a little spare room makes a new array rare. */
    private static byte[] reserve(byte[] array, int size) {
        return array.length >= size + PADDING ? array : new byte[size + size / 16 + PADDING];
    }

    @Override
    public int read() throws IOException {
        return fetch(1) ? buffer.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = fetch(1) ? Math.min(length, buffer.remaining()) : 0;
        buffer.get(bytes, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    Page next() throws IOException {
        require(fetch(1), "a column has fewer values than its metadata says");
        PageHeader header = Util.readPageHeader(this);
        require(
                header.isSetData_page_header() == (header.getType() == PageType.DATA_PAGE)
                        && header.isSetData_page_header_v2() == (header.getType() == PageType.DATA_PAGE_V2)
                        && header.isSetDictionary_page_header() == (header.getType() == PageType.DICTIONARY_PAGE),
                "the header of a page does not match its type");
        int size = header.getCompressed_page_size();
        require(size >= 0 && size <= end - position + buffer.remaining(), "a page extends beyond its column");
        require(
                header.getUncompressed_page_size() >= 0
                        && Math.max(size, header.getUncompressed_page_size()) <= BlockCodec.MAX_BYTES,
                "a page is larger than the limit of " + (BlockCodec.MAX_BYTES >> 20) + " MiB");
        require(fetch(size), "a page extends beyond the file");
        ByteBuffer stored = take(buffer, size);
        if (header.isSetCrc()) {
            CRC32 crc = new CRC32();
            crc.update(stored.duplicate());
            require((int) crc.getValue() == header.getCrc(), "a page has a wrong checksum");
        }
        return new Page(header, stored);
    }

    /** Returns a view of the next bytes of a buffer, and moves past them. */
    static ByteBuffer take(ByteBuffer in, int length) {
        require(length >= 0 && length <= in.remaining(), "a page is shorter than its levels");
        in.position(in.position() + length);
        return in.slice(in.position() - length, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Decompresses the unread bytes of a page. The bytes before them are never compressed. */
    ByteBuffer content(Page page, boolean isCompressed) throws IOException {
        ByteBuffer stored = page.stored();
        byte[] bytes = stored.array();
        int from = stored.arrayOffset() + stored.position();
        int length = stored.remaining();
        int expected = page.header().getUncompressed_page_size() - stored.position();
        require(expected >= 0, "a page is shorter than its levels");
        BlockCodec method = switch (isCompressed && length > 0 ? codec : CompressionCodec.UNCOMPRESSED) {
            case UNCOMPRESSED -> BlockCodec.NONE;
            case SNAPPY -> BlockCodec.SNAPPY;
            case GZIP -> BlockCodec.GZIP;
            case ZSTD -> BlockCodec.ZSTD;
            case LZ4, LZ4_RAW -> BlockCodec.LZ4;
            case BROTLI, LZO -> throw new IllegalStateException("unsupported codec " + codec);
        };
        boolean isTrusted = expected <= Math.max(BlockCodec.TRUSTED_BYTES, decompressed.length);
        if (method == BlockCodec.NONE && length == expected) {
            return take(stored, length);
        } else if (isTrusted && method == BlockCodec.ZSTD) {
            decompressed = reserve(decompressed, expected);
            long size = Zstd.decompressByteArray(decompressed, 0, expected, bytes, from, length);
            require(size == expected, "a page is smaller than it says");
        } else if (isTrusted
                && method == BlockCodec.SNAPPY
                && Snappy.uncompressedLength(bytes, from, length) == expected) {
            decompressed = reserve(decompressed, expected);
            Snappy.uncompress(bytes, from, length, decompressed, 0);
        } else {
            Optional<byte[]> framed = method == BlockCodec.LZ4 && codec == CompressionCodec.LZ4
                    ? hadoopLz4(ByteBuffer.wrap(bytes, from, length), expected)
                    : Optional.empty();
            byte[] content = framed.isPresent() ? framed.get() : method.decompress(bytes, from, length, expected);
            decompressed = Arrays.copyOf(content, expected + PADDING);
        }
        return take(ByteBuffer.wrap(decompressed), expected);
    }

    /**
     * Decodes the frames of Hadoop's {@code BlockCompressorStream}. Each has the length of its content, and then blocks
     * with their lengths until that is reached. Returns empty for writers that leave the frames out.
     */
    private static Optional<byte[]> hadoopLz4(ByteBuffer frames, int expected) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        while (frames.remaining() >= Integer.BYTES) {
            int missing = frames.getInt();
            if (missing < 0 || missing > expected - content.size()) {
                return Optional.empty();
            }
            while (missing > 0) {
                int length = frames.remaining() < Integer.BYTES ? 0 : frames.getInt();
                if (length <= 0 || length > frames.remaining()) {
                    return Optional.empty();
                }
                byte[] block = BlockCodec.LZ4.decompressUpTo(
                        frames.array(), frames.arrayOffset() + frames.position(), length, missing);
                content.writeBytes(block);
                missing -= block.length;
                frames.position(frames.position() + length);
            }
        }
        return content.size() == expected ? Optional.of(content.toByteArray()) : Optional.empty();
    }
}
