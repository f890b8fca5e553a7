package dev.jangada.storage.s3;

import dev.jangada.storage.CheckpointFiles;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Requests;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Keeps checkpoints among the private objects of a job. */
final class S3CheckpointFiles implements CheckpointFiles {

    private final S3Places places;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final S3Location directory;

    S3CheckpointFiles(S3Places places, S3Objects objects) {
        this.places = places;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
        this.directory = places.tickets().with(places.tickets().key() + "checkpoints/");
    }

    private S3Location place(String name) {
        return directory.with(directory.key() + name);
    }

    @Override
    public CheckpointFiles.Writer create(String name) {
        UploadStream stream = new UploadStream(uploads, place(name), places.mark());
        return new CheckpointFiles.Writer() {
            @Override
            public void write(byte[] bytes, int offset, int length) throws StorageException {
                stream.write(bytes, offset, length);
            }

            @Override
            public void commit() throws StorageException {
                uploads.complete(stream.finish(0), places.mark());
                if (objects.head(places.jobTicket()).isEmpty()) { // Whoever has cleaned up has not seen the object.
                    objects.delete(place(name));
                    throw places.gone();
                }
            }

            /** The upload is still open after a commit, too, if another attempt was faster. */
            @Override
            public void close() throws StorageException {
                stream.abort();
            }
        };
    }

    @Override
    public Optional<ReadableFile> open(String name) throws StorageException {
        return objects.head(place(name)).map(head -> new S3ReadableFile(objects, place(name)));
    }

    @Override
    public void delete(Predicate<String> isSuperseded) throws StorageException {
        List<S3Location> superseded = new ArrayList<>();
        try {
            for (S3Object object : objects.list(directory, directory.key())) {
                if (isSuperseded.test(object.key().substring(directory.key().length()))) {
                    superseded.add(directory.with(object.key()));
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot look into " + directory, directory, e);
        }
        Requests.each(superseded, Requests.MANY, place -> {
            objects.delete(place);
            return place;
        });
    }
}
