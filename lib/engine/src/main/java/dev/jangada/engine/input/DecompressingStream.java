package dev.jangada.engine.input;

import dev.jangada.api.format.FormatException;
import dev.jangada.engine.zstd.ZstdLibrary;
import dev.jangada.formats.BulkInputStream;
import dev.jangada.formats.Compression;
import dev.jangada.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;
import java.util.zip.DataFormatException;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/**
 * Decompresses a file, and reports corrupt data with a {@link FormatException} that names the file. The file may
 * consist of several compressed streams. Checksums are verified, and data after the last stream is an error. Not
 * thread-safe.
 */
final class DecompressingStream extends BulkInputStream {

    private static final int BUFFER_BYTES = 64 << 10;

    private final String fileName;
    private final Compression compression;
    private final InputStream compressed;
    private final UnaryOperator<IOException> onFailure;

    /** Opened by the first read, because the decompressors read a header in their constructors. */
    private @Nullable InputStream content;

    private long position;

    /** The function {@code onFailure} receives each failure and returns the exception to throw. */
    DecompressingStream(
            String fileName, Compression compression, InputStream compressed, UnaryOperator<IOException> onFailure) {
        this.onFailure = onFailure;
        this.fileName = fileName;
        this.compression = compression;
        this.compressed = compressed;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            if (content == null) {
                content = open(new BufferedInputStream(compressed, BUFFER_BYTES));
            }
            int count = 0;
            while (count == 0 && length > 0) {
                count = content.read(buffer, offset, length);
                if (count < 0) {
                    // If the file ends after the header of a block, the LZ4 decoder returns -1 once before it fails.
                    count = content.read(buffer, offset, length);
                }
            }
            position += Math.max(0, count);
            return count;
        } catch (StorageException e) {
            throw onFailure.apply(e);
        } catch (IOException | RuntimeException e) {
            throw onFailure.apply(describe(e));
        }
    }

    private InputStream open(InputStream in) throws IOException {
        return switch (compression) {
            case GZIP ->
                GzipCompressorInputStream.builder()
                        .setInputStream(in)
                        .setDecompressConcatenated(true)
                        .get();
            case BZIP2 -> new BZip2CompressorInputStream(in, true);
            case XZ -> {
                long limitKibibytes = (Runtime.getRuntime().maxMemory() / 4) >> 10;
                yield new XZInputStream(in, (int) Math.min(Integer.MAX_VALUE, limitKibibytes));
            }
            case ZSTD -> openZstd(in);
            case LZ4 -> new FramedLZ4CompressorInputStream(in, true);
        };
    }

    private static InputStream openZstd(InputStream in) throws IOException {
        try {
            return ZstdLibrary.decompress(in);
        } catch (LinkageError e) {
            throw StorageException.temporary(
                    "Cannot decompress zstd: its native library does not load (" + e.getMessage()
                            + "); allow the worker to execute files in its temporary directory, or use gzip.",
                    e);
        }
    }

    private FormatException describe(Exception failure) {
        if (needsMoreMemory(failure)) {
            return new FormatException(
                    "file " + fileName + " is compressed with " + compression.label()
                            + " and a window that is too large for the available memory (" + failure.getMessage()
                            + "): compress it again with a lower level and without --long, or give the worker"
                            + " more memory",
                    failure);
        }
        String reason = failure instanceof EOFException ? "unexpected end of file" : failure.getMessage();
        FormatException corrupt = corrupt(
                fileName, compression, "decompression failed after " + position + " bytes with '" + reason + "'");
        corrupt.addSuppressed(failure);
        return corrupt;
    }

    static FormatException corrupt(String fileName, Compression compression, String evidence) {
        return new FormatException(
                "file " + fileName + " starts like " + compression.label()
                        + ", but is corrupt, truncated or followed by other data: " + evidence
                        + "; replace the file, or give the job the original files if it is a concatenation",
                new DataFormatException(evidence));
    }

    /** Returns whether an exception comes from {@link #corrupt}, or is caused by one that does. */
    static boolean isDamage(Throwable thrown) {
        return thrown instanceof DataFormatException || (thrown.getCause() != null && isDamage(thrown.getCause()));
    }

    private static boolean needsMoreMemory(Exception failure) {
        return failure instanceof MemoryLimitException || ZstdLibrary.isWindowTooLarge(failure);
    }

    @Override
    public void close() throws IOException {
        if (content != null) {
            content.close();
        }
    }
}
