package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** Starts, completes and aborts multipart uploads. An upload becomes an object at most once. Thread-safe. */
public final class S3Uploads {

    /** The number of tries for a completion that fails although no conflicting object exists. */
    private static final int TRIES = 5;

    private static final long FIRST_PAUSE_MILLIS = 50;

    private final S3Objects objects;

    public S3Uploads(S3Objects objects) {
        this.objects = objects;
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

    private void completeParts(OpenUpload upload, List<String> etags, @Nullable String replaces) {
        List<CompletedPart> parts = new ArrayList<>();
        for (String etag : etags) {
            parts.add(CompletedPart.builder()
                    .partNumber(parts.size() + 1)
                    .eTag(etag)
                    .build());
        }
        objects.client()
                .completeMultipartUpload(
                        request -> request.bucket(upload.location().bucket())
                                .key(upload.location().key())
                                .uploadId(upload.id())
                                .ifNoneMatch(replaces == null ? "*" : null)
                                .ifMatch(replaces)
                                .multipartUpload(all -> all.parts(parts)));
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
                if (there.isEmpty() && replaces != null) {
                    throw StorageException.permanent("Cannot replace " + upload.location()
                            + ": it was removed after this job began; run the job again.");
                }
                if (there.isPresent() && !head.get().eTag().equals(replaces)) {
                    throw StorageException.permanent("Cannot write " + upload.location() + ": "
                            + (there.get().isEmpty() ? "something else" : "the job " + there.get())
                            + " has written there since this job began; choose another output, or remove the object and"
                            + " run the job again.");
                }
                if (tries == TRIES) {
                    throw S3Errors.isAbsent(e)
                            ? StorageException.temporary(
                                    "Cannot write " + upload.location()
                                            + ": its upload is gone; the job has ended, or a lifecycle rule of the"
                                            + " bucket removes uploads"
                                            + " too early.",
                                    e)
                            : S3Errors.failure("Cannot write " + upload.location(), upload.location(), e);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FIRST_PAUSE_MILLIS << (tries - 1)));
            }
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
                    .listMultipartUploadsPaginator(
                            request -> request.bucket(prefix.bucket()).prefix(prefix.key()))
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
