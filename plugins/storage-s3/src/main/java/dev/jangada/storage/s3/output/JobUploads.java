package dev.jangada.storage.s3.output;

import dev.jangada.storage.s3.client.OpenUpload;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The uploads that belong to the job itself, started before its first task. Once the manifest's upload is aborted, no
 * publisher can publish the output.
 *
 * @param claim the object that reserves the output for this job
 * @param manifest the object that lists the parts
 * @param success the object that marks the output as complete for readers that ignore manifests; a job that replaces
 *     an output needs none, because it must start this upload after it has deleted the old object
 * @param replaces the existing output that the job will replace, if any
 */
record JobUploads(
        OpenUpload claim,
        OpenUpload manifest,
        @Nullable OpenUpload success,
        @Nullable Replaced replaces) {

    /**
     * Identifies an existing output by the ETags of its claim, manifest and success marker.
     *
     * @param success empty if the output has no marker
     * @param successor an upload that only one of the jobs that found this output can complete
     */
    record Replaced(String claim, String manifest, String success, OpenUpload successor) {}

    static JobUploads of(PendingUploads pending) {
        List<OpenUpload> uploads = pending.uploads();
        List<String> etags = pending.replaces();
        OpenUpload third = uploads.get(2);
        if (etags.isEmpty()) {
            return new JobUploads(uploads.get(0), uploads.get(1), third, null);
        }
        OpenUpload successor = uploads.get(uploads.size() - 1);
        return new JobUploads(
                uploads.get(0),
                uploads.get(1),
                third.equals(successor) ? null : third,
                new Replaced(etags.get(0), etags.get(1), etags.get(2), successor));
    }

    List<OpenUpload> all() {
        return Stream.of(claim, manifest, success, replaces == null ? null : replaces.successor())
                .filter(Objects::nonNull)
                .toList();
    }

    PendingUploads toPendingUploads() {
        return new PendingUploads(
                all(),
                replaces == null ? List.of() : List.of(replaces.claim(), replaces.manifest(), replaces.success()));
    }
}
