package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.pagination.sync.SdkIterable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.StringUtils;

/** Reads, lists, writes and deletes whole objects. Thread-safe. */
public final class S3Objects {

    /** The metadata key of the <em>mark</em>, which names the job and attempt that wrote an object. */
    static final String MARK = "jangada";

    private final S3Client client;

    public S3Objects(S3Client client) {
        this.client = client;
    }

    public S3Client client() {
        return client;
    }

    /** Lists the objects with a key prefix, in the byte order of their keys. Pages are fetched during iteration. */
    public SdkIterable<S3Object> list(S3Location location, String prefix) {
        return contents(pages(location, request -> request.prefix(prefix)));
    }

    private static SdkIterable<S3Object> contents(SdkIterable<ListObjectsV2Response> pages) {
        return () -> pages.stream().flatMap(page -> page.contents().stream()).iterator();
    }

    /**
     * Returns all pages of a listing in a location's bucket, which are fetched during iteration. Any page may be empty.
     * The keys travel percent-encoded, because XML cannot hold most control characters.
     */
    public SdkIterable<ListObjectsV2Response> pages(
            S3Location location, Consumer<ListObjectsV2Request.Builder> settings) {
        return () -> client
                .listObjectsV2Paginator(request ->
                        settings.accept(request.bucket(location.bucket()).encodingType(EncodingType.URL)))
                .stream()
                .map(S3Objects::continuable)
                .iterator();
    }

    /** The SDK takes a page without a token for the last one, even if the page says that it is not. */
    private static ListObjectsV2Response continuable(ListObjectsV2Response page) {
        if (Boolean.TRUE.equals(page.isTruncated()) && StringUtils.isEmpty(page.nextContinuationToken())) {
            throw ClientProblem.permanent(
                    "the store cannot continue a long listing; use a version of it that supports ListObjectsV2", null);
        }
        return page;
    }

    /** Returns an object's metadata, or empty if the object does not exist. */
    public Optional<HeadObjectResponse> head(S3Location location) throws StorageException {
        return ifPresent(
                "Cannot access ",
                location,
                () -> client.headObject(
                        request -> request.bucket(location.bucket()).key(location.key())));
    }

    /**
     * Sends a request for an object, and returns empty if the object does not exist. Ceph forbids a missing key if the
     * credentials may list only some prefixes, so a listing decides after a refusal. If that fails too, its response
     * says whether permissions, credentials or the clock are wrong, which that of a HEAD request does not.
     */
    private <T> Optional<T> ifPresent(String tried, S3Location location, Supplier<T> request) throws StorageException {
        try {
            try {
                return Optional.of(request.get());
            } catch (SdkException e) {
                if (!S3Errors.isForbidden(e)) {
                    throw e;
                }
                // A listed object may have been created since the request.
                return isListed(location) ? Optional.of(request.get()) : Optional.empty();
            }
        } catch (SdkException e) {
            if (S3Errors.isAbsent(e)) {
                return Optional.empty();
            }
            throw S3Errors.failure(tried + location, location, e);
        }
    }

    private boolean isListed(S3Location location) {
        Iterator<S3Object> first = contents(pages(
                        location, request -> request.prefix(location.key()).maxKeys(1)))
                .iterator();
        return first.hasNext() && first.next().key().equals(location.key());
    }

    /**
     * Returns an object's mark. The result is an empty string for an unmarked object, and empty if there is no object.
     */
    public Optional<String> mark(S3Location location) throws StorageException {
        return head(location).map(S3Objects::mark);
    }

    /** Returns the mark in a response. Ignores the case of the header name, because some servers capitalize it. */
    public static String mark(HeadObjectResponse head) {
        return head.metadata().entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(MARK))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /** Reads a small object, or returns empty if it does not exist. */
    public Optional<byte[]> get(S3Location location) throws StorageException {
        return ifPresent(
                "Cannot read ",
                location,
                () -> client.getObject(
                        request -> request.bucket(location.bucket()).key(location.key()), S3Objects::whole));
    }

    /**
     * Reads a response body and checks its length, because the JDK's client treats a closed connection as the end. The
     * SDK retries the exception thrown here.
     */
    private static byte[] whole(GetObjectResponse answer, InputStream body) {
        try {
            byte[] bytes = body.readAllBytes();
            if (answer.contentLength() != null && bytes.length != answer.contentLength()) {
                throw new EOFException("the response was truncated");
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("the connection broke", e);
        }
    }

    /**
     * Writes an object unless it already exists.
     *
     * @return the object's content, which another process may have written first
     */
    public byte[] putOnce(S3Location location, byte[] bytes) throws StorageException {
        try {
            put(location, bytes);
            return bytes;
        } catch (SdkException e) {
            // An earlier try may have succeeded although its response was lost.
            Optional<byte[]> there = get(location);
            if (there.isPresent()) {
                return there.get();
            }
            throw S3Errors.failure("Cannot write " + location, location, e);
        }
    }

    /** Writes an object, whether or not it exists. */
    public void replace(S3Location location, byte[] bytes) throws StorageException {
        try {
            client.putObject(
                    request -> request.bucket(location.bucket())
                            .key(location.key())
                            .contentMD5(Md5.of(bytes, bytes.length)),
                    RequestBody.fromBytes(bytes));
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot write " + location, location, e);
        }
    }

    private void put(S3Location location, byte[] bytes) {
        client.putObject(
                request -> request.bucket(location.bucket())
                        .key(location.key())
                        .ifNoneMatch("*")
                        .contentMD5(Md5.of(bytes, bytes.length)),
                RequestBody.fromBytes(bytes));
    }

    /** Tests whether the store ignores {@code If-None-Match} and overwrites an existing object. */
    public boolean overwrites(S3Location location, byte[] sameBytes) throws StorageException {
        try {
            put(location, sameBytes);
            return true;
        } catch (SdkException e) {
            if (S3Errors.isWriteRefused(e)) {
                return false;
            }
            throw S3Errors.failure("Cannot write " + location, location, e);
        }
    }

    /** Deletes an object if it exists. */
    public void delete(S3Location location) throws StorageException {
        try {
            client.deleteObject(request -> request.bucket(location.bucket()).key(location.key()));
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot delete " + location, location, e);
        }
    }

    /**
     * Deletes an object if its mark satisfies the predicate. Does not delete a different object that replaces it
     * concurrently.
     */
    public void delete(S3Location location, Predicate<String> isOurs) throws StorageException {
        Optional<HeadObjectResponse> head = head(location);
        if (head.isPresent() && isOurs.test(mark(head.get()))) {
            deleteVersion(location, head.get().eTag());
        }
    }

    /** Deletes an object if it has this ETag. */
    public void deleteVersion(S3Location location, String etag) throws StorageException {
        try {
            client.deleteObject(request ->
                    request.bucket(location.bucket()).key(location.key()).ifMatch(etag));
        } catch (SdkException e) {
            if (!S3Errors.isConditionFailed(e) && !S3Errors.isAbsent(e)) {
                throw S3Errors.failure("Cannot delete " + location, location, e);
            }
        }
    }
}
