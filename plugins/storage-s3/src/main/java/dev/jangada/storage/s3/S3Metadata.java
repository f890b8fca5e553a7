package dev.jangada.storage.s3;

import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.support.ParallelRequests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** Implements {@link MetadataStore} with conditional writes ({@code If-None-Match: *}). */
final class S3Metadata implements MetadataStore {
    private final S3Objects objects;

    S3Metadata(S3Objects objects) {
        this.objects = objects;
    }

    @Override
    public Optional<byte[]> read(String path) throws StorageException {
        return objects.get(S3Location.of(path));
    }

    @Override
    public void create(String path, byte[] content) throws StorageException {
        S3Location location = S3Location.of(path);
        location.checkWritable();
        objects.putOnce(location, content);
    }

    @Override
    public List<String> names(String directory) throws StorageException {
        S3Location location = S3Location.of(directory);
        String prefix = location.directory();
        List<String> keys = new ArrayList<>();
        try {
            for (var page :
                    objects.pages(location, request -> request.prefix(prefix).delimiter("/"))) {
                page.contents().forEach(object -> keys.add(object.key()));
                page.commonPrefixes().forEach(common -> keys.add(common.prefix()));
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list " + directory, location, e);
        }
        return keys.stream()
                .map(key -> key.substring(prefix.length()).replace("/", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public Optional<Instant> created(String path) throws StorageException {
        return objects.head(S3Location.of(path)).map(HeadObjectResponse::lastModified);
    }

    @Override
    public void delete(String path) throws StorageException {
        S3Location location = S3Location.of(path);
        List<S3Location> below = new ArrayList<>();
        try {
            objects.list(location, location.directory()).forEach(object -> below.add(location.with(object.key())));
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list " + path, location, e);
        }
        ParallelRequests.each(
                below.isEmpty() ? List.of(location) : below, ParallelRequests.DEFAULT_PARALLELISM, object -> {
                    objects.delete(object);
                    return object;
                });
    }
}
