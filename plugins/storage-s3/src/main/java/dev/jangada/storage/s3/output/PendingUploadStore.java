package dev.jangada.storage.s3.output;

import dev.jangada.common.Checksums;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.client.S3Versions;
import dev.jangada.storage.support.ParallelRequests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Writes, reads and discards the {@link PendingUploads upload records} of a job and its attempts. */
final class PendingUploadStore {
    private final S3OutputLayout layout;
    private final S3Objects objects;

    PendingUploadStore(S3OutputLayout layout, S3Objects objects) {
        this.layout = layout;
        this.objects = objects;
    }

    Optional<PendingUploads> read(S3Location location) throws StorageException {
        Optional<byte[]> bytes = objects.get(location);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(PendingUploads.decode(bytes.get(), location));
    }

    /**
     * Stores an attempt's upload record.
     *
     * @return the record's checksum
     * @throws StorageException if the job has ended
     */
    int commit(String partName, int attempt, List<OpenUpload> uploaded) throws StorageException {
        S3Location location = layout.attemptRecord(partName, attempt);
        byte[] pending = new PendingUploads(uploaded).encode();
        if (!Arrays.equals(objects.putOnce(location, pending), pending)) {
            throw StorageException.temporary(
                    "Attempt " + attempt + " of " + partName + " was started before; start another attempt.", null);
        }
        if (objects.head(layout.jobRecord()).isEmpty()) { // The abort missed this record.
            objects.delete(location);
            throw layout.gone();
        }
        return Checksums.crc32c(pending);
    }

    /**
     * Returns the files of a committed part, with their uploads.
     *
     * @throws StorageException if they do not match the summary that the masters committed
     */
    List<CommittedUpload> winners(PartSummary part) throws StorageException {
        S3Location location = layout.attemptRecord(part.name(), part.attempt());
        byte[] bytes = objects.get(location)
                .orElseThrow(
                        () -> layout.failed(location + " is lost; find out what removed it, and run the job again."));
        List<OpenUpload> uploads = PendingUploads.decode(bytes, location).uploads();
        boolean isFile = !PartNames.isList(part.name())
                && uploads.size() == 1
                && List.of(layout.part(part.name()), layout.part(PartNames.tagged(part.name(), layout.suffix())))
                        .contains(uploads.get(0).location());
        long length = 0;
        List<CommittedUpload> winners = new ArrayList<>();
        for (OpenUpload upload : uploads) {
            OpenUpload.Content content = upload.content();
            length += content.bytes();
            String name =
                    upload.location().key().substring(layout.output().key().length());
            winners.add(new CommittedUpload(
                    new PartSummary(name, part.attempt(), content.records(), content.bytes(), content.crc32c()),
                    upload));
        }
        if (length != part.bytes()
                || part.crc32c() != (isFile ? uploads.get(0).content().crc32c() : Checksums.crc32c(bytes))) {
            throw layout.failed(
                    location + " does not match the report of attempt " + part.attempt() + "; run the job again.");
        }
        return winners;
    }

    /**
     * A file of the output, and the upload that will become it.
     *
     * @param file the file's entry in the manifest
     */
    record CommittedUpload(PartSummary file, OpenUpload upload) {}

    /** Returns the suffix of the job's part names, which is empty unless the job replaces an output or partitions. */
    String suffix() throws StorageException {
        PendingUploads own = read(layout.jobRecord()).orElseThrow(layout::gone);
        return own.uploads().isEmpty() || !own.replaces().isEmpty() ? layout.suffix() : "";
    }

    /** Returns the job's own uploads, or empty if the job is not prepared, has ended, or changes a table. */
    Optional<JobUploads> job() throws StorageException {
        return read(layout.jobRecord()).filter(own -> !own.uploads().isEmpty()).map(JobUploads::of);
    }

    /**
     * Aborts the uploads of all uncommitted attempts, and deletes all private objects except the job's own record.
     *
     * @param winners the upload records of the attempts whose objects are in the output
     * @param deletesObjects whether to also delete objects that the other attempts' uploads have become
     */
    void discard(Set<S3Location> winners, boolean deletesObjects) throws StorageException {
        S3Uploads uploads = new S3Uploads(objects);
        uploads.abortAll(layout.storedPrefix());
        ParallelRequests.each(privateObjects(), ParallelRequests.DEFAULT_PARALLELISM, pending -> {
            if (layout.isUploadRecord(pending) && !winners.contains(pending)) {
                for (OpenUpload upload :
                        read(pending).map(PendingUploads::uploads).orElse(List.of())) {
                    uploads.abort(upload);
                    if (deletesObjects && !upload.location().equals(layout.success())) {
                        objects.delete(upload.location(), layout::isOurs);
                    }
                }
            }
            objects.delete(pending);
            return pending;
        });
    }

    /** Deletes the job's own record, which must be its last private object. */
    void endJob() throws StorageException {
        new S3Versions(objects).deleteLast(layout.jobRecord(), layout.privatePrefix());
    }

    /** Lists the private objects, apart from the job's own record. */
    List<S3Location> privateObjects() throws StorageException {
        List<S3Location> pendingUploads = new ArrayList<>();
        S3Location all = layout.privatePrefix();
        try {
            for (S3Object pending : objects.list(all, all.key())) {
                if (!pending.key().equals(layout.jobRecord().key())) {
                    pendingUploads.add(all.with(pending.key()));
                }
            }
        } catch (SdkException e) {
            if (S3Errors.isAbsent(e)) {
                return List.of();
            }
            throw S3Errors.failure("Cannot list " + all, all, e);
        }
        return pendingUploads;
    }
}
