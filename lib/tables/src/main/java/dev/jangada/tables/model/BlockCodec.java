package dev.jangada.tables.model;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;
import org.tukaani.xz.XZInputStream;
import org.xerial.snappy.Snappy;

/**
 * The compression methods of Parquet pages and Avro blocks. No claimed size is allocated before it has been checked.
 */
public enum BlockCodec {
    NONE,
    SNAPPY,
    GZIP,
    /** Deflate without a header. */
    DEFLATE,
    ZSTD,
    /** The LZ4 block format. */
    LZ4,
    BZIP2,
    XZ;

    /** The limit on one page or block. Writers use about 1 MiB, unless a single value is larger. */
    public static final int MAX_BYTES = 256 << 20;

    /** Sizes up to this are allocated at once. A larger buffer grows only as the data really arrives. */
    public static final int TRUSTED_BYTES = 8 << 20;

    private static final int ZSTD_LEVEL = 3; // DuckDB and Spark use it too. Level 1 makes text up to 15% larger.

    /**
     * Decompresses a block.
     *
     * @param expected the size that the file states, or -1 if it states none
     * @throws IOException if the block is corrupt, has another size, or is larger than {@link #MAX_BYTES}
     */
    public byte[] decompress(byte[] bytes, int offset, int length, int expected) throws IOException {
        byte[] content;
        if (this == SNAPPY) {
            content = unsnappy(bytes, offset, length);
        } else if (this == NONE) {
            content = length == bytes.length ? bytes : Arrays.copyOfRange(bytes, offset, offset + length);
        } else {
            content = decompressUpTo(bytes, offset, length, expected < 0 ? MAX_BYTES : Math.min(expected, MAX_BYTES));
        }
        if (expected >= 0 && content.length != expected) {
            throw new IOException("a block has " + content.length + " bytes instead of " + expected);
        }
        return content;
    }

    /** Decompresses a block whose content has at most {@code limit} bytes. Snappy is not supported. */
    public byte[] decompressUpTo(byte[] bytes, int offset, int length, int limit) throws IOException {
        try (InputStream in = open(new ByteArrayInputStream(bytes, offset, length))) {
            byte[] content = read(in, limit);
            if (in.read() >= 0) {
                throw new IOException("a block is larger than it says, or than " + (MAX_BYTES >> 20) + " MiB");
            }
            return content;
        }
    }

    /** Reads up to {@code length} bytes. A false length does not cause a large allocation. */
    public static byte[] read(InputStream in, int length) throws IOException {
        if (length > TRUSTED_BYTES) {
            return in.readNBytes(length);
        }
        byte[] bytes = new byte[length];
        int count = in.readNBytes(bytes, 0, length);
        return count == length ? bytes : Arrays.copyOf(bytes, count);
    }

    private static byte[] unsnappy(byte[] bytes, int offset, int length) throws IOException {
        int size = Snappy.uncompressedLength(bytes, offset, length);
        if (size < 0
                || size > MAX_BYTES
                || (size > TRUSTED_BYTES && !Snappy.isValidCompressedBuffer(bytes, offset, length))) {
            throw new IOException("a Snappy block has an invalid length");
        }
        byte[] content = new byte[size];
        Snappy.uncompress(bytes, offset, length, content, 0);
        return content;
    }

    private InputStream open(InputStream in) throws IOException {
        return switch (this) {
            case GZIP -> new GZIPInputStream(in, 1 << 16);
            case DEFLATE ->
                new InflaterInputStream(in, new Inflater(true), 1 << 14) {
                    @Override
                    public void close() {
                        inf.end();
                    }
                };
            case ZSTD -> new ZstdInputStreamNoFinalizer(in, RecyclingBufferPool.INSTANCE);
            case LZ4 -> new BlockLZ4CompressorInputStream(in);
            case BZIP2 -> new BZip2CompressorInputStream(in);
            case XZ -> new XZInputStream(in, MAX_BYTES >> 10);
            case NONE, SNAPPY -> throw new IllegalStateException(this + " is not a stream");
        };
    }

    /** Compresses a block with a fixed level. */
    public byte[] compress(byte[] bytes) throws IOException {
        if (this == SNAPPY) {
            return Snappy.compress(bytes);
        } else if (this == ZSTD) {
            try (ZstdCompressCtx context = new ZstdCompressCtx()) {
                return context.setLevel(ZSTD_LEVEL).setChecksum(true).compress(bytes);
            }
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try (OutputStream out = switch (this) {
            case GZIP -> new GZIPOutputStream(compressed);
            case DEFLATE -> new DeflaterOutputStream(compressed, deflater);
            default -> throw new IllegalStateException("no writer uses " + this);
        }) {
            out.write(bytes);
        } finally {
            deflater.end();
        }
        return compressed.toByteArray();
    }
}
