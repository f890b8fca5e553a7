package dev.jangada.storage.s3.output;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.support.JsonFile;
import java.util.List;
import java.util.Optional;

/**
 * What the masters have committed for a job. A publisher stores it before it claims the output, so that any process
 * can finish the publication.
 *
 * @param allowsOtherFiles whether the output may contain objects that the job has not written
 */
record PublishPlan(
        JobIdentity job, String definition, List<Part> parts, List<Manifest.Table> tables, boolean allowsOtherFiles) {

    private static final JsonFile<PublishPlan> FILE =
            new JsonFile<>(PublishPlan.class, JsonFile.Style.COMPACT, "delete the output, and run the job again");

    /** A committed part. The stored form of a summary lacks the attempt. */
    record Part(PartSummary summary, int attempt) {}

    static PublishPlan of(Manifest committed, boolean allowsOtherFiles) {
        List<Part> parts = committed.parts().stream()
                .map(part -> new Part(part, part.attempt()))
                .toList();
        return new PublishPlan(committed.owner(), committed.definition(), parts, committed.tables(), allowsOtherFiles);
    }

    static Optional<PublishPlan> read(S3OutputLayout layout, S3Objects objects) throws StorageException {
        Optional<byte[]> bytes = objects.get(layout.plan());
        return bytes.isEmpty()
                ? Optional.empty()
                : Optional.of(FILE.decode(bytes.get(), layout.plan().toString()));
    }

    void store(S3OutputLayout layout, S3Objects objects) throws StorageException {
        objects.putOnce(layout.plan(), FILE.encode(this));
    }

    Manifest committed() {
        List<PartSummary> summaries = parts.stream()
                .map(part -> new PartSummary(
                        part.summary().name(),
                        part.attempt(),
                        part.summary().records(),
                        part.summary().bytes(),
                        part.summary().crc32c()))
                .toList();
        return new Manifest(job, definition, summaries, tables);
    }
}
