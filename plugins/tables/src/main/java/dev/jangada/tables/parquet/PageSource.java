package dev.jangada.tables.parquet;

import dev.jangada.tables.model.BlockCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Util;

/** Reads, verifies and decompresses the pages of one column chunk. Owned by one thread. */
final class PageSource {

    private final ChunkStream in;
    private final CompressionCodec codec;

    /** A page with its stored bytes. */
    @SuppressWarnings("ArrayRecordComponent") // Pages are never compared.
    record Page(PageHeader header, byte[] stored) {}

    PageSource(ChunkStream in, CompressionCodec codec) {
        this.in = in;
        this.codec = codec;
    }

    static boolean supports(CompressionCodec codec) {
        return codec != CompressionCodec.BROTLI && codec != CompressionCodec.LZO;
    }

    Page next() throws IOException {
        EncodingChecks.require(in.remaining() > 0, "a column has fewer values than its metadata says");
        PageHeader header = Util.readPageHeader(in);
        EncodingChecks.require(
                header.isSetData_page_header() == (header.getType() == PageType.DATA_PAGE)
                        && header.isSetData_page_header_v2() == (header.getType() == PageType.DATA_PAGE_V2)
                        && header.isSetDictionary_page_header() == (header.getType() == PageType.DICTIONARY_PAGE),
                "the header of a page does not match its type");
        int size = header.getCompressed_page_size();
        EncodingChecks.require(size >= 0 && size <= in.remaining(), "a page extends beyond its column");
        EncodingChecks.require(
                header.getUncompressed_page_size() >= 0
                        && Math.max(size, header.getUncompressed_page_size()) <= BlockCodec.MAX_BYTES,
                "a page is larger than the limit of " + (BlockCodec.MAX_BYTES >> 20) + " MiB");
        // The file really has this many bytes, so the page is allocated at once instead of being copied as it grows.
        byte[] stored = new byte[size];
        EncodingChecks.require(in.readNBytes(stored, 0, size) == size, "a page extends beyond the file");
        if (header.isSetCrc()) {
            CRC32 crc = new CRC32();
            crc.update(stored);
            EncodingChecks.require((int) crc.getValue() == header.getCrc(), "a page has a wrong checksum");
        }
        return new Page(header, stored);
    }

    /** Decompresses a page after its first {@code skipped} bytes, which are never compressed. */
    byte[] content(Page page, int skipped, boolean isCompressed) throws IOException {
        byte[] stored = page.stored();
        int expected = page.header().getUncompressed_page_size() - skipped;
        EncodingChecks.require(expected >= 0, "a page is shorter than its levels");
        if (isCompressed && codec == CompressionCodec.LZ4) {
            Optional<byte[]> framed = hadoopLz4(stored, skipped, expected);
            if (framed.isPresent()) {
                return framed.get();
            }
        }
        BlockCodec method = switch (isCompressed && stored.length > skipped ? codec : CompressionCodec.UNCOMPRESSED) {
            case UNCOMPRESSED -> BlockCodec.NONE;
            case SNAPPY -> BlockCodec.SNAPPY;
            case GZIP -> BlockCodec.GZIP;
            case ZSTD -> BlockCodec.ZSTD;
            case LZ4, LZ4_RAW -> BlockCodec.LZ4;
            case BROTLI, LZO -> throw new IllegalStateException("unsupported codec " + codec);
        };
        return method.decompress(stored, skipped, stored.length - skipped, expected);
    }

    /** Decodes Hadoop's frames, each with two lengths before a block. Returns empty for writers that leave them out. */
    private static Optional<byte[]> hadoopLz4(byte[] stored, int from, int expected) throws IOException {
        ByteBuffer frames = ByteBuffer.wrap(stored).position(from);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        while (frames.remaining() >= 2 * Integer.BYTES) {
            int size = frames.getInt();
            int length = frames.getInt();
            if (size < 0 || size > expected - content.size() || length < 0 || length > frames.remaining()) {
                return Optional.empty();
            }
            content.writeBytes(BlockCodec.LZ4.decompress(stored, frames.position(), length, size));
            frames.position(frames.position() + length);
        }
        return content.size() == expected ? Optional.of(content.toByteArray()) : Optional.empty();
    }
}
