package dev.jangada.storage.s3;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A job's output in a bucket. Holds no state of its own beyond the names, so any number of processes may hold one. */
final class S3OutputArea implements OutputArea {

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
        checkVacant(overwrite);
        Optional<byte[]> noted = objects.get(places.jobTicket());
        byte[] ticket = noted.isPresent() ? noted.get() : begin();
        if (objects.overwrites(places.jobTicket(), ticket)
                || uploads.overwrites(places.jobTicket(), places.mark(), ticket)) {
            end(JobUploads.of(Ticket.decode(ticket, places.jobTicket())));
            objects.delete(places.jobTicket());
            throw StorageException.permanent("Cannot write " + places.displayAs()
                    + ": this store writes over objects although it is asked not to (it ignores If-None-Match), so two jobs could"
                    + " mix their outputs; choose an output elsewhere.");
        }
    }

    /** Begins the job's own uploads, unless another attempt is faster; returns the note about them. */
    private byte[] begin() throws StorageException {
        JobUploads mine = new JobUploads(
                uploads.begin(places.claim(), places.mark()),
                uploads.begin(places.manifest(), places.mark()),
                uploads.begin(places.success(), places.mark()));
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

    private void checkVacant(boolean overwrite) throws StorageException {
        S3Location directory = places.output();
        String key = directory.key();
        if (objects.head(directory.with(key.substring(0, key.length() - 1))).isPresent()) {
            throw StorageException.permanent("The output " + places.displayAs()
                    + " is an object, not a directory; remove it or choose another.");
        }
        Optional<String> there = firstObject(directory);
        if (there.isPresent()) {
            throw StorageException.permanent(
                    "The output " + places.displayAs() + " exists: it holds " + there.get() + "; "
                            + (overwrite ? "--overwrite replaces nothing in S3: " : "")
                            + "remove all of it (aws s3 rm --recursive " + directory
                            + ") once no job writes there, or choose another.");
        }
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
    public void abort() throws StorageException {
        Optional<JobUploads> job = tickets.job();
        boolean isClaimed = false;
        if (job.isPresent()) {
            uploads.abort(job.get().manifest()); // From here on nobody publishes.
            if (objects.mark(places.manifest()).equals(Optional.of(places.mark()))) {
                // It was published before, by somebody who may have died since.
                publish(new Manifest(places.job(), "", List.of()));
                return;
            }
            end(job.get());
            isClaimed = objects.mark(places.claim()).equals(Optional.of(places.mark()));
        }
        tickets.discard(Set.of(), isClaimed);
        if (job.isPresent()) {
            objects.delete(places.claim(), places::isOurs);
            objects.delete(places.jobTicket());
        }
    }
}
