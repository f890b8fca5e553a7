package dev.jangada.storage.s3;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import java.util.List;

/** Uploads an attempt's part to its final key, and leaves the upload open. Owned by the attempt's thread. */
final class S3PartWriter implements PartWriter {

    private final S3Tickets tickets;
    private final String partName;
    private final int attempt;
    private final UploadStream stream;
    private boolean committed;

    S3PartWriter(S3Places places, S3Objects objects, String partName, int attempt) throws StorageException {
        this.tickets = new S3Tickets(places, objects);
        this.partName = partName;
        this.attempt = attempt;
        this.stream = new UploadStream(
                new S3Uploads(objects), places.part(partName + tickets.suffix()), places.mark(attempt));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws StorageException {
        stream.write(bytes, offset, length);
    }

    @Override
    public PartSummary commit(long records) throws StorageException {
        OpenUpload upload = stream.finish(records);
        tickets.commit(partName, attempt, List.of(upload));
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
