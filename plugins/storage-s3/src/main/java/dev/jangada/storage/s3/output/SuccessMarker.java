package dev.jangada.storage.s3.output;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import java.util.List;

/**
 * Writes {@code _SUCCESS} for a job that holds the claim. A put would not do: a delayed publisher could send it while
 * a later job replaces the parts. All publishers of the job therefore share one upload. Thread-safe.
 */
final class SuccessMarker {

    /** The number of uploads that may be lost, as to a lifecycle rule, before a job gives up. */
    private static final int MAX_UPLOADS = 10;

    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final S3Uploads uploads;

    SuccessMarker(S3OutputLayout layout, S3Objects objects) {
        this.layout = layout;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
    }

    /** Writes the marker, unless there is one or the job has ended. The marker of a replaced output must be gone. */
    void write(JobUploads job) throws StorageException {
        byte[] content = job.replaces() == null ? new byte[0] : layout.uniqueContent();
        OpenUpload prepared = job.success();
        if (prepared != null && job.replaces() != null) {
            uploads.abort(prepared); // S3 does not complete an upload that is older than a delete of its key.
        } else if (prepared != null && complete(prepared, content)) {
            return;
        }
        for (int number = 1; number <= MAX_UPLOADS; number++) {
            S3Location record = layout.successRecord(number);
            OpenUpload shared = agree(record);
            if (!isDue()) {
                uploads.abort(shared);
                objects.delete(record);
                return;
            } else if (complete(shared, content)) {
                return;
            }
        }
        throw layout.failed("the store keeps losing the upload of " + layout.success()
                + "; find out what aborts it, delete the output, and run the job again.");
    }

    /** Returns the upload that a record names. Starts one if this is the first publisher to ask. */
    private OpenUpload agree(S3Location record) throws StorageException {
        OpenUpload mine = uploads.begin(layout.success(), layout.mark());
        byte[] there = objects.putOnce(record, new PendingUploads(List.of(mine)).encode());
        OpenUpload shared = PendingUploads.decode(there, record).uploads().get(0);
        if (!shared.equals(mine)) {
            uploads.abort(mine);
        }
        return shared;
    }

    /**
     * Returns whether the job has yet to write the marker. If so, its cleanup has not begun, and will abort every
     * upload that is recorded by now. The marker is read first: a later job deletes it only after it has the claim.
     */
    private boolean isDue() throws StorageException {
        return objects.head(layout.success()).isEmpty()
                && objects.mark(layout.claim()).filter(layout::isOurs).isPresent()
                && objects.head(layout.jobRecord()).isPresent();
    }

    /** Returns whether there is a marker, or false if the upload is lost. The upload is closed in both cases. */
    private boolean complete(OpenUpload upload, byte[] content) throws StorageException {
        try {
            uploads.complete(upload, layout.mark(), content, null);
            return true;
        } catch (StorageException e) {
            boolean exists = objects.head(layout.success()).isPresent();
            if (!exists && !S3Uploads.isLost(e)) {
                throw e;
            }
            uploads.abort(upload);
            return exists;
        }
    }
}
