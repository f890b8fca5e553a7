package dev.jangada.storage.s3.output;

import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3ReadableFile;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.client.UploadStream;
import dev.jangada.storage.support.ParallelRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Keeps stored outputs under the job's private key prefix. */
final class S3StoredFiles implements StoredFiles {
    private final S3OutputLayout layout;
    private final S3Objects objects;

    S3StoredFiles(S3OutputLayout layout, S3Objects objects) {
        this.layout = layout;
        this.objects = objects;
    }

    private S3Location location(String name) {
        return layout.storedPrefix().with(layout.storedPrefix().key() + name);
    }

    @Override
    public StoredFiles.Writer create(String name) {
        S3Uploads uploads = new S3Uploads(objects);
        UploadStream stream = new UploadStream(uploads, location(name), layout.mark());
        return new StoredFiles.Writer() {
            @Override
            public void write(byte[] bytes, int offset, int length) throws StorageException {
                stream.write(bytes, offset, length);
            }

            @Override
            public void commit() throws StorageException {
                Optional<byte[]> whole = stream.unsent();
                if (whole.isPresent()) {
                    objects.putOnce(location(name), whole.get()); // A multipart upload takes four requests.
                } else {
                    complete(uploads, stream.finish(0));
                }
                if (objects.head(layout.jobRecord()).isEmpty()) { // The job's cleanup missed this object.
                    objects.delete(location(name));
                    throw layout.gone();
                }
            }

            // The upload is still open after a commit if another attempt wrote the file first.
            @Override
            public void close() throws StorageException {
                stream.abort();
            }
        };
    }

    /** Another attempt may have written the file, and a third deleted it as superseded. That must not fail the job. */
    private void complete(S3Uploads uploads, OpenUpload upload) throws StorageException {
        try {
            uploads.complete(upload, layout.mark());
        } catch (StorageException e) {
            throw S3Uploads.isLost(e)
                    ? StorageException.temporary(
                            "Cannot write " + upload.location() + ": it was deleted while this attempt wrote it.", e)
                    : e;
        }
    }

    @Override
    public Optional<ReadableFile> open(String name) throws StorageException {
        return objects.head(location(name)).map(head -> new S3ReadableFile(objects, location(name)));
    }

    @Override
    public void delete(Predicate<String> isSuperseded) throws StorageException {
        S3Location directory = layout.storedPrefix();
        List<S3Location> superseded = new ArrayList<>();
        try {
            for (S3Object object : objects.list(directory, directory.key())) {
                if (isSuperseded.test(object.key().substring(directory.key().length()))) {
                    superseded.add(directory.with(object.key()));
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list " + directory, directory, e);
        }
        ParallelRequests.each(superseded, ParallelRequests.DEFAULT_PARALLELISM, location -> {
            objects.delete(location);
            return location;
        });
    }
}
