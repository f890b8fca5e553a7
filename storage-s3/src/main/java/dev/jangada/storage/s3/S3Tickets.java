package dev.jangada.storage.s3;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Requests;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Reads and discards what a job and its attempts have noted about their uploads. */
final class S3Tickets {

    private final S3Places places;
    private final S3Objects objects;
    private final S3Uploads uploads;

    S3Tickets(S3Places places, S3Objects objects) {
        this.places = places;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
    }

    Optional<Ticket> read(S3Location place) throws StorageException {
        Optional<byte[]> bytes = objects.get(place);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Ticket.decode(bytes.get(), place));
    }

    /**
     * Notes what an attempt has uploaded.
     *
     * @return the checksum of the note
     * @throws StorageException if the job is over
     */
    int commit(String partName, int attempt, List<OpenUpload> uploaded) throws StorageException {
        S3Location place = places.ticket(partName, attempt);
        byte[] ticket = new Ticket(uploaded).encode();
        if (!Arrays.equals(objects.putOnce(place, ticket), ticket)) {
            throw StorageException.passing(
                    "Attempt " + attempt + " of " + partName + " was started before; start another attempt.", null);
        }
        if (objects.head(places.jobTicket()).isEmpty()) { // An abort has not seen the ticket.
            objects.delete(place);
            throw places.gone();
        }
        return crc(ticket);
    }

    private static int crc(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /**
     * The files of a winning part, with their uploads.
     *
     * @throws StorageException if they are not what the masters have committed
     */
    List<Winner> winners(PartSummary part) throws StorageException {
        S3Location place = places.ticket(part.name(), part.attempt());
        byte[] bytes = objects.get(place)
                .orElseThrow(() -> places.failed(place + " is lost; find out what removed it, and run the job again."));
        List<OpenUpload> uploads = Ticket.decode(bytes, place).uploads();
        boolean isFile = uploads.size() == 1
                && List.of(places.part(part.name()), places.part(part.name() + places.suffix()))
                        .contains(uploads.get(0).place());
        long length = 0;
        List<Winner> winners = new ArrayList<>();
        for (OpenUpload upload : uploads) {
            OpenUpload.Content content = upload.content();
            length += content.bytes();
            String name = upload.place().key().substring(places.output().key().length());
            winners.add(new Winner(
                    new PartSummary(name, part.attempt(), content.records(), content.bytes(), content.crc32c()),
                    upload));
        }
        if (length != part.bytes()
                || part.crc32c() != (isFile ? uploads.get(0).content().crc32c() : crc(bytes))) {
            throw places.failed(place + " is not what attempt " + part.attempt() + " has reported; run the job again.");
        }
        return winners;
    }

    /**
     * Pairs a file of the output with the upload that becomes it.
     *
     * @param file as the manifest is to have it
     */
    record Winner(PartSummary file, OpenUpload upload) {}

    /** What follows the names of the job's parts. */
    String suffix() throws StorageException {
        return job().orElseThrow(places::gone).replaces() == null ? "" : places.suffix();
    }

    /** The uploads of the job itself; empty before it is prepared and after its end. */
    Optional<JobUploads> job() throws StorageException {
        return read(places.jobTicket()).map(JobUploads::of);
    }

    /**
     * Ends the uploads of all attempts but the winners, and deletes all private objects but the job's own ticket.
     *
     * @param winners the tickets of attempts whose uploads are objects of the output
     * @param deletesObjects whether what others have completed is deleted, too
     */
    void discard(Set<S3Location> winners, boolean deletesObjects) throws StorageException {
        Requests.each(attempts(), Requests.MANY, ticket -> {
            if (places.isTicket(ticket) && !winners.contains(ticket)) {
                for (OpenUpload upload : read(ticket).map(Ticket::uploads).orElse(List.of())) {
                    uploads.abort(upload);
                    if (deletesObjects) {
                        objects.delete(upload.place(), places::isOurs);
                    }
                }
            }
            objects.delete(ticket);
            return ticket;
        });
    }

    private List<S3Location> attempts() throws StorageException {
        List<S3Location> tickets = new ArrayList<>();
        S3Location all = places.tickets();
        try {
            for (S3Object ticket : objects.list(all, all.key())) {
                if (!ticket.key().equals(places.jobTicket().key())) {
                    tickets.add(all.with(ticket.key()));
                }
            }
        } catch (SdkException e) {
            if (S3Errors.isAbsent(e)) {
                return List.of();
            }
            throw S3Errors.failure("Cannot look into " + all, all, e);
        }
        return tickets;
    }
}
