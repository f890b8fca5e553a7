package dev.jangada.engine.decode;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/**
 * Unpacks compressed files. All of them may consist of several streams in a row; their checksums are checked, and what follows
 * the last one is an error.
 */
enum Compression {
    GZIP("gzip") {
        @Override
        boolean begins(Magic magic) {
            return magic.startsWith("\u001f\u008b")
                    && (magic.at(2) < 0 || magic.at(2) == '\b')
                    && (magic.at(3) < 0 || (magic.at(3) & 0xe0) == 0);
        }

        @Override
        InputStream unpack(InputStream packed) throws IOException {
            return GzipCompressorInputStream.builder()
                    .setInputStream(packed)
                    .setDecompressConcatenated(true)
                    .get();
        }
    },
    BZIP2("bzip2") {
        @Override
        boolean begins(Magic magic) {
            boolean hasBlock = magic.has(4, "1AY&SY");
            boolean isEmpty = magic.has(4, "\u0017rE8P\u0090");
            return magic.startsWith("BZh") && (hasBlock || isEmpty);
        }

        @Override
        InputStream unpack(InputStream packed) throws IOException {
            return new BZip2CompressorInputStream(packed, true);
        }
    },
    XZ("xz") {
        @Override
        boolean begins(Magic magic) {
            return magic.startsWith("\u00fd7zXZ\0");
        }

        @Override
        InputStream unpack(InputStream packed) throws IOException {
            long most = Runtime.getRuntime().maxMemory() / 4;
            return new XZInputStream(packed, (int) Math.min(Integer.MAX_VALUE, most >> 10));
        }
    },
    ZSTD("zstd") {
        @Override
        boolean begins(Magic magic) {
            boolean isSkippable = (magic.at(0) & 0xf0) == 0x50 && magic.has(1, "*M\u0018"); // as pzstd begins
            return isSkippable || magic.startsWith("(\u00b5/\u00fd");
        }

        @Override
        InputStream unpack(InputStream packed) throws IOException {
            try {
                return new ZstdInputStreamNoFinalizer(packed);
            } catch (LinkageError e) {
                throw StorageException.temporary(
                        "Cannot unpack zstd: its native library does not load (" + e.getMessage()
                                + "); let the worker run code from its directory for temporary files, or use gzip.",
                        e);
            }
        }
    },
    LZ4("lz4") {
        @Override
        boolean begins(Magic magic) {
            return magic.startsWith("\u0004\"M\u0018");
        }

        @Override
        InputStream unpack(InputStream packed) throws IOException {
            return new FramedLZ4CompressorInputStream(packed, true);
        }
    };

    private final String tool;

    Compression(String tool) {
        this.tool = tool;
    }

    /** The compression of a file, or null. */
    static @Nullable Compression of(Magic magic) {
        for (Compression each : values()) {
            if (each.begins(magic)) {
                return each;
            }
        }
        return null;
    }

    /** Whether a file is not damaged, but takes more memory than it may have. */
    static boolean wantsMemory(Exception failure) {
        return failure instanceof MemoryLimitException
                || (failure instanceof ZstdIOException zstd
                        && zstd.getErrorCode() == Zstd.errFrameParameterWindowTooLarge());
    }

    abstract boolean begins(Magic magic);

    abstract InputStream unpack(InputStream packed) throws IOException;

    /** The name by which people know it. */
    String tool() {
        return tool;
    }
}
