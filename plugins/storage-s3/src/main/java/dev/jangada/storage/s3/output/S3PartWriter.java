package dev.jangada.storage.s3.output;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.client.UploadStream;
import java.util.List;

/**
 * Uploads an attempt's part to its final key, and leaves the upload open for the publisher. Owned by the attempt's
 * thread.
 */
final class S3PartWriter implements PartWriter {

    private final PendingUploadStore pendingUploads;
    private final String partName;
    private final int attempt;
    private final UploadStream stream;
    private boolean committed;

    S3PartWriter(S3OutputLayout layout, S3Objects objects, String partName, int attempt) throws StorageException {
        this.pendingUploads = new PendingUploadStore(layout, objects);
        this.partName = partName;
        this.attempt = attempt;
        this.stream = new UploadStream(
                new S3Uploads(objects),
                layout.part(PartNames.tagged(partName, pendingUploads.suffix())),
                layout.mark(attempt));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws StorageException {
        stream.write(bytes, offset, length);
    }

    @Override
    public PartSummary commit(long records) throws StorageException {
        OpenUpload upload = stream.finish(records);
        pendingUploads.commit(partName, attempt, List.of(upload));
        committed = true;
        OpenUpload.Content content = upload.content();
        return new PartSummary(partName, attempt, records, content.bytes(), content.crc32c());
    }

    @Override
    public void close() throws StorageException {
        if (!committed) {
            stream.abort();
        }
    }
}
