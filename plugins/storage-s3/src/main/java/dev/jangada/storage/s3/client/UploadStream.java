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

    /**
     * The initial chunk size. An upload has at most 10,000 chunks, so the size doubles periodically, for about 500 GB
     * in total.
     */
    private static final int SMALLEST_PART = 8 << 20;

    private static final int PARTS_OF_A_SIZE = 2_000;
    private static final int FIRST_BUFFER = 64 << 10;

    private final S3Uploads uploads;
    private final S3Location location;
    private final String mark;
    private final CRC32C crc = new CRC32C();
    private final List<String> etags = new ArrayList<>();
    private @Nullable OpenUpload upload;
    private byte[] buffer = new byte[FIRST_BUFFER];
    private int buffered;
    private long bytes;

    public UploadStream(S3Uploads uploads, S3Location location, String mark) {
        this.uploads = uploads;
        this.location = location;
        this.mark = mark;
    }

    public void write(byte[] source, int offset, int length) throws StorageException {
        crc.update(source, offset, length);
        bytes += length;
        for (int done = 0; done < length; ) {
            int partBytes = SMALLEST_PART << (etags.size() / PARTS_OF_A_SIZE);
            if (buffered >= partBytes) {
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
