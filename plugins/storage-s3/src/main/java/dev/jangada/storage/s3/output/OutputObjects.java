package dev.jangada.storage.s3.output;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.output.PendingUploadStore.CommittedUpload;
import dev.jangada.storage.support.DistinctFiles;
import dev.jangada.storage.support.ParallelRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects that the committed parts of a job become.
 *
 * @param manifest the manifest to publish
 * @param published the uploads of the files that the manifest lists
 * @param omitted the uploads of copies, and of files of a table that have no rows
 */
record OutputObjects(Manifest manifest, List<CommittedUpload> published, List<OpenUpload> omitted) {

    /** Reads the upload records of the committed attempts. Every publisher gets the same result. */
    static OutputObjects of(Manifest committed, S3OutputLayout layout, PendingUploadStore pendingUploads)
            throws StorageException {
        List<CommittedUpload> winners = new ArrayList<>();
        List<OpenUpload> omitted = new ArrayList<>();
        DistinctFiles distinct = new DistinctFiles(layout.displayAs());
        List<List<CommittedUpload>> byPart =
                ParallelRequests.each(committed.parts(), ParallelRequests.DEFAULT_PARALLELISM, pendingUploads::winners);
        for (int part = 0; part < byPart.size(); part++) {
            for (CommittedUpload winner : byPart.get(part)) {
                if (distinct.add(committed.parts().get(part).name(), winner.file())) {
                    winners.add(winner);
                } else {
                    omitted.add(winner.upload());
                }
            }
        }
        if (winners.size() > Math.max(PartFiles.MOST, committed.parts().size())) {
            throw layout.failed("it has more than " + PartFiles.MOST
                    + " files, one for each name in each part; use fewer names, or group the records by output name.");
        }
        Manifest manifest = distinct.manifest(committed);
        Set<String> listed = manifest.parts().stream().map(PartSummary::name).collect(Collectors.toSet());
        Predicate<CommittedUpload> isOmitted =
                winner -> !listed.contains(winner.file().name());
        winners.stream().filter(isOmitted).forEach(winner -> omitted.add(winner.upload()));
        winners.removeIf(isOmitted);
        return new OutputObjects(manifest, winners, omitted);
    }
}
