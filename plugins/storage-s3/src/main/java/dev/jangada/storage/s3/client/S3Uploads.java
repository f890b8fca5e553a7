package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** Starts, completes and aborts multipart uploads. An upload becomes an object at most once. Thread-safe. */
public final class S3Uploads {

    /** Stands for the ETag that a completion expects, if it replaces whatever is there. */
    private static final String ANY = "*";

    /** The number of tries for a completion that fails although no conflicting object exists. */
    private static final int TRIES = 5;

    private static final long FIRST_PAUSE_MILLIS = 50;

    /** The errors with which a store rejects the chunks of an upload. */
    private static final Set<String> BAD_CHUNKS = Set.of("InvalidPart", "InvalidPartOrder", "EntityTooSmall");

    /** The cause of a failure after which an upload can never be completed. */
    private static final class Lost extends IOException {
        private static final long serialVersionUID = 1L;

        Lost(@Nullable Throwable cause) {
            super("the upload is lost", cause);
        }
    }

    private final S3Objects objects;

    public S3Uploads(S3Objects objects) {
        this.objects = objects;
    }

    /** Returns whether a failure says that an upload can never be completed. */
    public static boolean isLost(StorageException e) {
        return e.getCause() instanceof Lost;
    }

    /** Returns whether a failure says that the store lacks an operation or a header. */
    public static boolean isNotImplemented(StorageException e) {
        return hasStatus(e.getCause(), HttpURLConnection.HTTP_NOT_IMPLEMENTED);
    }

    private static boolean hasStatus(@Nullable Throwable e, int status) {
        return e instanceof AwsServiceException answer && answer.statusCode() == status;
    }

    ChunkSizes chunksOfStream() {
        return ChunkSizes.ofStream(objects.client().serviceClientConfiguration().endpointOverride());
    }

    /** Starts an upload whose object will have the given mark. */
    public OpenUpload begin(S3Location location, String mark) throws StorageException {
        try {
            String id = objects.client()
                    .createMultipartUpload(request -> request.bucket(location.bucket())
                            .key(location.key())
                            .metadata(Map.of(S3Objects.MARK, mark)))
                    .uploadId();
            return new OpenUpload(location, id, List.of(), OpenUpload.Content.NONE);
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot write " + location, location, e);
        }
    }

    /**
     * Uploads a chunk with its MD5, which the store verifies.
     *
     * @param number the chunk's number, from 1
     * @return the chunk's ETag
     */
    String send(OpenUpload upload, int number, byte[] bytes, int length) throws StorageException {
        try {
            return sendPart(upload, number, bytes, length);
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot write " + upload.location(), upload.location(), e);
        }
    }

    private String sendPart(OpenUpload upload, int number, byte[] bytes, int length) {
        return objects.client()
                .uploadPart(
                        request -> request.bucket(upload.location().bucket())
                                .key(upload.location().key())
                                .uploadId(upload.id())
                                .partNumber(number)
                                .contentMD5(Md5.of(bytes, length)),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream"))
                .eTag();
    }

    /** Completes an upload, unless it is already complete. */
    public void complete(OpenUpload upload, String mark) throws StorageException {
        settle(upload, mark, null, () -> completeParts(upload, upload.etags(), null));
    }

    /**
     * Uploads the content and completes the upload, unless it is already complete.
     *
     * @param replaces the ETag that the existing object must have, or null if no object may exist
     */
    public void complete(OpenUpload upload, String mark, byte[] content, @Nullable String replaces)
            throws StorageException {
        settle(
                upload,
                mark,
                replaces,
                () -> completeParts(upload, List.of(sendPart(upload, 1, content, content.length)), replaces));
    }

    /** Completes an upload, whether or not an object exists. The mark must be unique to the upload. */
    public void replace(OpenUpload upload, String mark) throws StorageException {
        try {
            objects.client()
                    .completeMultipartUpload(completion(upload, upload.etags()).build());
        } catch (SdkException e) {
            if (!objects.mark(upload.location()).equals(Optional.of(mark))) { // Or only the response was lost.
                throw failure(upload, e);
            }
        }
    }

    /** Uploads the content, and does what {@link #replace(OpenUpload, String)} does. */
    public void replace(OpenUpload upload, String mark, byte[] content) throws StorageException {
        settle(
                upload,
                mark,
                ANY,
                () -> objects.client()
                        .completeMultipartUpload(
                                completion(upload, List.of(sendPart(upload, 1, content, content.length)))
                                        .build()));
    }

    private void completeParts(OpenUpload upload, List<String> etags, @Nullable String replaces) {
        objects.client()
                .completeMultipartUpload(completion(upload, etags)
                        .ifNoneMatch(replaces == null ? "*" : null)
                        .ifMatch(replaces)
                        .build());
    }

    private static CompleteMultipartUploadRequest.Builder completion(OpenUpload upload, List<String> etags) {
        List<CompletedPart> parts = new ArrayList<>();
        for (String etag : etags) {
            parts.add(CompletedPart.builder()
                    .partNumber(parts.size() + 1)
                    .eTag(etag)
                    .build());
        }
        return CompleteMultipartUploadRequest.builder()
                .bucket(upload.location().bucket())
                .key(upload.location().key())
                .uploadId(upload.id())
                .multipartUpload(all -> all.parts(parts));
    }

    /**
     * Runs a completion. An error does not prove that it failed: the response may be lost, or another publisher may
     * have completed the same upload. After an error, the object's mark decides.
     */
    private void settle(OpenUpload upload, String mark, @Nullable String replaces, Runnable completion)
            throws StorageException {
        for (int tries = 1; ; tries++) {
            try {
                completion.run();
                return;
            } catch (SdkException e) {
                Optional<HeadObjectResponse> head = objects.head(upload.location());
                Optional<String> there = head.map(S3Objects::mark);
                if (there.equals(Optional.of(mark))) {
                    return;
                }
                if (there.isEmpty() && replaces != null && !replaces.equals(ANY)) {
                    throw StorageException.permanent("Cannot replace " + upload.location()
                            + ": it was removed after this job began; run the job again.");
                }
                if (there.isPresent() && !head.get().eTag().equals(replaces) && !ANY.equals(replaces)) {
                    throw StorageException.permanent("Cannot write " + upload.location() + ": "
                            + (there.get().isEmpty() ? "something else" : "the job " + there.get())
                            + " has written there since this job began; choose another output, or remove the object and"
                            + " run the job again.");
                }
                if (hasStatus(e, HttpURLConnection.HTTP_CONFLICT) && S3Errors.isTransient(e)) {
                    // The client has outwaited concurrent requests. After a delete, S3 never accepts this upload.
                    throw StorageException.permanent(
                            "Cannot write " + upload.location() + ": another job or program has deleted that key"
                                    + " since this job began; run the job again.",
                            new Lost(e));
                }
                if (tries == TRIES) {
                    throw failure(upload, e);
                }
                pause(tries);
            }
        }
    }

    private static StorageException failure(OpenUpload upload, SdkException e) {
        if (S3Errors.isAbsent(e)) {
            return gone(upload, e);
        }
        StorageException failure = S3Errors.failure("Cannot write " + upload.location(), upload.location(), e);
        return e instanceof AwsServiceException answer
                        && answer.awsErrorDetails() != null
                        && BAD_CHUNKS.contains(
                                String.valueOf(answer.awsErrorDetails().errorCode()))
                ? StorageException.permanent(String.valueOf(failure.getMessage()), new Lost(e))
                : failure;
    }

    private static void pause(int tries) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FIRST_PAUSE_MILLIS << (tries - 1)));
    }

    private static StorageException gone(OpenUpload upload, @Nullable SdkException e) {
        return StorageException.temporary(
                "Cannot write " + upload.location() + ": its upload is gone; the job has ended, or a lifecycle rule of"
                        + " the bucket removes uploads too early.",
                new Lost(e));
    }

    /** Checks that an upload is open, by sending the content with which it will be completed. */
    public void checkTakes(OpenUpload upload, byte[] content) throws StorageException {
        try {
            sendPart(upload, 1, content, content.length);
        } catch (SdkException e) {
            throw failure(upload, e);
        }
    }

    /**
     * Returns whether the store lists an upload as open, or false if it does not let this process list uploads. The
     * prefix is the whole key, because MinIO accepts no other.
     */
    public boolean isListed(OpenUpload upload) throws StorageException {
        S3Location location = upload.location();
        try {
            return objects
                    .client()
                    .listMultipartUploadsPaginator(request -> request.bucket(location.bucket())
                            .prefix(location.key())
                            .encodingType(EncodingType.URL))
                    .uploads()
                    .stream()
                    .anyMatch(open -> open.uploadId().equals(upload.id()));
        } catch (SdkException e) {
            if (S3Errors.isForbidden(e) || hasStatus(e, HttpURLConnection.HTTP_NOT_IMPLEMENTED)) {
                return false;
            }
            throw S3Errors.failure("Cannot list the uploads of " + location, location, e);
        }
    }

    /** Checks that an upload is {@linkplain #isListed listed} or completed. Waits for a completion in progress. */
    public void checkNotLost(OpenUpload upload, String mark) throws StorageException {
        for (int tries = 1;
                !isListed(upload) && !objects.mark(upload.location()).equals(Optional.of(mark));
                tries++) {
            if (tries == TRIES) {
                throw gone(upload, null);
            }
            pause(tries);
        }
    }

    /** Aborts an upload so that it never becomes an object. Does nothing if it is already completed or aborted. */
    public void abort(OpenUpload upload) throws StorageException {
        try {
            objects.client()
                    .abortMultipartUpload(
                            request -> request.bucket(upload.location().bucket())
                                    .key(upload.location().key())
                                    .uploadId(upload.id()));
        } catch (SdkException e) {
            if (!S3Errors.isAbsent(e)) {
                throw S3Errors.failure("Cannot abort the upload of " + upload.location(), upload.location(), e);
            }
        }
    }

    /** Aborts the open uploads below a key prefix. Does nothing if the store does not let this process list uploads. */
    public void abortAll(S3Location prefix) throws StorageException {
        try {
            for (MultipartUpload open : objects.client()
                    .listMultipartUploadsPaginator(request ->
                            request.bucket(prefix.bucket()).prefix(prefix.key()).encodingType(EncodingType.URL))
                    .uploads()) {
                if (open.key().startsWith(prefix.key())) { // Not every store applies the prefix.
                    abort(new OpenUpload(prefix.with(open.key()), open.uploadId(), List.of(), OpenUpload.Content.NONE));
                    StorageRetries.reportProgress();
                }
            }
        } catch (SdkException e) {
            // The permission is optional, and the bucket's lifecycle rule removes the uploads later.
        }
    }

    /** Tests whether the store ignores the condition of a completion and overwrites an existing object. */
    public boolean overwrites(S3Location location, String mark, byte[] sameBytes, @Nullable String otherEtag)
            throws StorageException {
        OpenUpload upload = begin(location, mark);
        String etag = send(upload, 1, sameBytes, sameBytes.length);
        try {
            completeParts(upload, List.of(etag), otherEtag);
            return true;
        } catch (SdkException e) {
            abort(upload);
            if (S3Errors.isWriteRefused(e)) {
                return false;
            }
            throw S3Errors.failure("Cannot write " + location, location, e);
        }
    }
}
