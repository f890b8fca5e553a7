package dev.jangada.storage.s3.output;

import dev.jangada.storage.s3.client.OpenUpload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The uploads of a job itself, begun before its first task. Who ends that of the manifest has made sure that no publisher, however
 * late, publishes the output.
 *
 * @param claim says that no other job publishes there
 * @param manifest lists the parts
 * @param success says to readers that don't know manifests that the output is complete
 * @param replaces the output that the job has found and is to replace, if any
 */
record JobUploads(
        OpenUpload claim,
        OpenUpload manifest,
        OpenUpload success,
        @Nullable Replaced replaces) {

    /**
     * Identifies an old output by the ETags of these three objects.
     *
     * @param successor of all jobs that have found this output, only one can complete its upload to this key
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
