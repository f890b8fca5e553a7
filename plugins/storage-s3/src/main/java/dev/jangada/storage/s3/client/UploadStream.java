package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Streams bytes into a multipart upload, and leaves the upload open. Owned by one thread. */
public final class UploadStream {

    private static final int FIRST_BUFFER = 64 << 10;

    private final S3Uploads uploads;
    private final S3Location location;
    private final String mark;
    private final ChunkSizes chunks;
    private final CRC32C crc = new CRC32C();
    private final List<String> etags = new ArrayList<>();
    private @Nullable OpenUpload upload;
    private byte[] buffer;
    private int buffered;
    private long bytes;

    /** Starts a stream of unknown length. */
    public UploadStream(S3Uploads uploads, S3Location location, String mark) {
        this(uploads, location, mark, uploads.chunksOfStream());
    }

    /** Starts a stream that will have the given length. */
    public static UploadStream ofFile(S3Uploads uploads, S3Location location, String mark, long bytes) {
        return new UploadStream(uploads, location, mark, ChunkSizes.ofFile(bytes));
    }

    UploadStream(S3Uploads uploads, S3Location location, String mark, ChunkSizes chunks) {
        this.chunks = chunks;
        this.buffer = new byte[Math.min(FIRST_BUFFER, chunks.firstBytes())];
        this.uploads = uploads;
        this.location = location;
        this.mark = mark;
    }

    public void write(byte[] source, int offset, int length) throws StorageException {
        crc.update(source, offset, length);
        bytes += length;
        for (int done = 0; done < length; ) {
            int partBytes = chunks.bytes(etags.size());
            if (buffered >= partBytes) {
                checkRoom(bytes - length + done);
                send();
            } else if (buffered == buffer.length) {
                buffer = Arrays.copyOf(buffer, Math.min(partBytes, 2 * buffer.length));
            }
            int count = Math.min(length - done, buffer.length - buffered);
            System.arraycopy(source, offset + done, buffer, buffered, count);
            buffered += count;
            done += count;
        }
    }

    /** Checks that another chunk may follow the one in the buffer. */
    private void checkRoom(long written) throws StorageException {
        if (etags.size() + 1 == ChunkSizes.MAX_CHUNKS) {
            throw StorageException.permanent("Cannot write " + location + ": it is larger than " + (written >> 30)
                    + " GiB, the limit of one file in this store; spread the data over more tasks.");
        }
    }

    private OpenUpload send() throws StorageException {
        OpenUpload open = upload;
        if (open == null) {
            open = uploads.begin(location, mark);
            upload = open;
        }
        etags.add(uploads.send(open, etags.size() + 1, buffer, buffered));
        buffered = 0;
        return open;
    }

    /** Uploads the buffered bytes. An empty stream uploads one empty chunk. */
    public OpenUpload finish(long records) throws StorageException {
        OpenUpload open = upload;
        if (buffered > 0 || open == null) {
            open = send();
        }
        return new OpenUpload(location, open.id(), etags, new OpenUpload.Content(records, bytes, (int) crc.getValue()));
    }

    /** Returns the whole content if it is so short that no upload has begun. */
    public Optional<byte[]> unsent() {
        return upload == null ? Optional.of(Arrays.copyOf(buffer, buffered)) : Optional.empty();
    }

    /** Aborts the upload so that it never becomes an object. */
    public void abort() throws StorageException {
        if (upload != null) {
            uploads.abort(upload);
        }
    }
}
