package dev.jangada.storage.s3.client;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.ParallelRequests;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** Frees the space of temporary objects in a versioned bucket, where a delete only hides an object. Thread-safe. */
public final class S3Versions {
    private final S3Objects objects;

    public S3Versions(S3Objects objects) {
        this.objects = objects;
    }

    /**
     * Deletes the last object below a prefix. In a versioned bucket, it then deletes the hidden versions below the
     * prefix, if this process may.
     */
    public void deleteLast(S3Location last, S3Location prefix) throws StorageException {
        Boolean isHidden;
        try {
            isHidden = objects.client()
                    .deleteObject(request -> request.bucket(last.bucket()).key(last.key()))
                    .deleteMarker();
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot delete " + last, last, e);
        }
        try {
            if (Boolean.TRUE.equals(isHidden)) {
                purge(prefix);
            }
        } catch (SdkException | StorageException e) {
            // The permissions are optional, and the bucket's lifecycle rule removes the versions later.
        }
    }

    private void purge(S3Location prefix) throws StorageException {
        List<ObjectIdentifier> hidden = new ArrayList<>();
        List<ObjectIdentifier> markers = new ArrayList<>();
        for (var page : objects.client()
                .listObjectVersionsPaginator(
                        request -> request.bucket(prefix.bucket()).prefix(prefix.key()))) {
            for (ObjectVersion version : page.versions()) {
                if (!version.isLatest()) {
                    hidden.add(identifier(version.key(), version.versionId()));
                }
            }
            page.deleteMarkers().forEach(marker -> markers.add(identifier(marker.key(), marker.versionId())));
        }
        delete(prefix, hidden);
        delete(prefix, markers); // These go last, because the version below a deleted marker is visible again.
    }

    private static ObjectIdentifier identifier(String key, String version) {
        return ObjectIdentifier.builder().key(key).versionId(version).build();
    }

    private void delete(S3Location prefix, List<ObjectIdentifier> versions) throws StorageException {
        ParallelRequests.each(versions, ParallelRequests.DEFAULT_PARALLELISM, version -> {
            try {
                return objects.client()
                        .deleteObject(request -> request.bucket(prefix.bucket())
                                .key(version.key())
                                .versionId(version.versionId()));
            } catch (SdkException e) {
                throw S3Errors.failure("Cannot delete " + prefix.with(version.key()), prefix, e);
            }
        });
    }
}
