package dev.jangada.engine.sink;

import dev.jangada.api.format.Codec;
import dev.jangada.engine.zstd.ZstdLibrary;
import dev.jangada.storage.StorageException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the bytes of one file to the storage, and compresses them if the user has asked for it. The levels are fixed
 * and the headers have no time, so every attempt writes the same bytes. A failure of the storage is remembered, because
 * a format may catch it. Owned by one thread.
 */
final class PartStream extends OutputStream {

    private static final int BUFFER_BYTES = 256 << 10;
    private static final int ZSTD_LEVEL = 3;

    private final Target target;
    private final OutputStream out;
    private @Nullable StorageException failure;
    private boolean isAbandoned;

    /** Appends bytes to a file. */
    interface Target {
        void write(byte[] bytes, int offset, int length) throws StorageException;
    }

    PartStream(Optional<Codec> codec, Target target) throws IOException {
        this.target = target;
        if (codec.isEmpty()) {
            this.out = new Stored();
        } else {
            OutputStream buffered = new BufferedOutputStream(new Stored(), BUFFER_BYTES);
            this.out = codec.get() == Codec.GZIP
                    ? new GZIPOutputStream(buffered, BUFFER_BYTES)
                    : ZstdLibrary.compress(buffered, ZSTD_LEVEL);
        }
    }

    @Override
    public void write(int value) throws IOException {
        out.write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
    }

    /** Ends the compressed stream and passes on the remaining bytes. */
    void finish() throws IOException {
        out.close();
        checkNotFailed();
    }

    /** Throws the first failure of the storage, if there was one. */
    void checkNotFailed() throws StorageException {
        if (failure != null) {
            throw failure;
        }
    }

    /** Releases the native memory of the compressor without writing anything more. */
    @Override
    public void close() throws IOException {
        isAbandoned = true;
        out.close();
    }

    private final class Stored extends OutputStream {

        @Override
        public void write(int value) throws StorageException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws StorageException {
            if (isAbandoned) {
                return;
            }
            checkNotFailed();
            try {
                target.write(bytes, offset, length);
            } catch (StorageException e) {
                failure = e;
                throw e;
            }
        }
    }
}
