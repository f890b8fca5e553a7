package dev.jangada.storage.s3;

import dev.jangada.storage.CheckpointFiles;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A job's output in a bucket. Holds no state of its own beyond the names, so any number of processes may hold one. */
final class S3OutputArea implements OutputArea {

    /** No object has it. */
    private static final String WRONG_ETAG = "\"00000000000000000000000000000000\"";

    private final S3Places places;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final S3Tickets tickets;
    private final S3PublishStep.Observer observer;

    S3OutputArea(S3Places places, S3Objects objects, S3PublishStep.Observer observer) {
        this.places = places;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
        this.tickets = new S3Tickets(places, objects);
        this.observer = observer;
    }

    @Override
    public void prepare(boolean overwrite) throws StorageException {
        boolean exists = checkVacant(overwrite);
        Optional<byte[]> noted = objects.get(places.jobTicket());
        byte[] ticket =
                noted.isPresent() ? noted.get() : begin(exists ? new S3OldOutput(places, objects).note() : null);
        JobUploads job = JobUploads.of(Ticket.decode(ticket, places.jobTicket()));
        if (objects.overwrites(places.jobTicket(), ticket)
                || uploads.overwrites(places.jobTicket(), places.mark(), ticket, null)) {
            throw refuseStore(job, "If-None-Match", "choose an output elsewhere");
        }
        if (job.replaces() != null && ignoresIfMatch(ticket)) {
            throw refuseStore(job, "If-Match", "remove the old output yourself, or choose another");
        }
    }

    private boolean ignoresIfMatch(byte[] ticket) throws StorageException {
        objects.deleteVersion(places.jobTicket(), WRONG_ETAG);
        return objects.head(places.jobTicket()).isEmpty()
                || uploads.overwrites(places.jobTicket(), places.mark(), ticket, WRONG_ETAG);
    }

    private StorageException refuseStore(JobUploads job, String header, String remedy) throws StorageException {
        end(job);
        tickets.discard(Set.of(), false);
        objects.delete(places.jobTicket());
        return StorageException.permanent("Cannot write " + places.displayAs()
                + ": this store changes objects although it is asked not to (it ignores " + header
                + "), so two jobs could mix their outputs; " + remedy + ".");
    }

    /** Begins the job's own uploads, unless another attempt is faster; returns the note about them. */
    private byte[] begin(JobUploads.@Nullable Replaced old) throws StorageException {
        JobUploads mine = new JobUploads(
                uploads.begin(places.claim(), places.mark()),
                uploads.begin(places.manifest(), places.mark()),
                uploads.begin(places.success(), places.mark()),
                old);
        byte[] ticket = mine.ticket().encode();
        byte[] there = objects.putOnce(places.jobTicket(), ticket);
        if (!Arrays.equals(there, ticket)) {
            end(mine);
        }
        return there;
    }

    private void end(JobUploads mine) throws StorageException {
        for (OpenUpload upload : mine.all()) {
            uploads.abort(upload);
        }
    }

    /** Refuses what lies there and is not to be replaced; returns whether something is. */
    private boolean checkVacant(boolean overwrite) throws StorageException {
        S3Location directory = places.output();
        String key = directory.key();
        if (objects.head(directory.with(key.substring(0, key.length() - 1))).isPresent()) {
            throw StorageException.permanent("The output " + places.displayAs()
                    + " is an object, not a directory; remove it or choose another.");
        }
        Optional<String> there = firstObject(directory);
        if (there.isPresent() && !overwrite) {
            throw StorageException.permanent("The output " + places.displayAs() + " exists: it holds " + there.get()
                    + "; give --overwrite to replace it, or choose another.");
        }
        return there.isPresent();
    }

    private Optional<String> firstObject(S3Location directory) throws StorageException {
        try {
            for (S3Object object : objects.list(directory, directory.key())) {
                if (!places.isPrivate(object.key()) && !object.key().equals(directory.key())) {
                    return Optional.of(object.key().substring(directory.key().length()));
                }
            }
            return Optional.empty();
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot look into the output " + places.displayAs(), directory, e);
        }
    }

    @Override
    public PartWriter createPart(String partName, int attempt) throws StorageException {
        return new S3PartWriter(places, objects, partName, attempt);
    }

    @Override
    public PartFiles createFiles(String partName, int attempt) throws StorageException {
        return S3PartFiles.create(places, objects, partName, attempt);
    }

    @Override
    public Optional<byte[]> readNote(String name) throws StorageException {
        return objects.get(places.note(name));
    }

    @Override
    public byte[] createNote(String name, byte[] content) throws StorageException {
        byte[] there = objects.putOnce(places.note(name), content);
        if (objects.head(places.jobTicket()).isEmpty()) { // Who has cleaned up has not seen the note.
            objects.delete(places.note(name));
            throw places.gone();
        }
        return there;
    }

    @Override
    public void publish(Manifest manifest) throws StorageException {
        new S3Publication(places, objects, manifest, observer).run();
    }

    @Override
    public boolean remove() throws StorageException {
        return new S3Publication(places, objects, new Manifest(places.job(), "", List.of()), observer).remove();
    }

    @Override
    public boolean abort() throws StorageException {
        return new S3Publication(places, objects, new Manifest(places.job(), "", List.of()), observer).abort();
    }

    @Override
    public CheckpointFiles checkpoints() {
        return new S3CheckpointFiles(places, objects);
    }
}
