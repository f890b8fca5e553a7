package dev.jangada.storage.s3.output;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.support.JsonFile;
import java.util.List;

/**
 * An <em>upload record</em>: a stored list of open uploads, which lets a publisher complete them or an abort cancel
 * them.
 *
 * @param uploads the uploads, in an order that the writer chooses
 * @param replaces the ETags of the objects that the first uploads will replace; empty if they replace nothing
 */
record PendingUploads(List<OpenUpload> uploads, List<String> replaces) {

    private static final JsonFile<PendingUploads> FILE =
            new JsonFile<>(PendingUploads.class, JsonFile.Style.COMPACT, "run the job again");

    /** Copies the lists. */
    PendingUploads {
        uploads = List.copyOf(uploads);
        replaces = List.copyOf(replaces);
    }

    PendingUploads(List<OpenUpload> uploads) {
        this(uploads, List.of());
    }

    byte[] encode() {
        return FILE.encode(this);
    }

    /**
     * Parses the output of {@link #encode}.
     *
     * @throws StorageException if the bytes are anything else
     */
    static PendingUploads decode(byte[] bytes, S3Location location) throws StorageException {
        PendingUploads pending = FILE.decode(bytes, location.toString());
        for (OpenUpload upload : pending.uploads) {
            if (!upload.location().bucket().equals(location.bucket())) {
                throw FILE.damaged(location.toString(), "it names another bucket", null);
            }
        }
        return pending;
    }
}
