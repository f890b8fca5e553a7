package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Reads, lists, writes and deletes whole objects. Thread-safe. */
public final class S3Objects {

    /** Metadata of our objects: which job and attempt has written them. */
    static final String MARK = "jangada";

    private final S3Client client;

    public S3Objects(S3Client client) {
        this.client = client;
    }

    public S3Client client() {
        return client;
    }

    /** All objects whose keys begin like this, by the bytes of their keys; asks for more while they are gone through. */
    public Iterable<S3Object> list(S3Location location, String prefix) {
        return client.listObjectsV2Paginator(
                        request -> request.bucket(location.bucket()).prefix(prefix))
                .contents();
    }

    /** What the store knows about an object; empty if there is none. */
    public Optional<HeadObjectResponse> head(S3Location location) throws StorageException {
        try {
            return Optional.of(client.headObject(
                    request -> request.bucket(location.bucket()).key(location.key())));
        } catch (SdkException e) {
            if (S3Errors.isAbsent(e)) {
                return Optional.empty();
            }
            throw S3Errors.failure(
                    "Cannot look at " + location, location, S3Errors.isForbidden(e) ? explained(location, e) : e);
        }
    }

    /** The refusal of a HEAD does not say whether rights, credentials or the clock are wrong; that of a GET does. */
    private SdkException explained(S3Location location, SdkException refusal) {
        try {
            client.getObject(request -> request.bucket(location.bucket()).key(location.key()))
                    .abort();
            return refusal;
        } catch (SdkException e) {
            return S3Errors.isForbidden(e) ? e : refusal;
        }
    }

    /** The mark of the object that lies there: empty text if it has none, and nothing if there is no object. */
    public Optional<String> mark(S3Location location) throws StorageException {
        return head(location).map(S3Objects::mark);
    }

    /** Some servers send names of headers in capitals. */
    public static String mark(HeadObjectResponse head) {
        return head.metadata().entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(MARK))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /** All bytes of a small object; empty if there is none. */
    public Optional<byte[]> get(S3Location location) throws StorageException {
        try {
            return Optional.of(client.getObject(
                    request -> request.bucket(location.bucket()).key(location.key()), S3Objects::whole));
        } catch (SdkException e) {
            if (S3Errors.isAbsent(e)) {
                return Optional.empty();
            }
            throw S3Errors.failure("Cannot read " + location, location, e);
        }
    }

    /** The JDK's client takes a connection that is closed early for the end of the answer. The SDK asks again on what is thrown here. */
    private static byte[] whole(GetObjectResponse answer, InputStream body) {
        try {
            byte[] bytes = body.readAllBytes();
            if (answer.contentLength() != null && bytes.length != answer.contentLength()) {
                throw new EOFException("the answer ended early");
            }
            return bytes;
        } catch (IOException e) {
            throw RetryableException.create("the connection broke", e);
        }
    }

    /**
     * Writes an object unless there is one.
     *
     * @return the bytes that lie there now, which another process may have written first
     */
    public byte[] putOnce(S3Location location, byte[] bytes) throws StorageException {
        try {
            put(location, bytes);
            return bytes;
        } catch (SdkException e) {
            // The answer to a first try may have been lost.
            Optional<byte[]> there = get(location);
            if (there.isPresent()) {
                return there.get();
            }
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

    /** Whether the store writes over an object although it was told not to. */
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

    /** Deletes an object, if it is there. */
    public void delete(S3Location location) throws StorageException {
        try {
            client.deleteObject(request -> request.bucket(location.bucket()).key(location.key()));
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot delete " + location, location, e);
        }
    }

    /** Deletes an object whose mark passes, and no other that may take its place meanwhile. */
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
