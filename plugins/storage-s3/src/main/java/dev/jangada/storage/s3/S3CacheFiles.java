package dev.jangada.storage.s3;

import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3ReadableFile;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.client.UploadStream;
import java.util.Optional;
import java.util.UUID;

/** Keeps a cache under a key prefix. */
final class S3CacheFiles implements CacheFiles {
    private final S3Objects objects;
    private final S3Location directory;

    S3CacheFiles(S3Objects objects, S3Location directory) {
        this.objects = objects;
        this.directory = directory;
    }

    private S3Location location(String name) {
        return directory.with(directory.directory() + name);
    }

    @Override
    public Optional<ReadableFile> open(String name) throws StorageException {
        return objects.head(location(name)).map(head -> new S3ReadableFile(objects, location(name)));
    }

    @Override
    public StoredFiles.Writer create(String name) {
        S3Uploads uploads = new S3Uploads(objects);
        String mark = UUID.randomUUID().toString();
        UploadStream stream = new UploadStream(uploads, location(name), mark);
        return new StoredFiles.Writer() {
            private boolean isComplete;

            @Override
            public void write(byte[] bytes, int offset, int length) throws StorageException {
                stream.write(bytes, offset, length);
            }

            @Override
            public void commit() throws StorageException {
                Optional<byte[]> whole = stream.unsent();
                if (whole.isPresent()) {
                    objects.replace(location(name), whole.get());
                } else {
                    uploads.replace(stream.finish(0), mark);
                }
                isComplete = true;
            }

            @Override
            public void close() throws StorageException {
                if (!isComplete) {
                    stream.abort();
                }
            }
        };
    }
}
