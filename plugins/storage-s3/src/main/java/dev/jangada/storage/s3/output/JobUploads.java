package dev.jangada.storage.s3.output;

import dev.jangada.storage.s3.client.OpenUpload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The uploads that belong to the job itself, started before its first task. Once the manifest's upload is aborted, no
 * publisher can publish the output.
 *
 * @param claim the object that reserves the output for this job
 * @param manifest the object that lists the parts
 * @param success the object that marks the output as complete for readers that ignore manifests
 * @param replaces the existing output that the job will replace, if any
 */
record JobUploads(
        OpenUpload claim,
        OpenUpload manifest,
        OpenUpload success,
        @Nullable Replaced replaces) {

    /**
     * Identifies an existing output by the ETags of its claim, manifest and success marker.
     *
     * @param successor an upload that only one of the jobs that found this output can complete
     */
    record Replaced(String claim, String manifest, String success, OpenUpload successor) {}

    static JobUploads of(PendingUploads pending) {
        List<OpenUpload> uploads = pending.uploads();
        List<String> etags = pending.replaces();
        return new JobUploads(
                uploads.get(0),
                uploads.get(1),
                uploads.get(2),
                etags.isEmpty() ? null : new Replaced(etags.get(0), etags.get(1), etags.get(2), uploads.get(3)));
    }

    List<OpenUpload> all() {
        return replaces == null
                ? List.of(claim, manifest, success)
                : List.of(claim, manifest, success, replaces.successor());
    }

    PendingUploads toPendingUploads() {
        return new PendingUploads(
                all(),
                replaces == null ? List.of() : List.of(replaces.claim(), replaces.manifest(), replaces.success()));
    }
}
