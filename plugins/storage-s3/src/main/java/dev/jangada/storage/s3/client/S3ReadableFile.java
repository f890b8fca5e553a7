package dev.jangada.storage.s3.client;

import dev.jangada.common.DaemonThreads;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * An S3 object that is open for reading. A range announced by {@link #expect} is fetched with one request. If the
 * connection breaks, the read resumes on a new one. All requests are conditional on the ETag of the first response.
 * Thread-safe.
 */
public final class S3ReadableFile implements ReadableFile {

    /** The bytes requested beyond an announced range, because the last record may extend past it. */
    private static final int BEHIND = 64 << 10;
    /** The largest gap that is read and discarded instead of starting a new request. */
    private static final int MAX_SKIPPED = 256 << 10;
    /** The limit on consecutive broken connections that deliver no data. */
    private static final int MAX_BROKEN = 5;

    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d+)-(\\d+)/(\\d+)");

    /** Runs prefetch requests. Each task prefetches only a few files, which bounds the number of threads. */
    private static final ExecutorService AHEAD =
            Executors.newCachedThreadPool(DaemonThreads.shared("s3-open-ahead", S3ReadableFile.class.getClassLoader()));

    private final S3Objects objects;
    private final S3Client client;
    private final S3Location location;

    private long expectedFrom;
    private long expectedTo;
    /** The ETag of the first response. All later responses must match it. */
    private @Nullable String etag;

    private long length;
    private @Nullable ResponseInputStream<GetObjectResponse> body;
    /** The object offset of the response body's next byte. {@code bodyEnd} is the offset of its end. */
    private long position;

    private long bodyEnd;
    private boolean isClosed;
    private volatile @Nullable Future<?> ahead;

    public S3ReadableFile(S3Objects objects, S3Location location) {
        this.objects = objects;
        this.client = objects.client();
        this.location = location;
    }

    /** Makes the first request in the background. If it fails, the reader repeats it. */
    public void fetchAhead(long bytes) {
        expect(0, bytes);
        ahead = AHEAD.submit(StorageRetries.onBehalf(this::fetchMetadataUnlessClosed));
    }

    private synchronized String fetchMetadataUnlessClosed() throws StorageException {
        return isClosed ? "" : fetchMetadata();
    }

    @Override
    public synchronized void expect(long from, long to) {
        expectedFrom = from;
        expectedTo = to;
    }

    @Override
    public synchronized long length() throws StorageException {
        fetchMetadata();
        return length;
    }

    @Override
    public synchronized boolean isVersion(long version) throws StorageException {
        return S3Version.of(fetchMetadata()) == version;
    }

    /** Fetches the ETag and length. If a range was announced, the first GET provides them and saves a HEAD request. */
    private String fetchMetadata() throws StorageException {
        if (etag == null && expectedTo > expectedFrom) {
            ask(expectedFrom, expectedTo + BEHIND);
        }
        if (etag == null) {
            HeadObjectResponse head = objects.head(location).orElseThrow(this::gone);
            length = head.contentLength();
            etag = head.eTag();
        }
        return etag;
    }

    @Override
    public synchronized int read(long from, byte[] buffer, int offset, int count) throws StorageException {
        if (count == 0) {
            return 0;
        }
        for (int broken = 0; ; broken++) {
            if (etag != null && from >= length) {
                return -1;
            }
            try {
                if (body == null || from < position || from >= Math.min(bodyEnd, position + MAX_SKIPPED)) {
                    ask(from, from < expectedTo ? expectedTo + BEHIND : from + count);
                }
                if (body != null) {
                    return readBody(body, from, buffer, offset, count);
                }
                if (from < length) {
                    throw new EOFException("the store says that it ends before byte " + from);
                }
            } catch (IOException | SdkException e) {
                if (e instanceof StorageException failure) {
                    throw failure;
                }
                end();
                if (broken == MAX_BROKEN) {
                    throw StorageException.temporary(
                            "Cannot read " + location + ": the connection keeps breaking (" + e.getMessage()
                                    + "); check the network.",
                            e);
                }
                Duration pause = Duration.ofMillis(FIRST_PAUSE_MILLIS << broken);
                StorageRetries.report(StorageRetries.Cause.FAILED, pause);
                LockSupport.parkNanos(pause.toNanos());
            }
        }
    }

    /** Fills the buffer, or reads to the end of the response body. */
    private int readBody(ResponseInputStream<?> in, long from, byte[] buffer, int offset, int count)
            throws IOException {
        in.skipNBytes(from - position);
        int read = (int) Math.min(count, bodyEnd - from);
        if (in.readNBytes(buffer, offset, read) < read) {
            throw new EOFException("the response was truncated");
        }
        position = from + read;
        return read;
    }

    /**
     * Requests a range, which may extend past the end of the object. There is no body if the whole range is past the
     * end.
     */
    private void ask(long from, long to) throws StorageException {
        end();
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(location.bucket())
                .key(location.key())
                .ifMatch(etag)
                .range("bytes=" + from + "-" + (to - 1))
                .build();
        try {
            ResponseInputStream<GetObjectResponse> answer = client.getObject(request);
            body = answer;
            Matcher range = RANGE.matcher(String.valueOf(answer.response().contentRange()));
            if (!range.matches() || Long.parseLong(range.group(1)) != from) {
                end();
                throw StorageException.permanent("Cannot read " + location
                        + ": this store does not support range requests (it ignores Range); copy the"
                        + " object elsewhere.");
            }
            position = from;
            bodyEnd = Long.parseLong(range.group(2)) + 1;
            length = Long.parseLong(range.group(3));
            etag = answer.response().eTag();
        } catch (SdkException e) {
            if (S3Errors.isConditionFailed(e)) {
                throw StorageException.permanent(
                        location
                                + " changed while the job was reading it: run the job again when no other program"
                                + " is writing there.",
                        e);
            }
            if (S3Errors.isAbsent(e)) {
                throw gone();
            }
            if (!S3Errors.isBeyondEnd(e)) {
                // A store forbids a missing key to credentials that may not list it.
                String doubt = S3Errors.isForbidden(e) ? ", if it still exists" : "";
                throw S3Errors.failure("Cannot read " + location + doubt, location, e);
            }
            if (etag == null) {
                HeadObjectResponse head = objects.head(location).orElseThrow(this::gone);
                length = head.contentLength();
                etag = head.eTag();
            }
        }
    }

    private StorageException gone() {
        return StorageException.permanent(location
                + " no longer exists: it was removed after the job was planned; restore it, and run the job again.");
    }

    /**
     * Ends the current response. Drains a short remainder so that the connection can be reused, and otherwise aborts
     * it.
     */
    private void end() {
        ResponseInputStream<GetObjectResponse> old = body;
        body = null;
        if (old == null) {
            return;
        }
        try {
            if (bodyEnd - position <= BEHIND) {
                old.skipNBytes(bodyEnd - position);
                old.close();
                return;
            }
        } catch (IOException | SdkException broken) {
            // The connection is unusable, so abort it.
        }
        old.abort();
    }

    @Override
    public void close() {
        Future<?> request = ahead;
        if (request != null) {
            request.cancel(true);
        }
        synchronized (this) {
            isClosed = true;
            end();
        }
    }
}
