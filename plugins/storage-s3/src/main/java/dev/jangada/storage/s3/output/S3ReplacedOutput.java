package dev.jangada.storage.s3.output;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Validates and deletes the output that a job replaces. Deletes only objects that the old manifest lists. Thread-safe.
 */
final class S3ReplacedOutput {
    private final S3OutputLayout layout;
    private final S3Objects objects;

    S3ReplacedOutput(S3OutputLayout layout, S3Objects objects) {
        this.layout = layout;
        this.objects = objects;
    }

    /**
     * Records the identity of the existing output. The claim is read first, so any later change by another job makes
     * this job's claim fail.
     *
     * @throws StorageException if the output may not be replaced
     */
    JobUploads.Replaced note() throws StorageException {
        HeadObjectResponse claim =
                objects.head(layout.claim()).orElseThrow(() -> refused("it is not itself the output of a job"));
        HeadObjectResponse success = objects.head(layout.success())
                .filter(head -> S3Objects.mark(head).equals(S3Objects.mark(claim)))
                .orElseThrow(this::unsettled);
        String etag =
                objects.head(layout.manifest()).orElseThrow(this::unsettled).eTag();
        byte[] bytes = objects.get(layout.manifest()).orElseThrow(this::unsettled);
        Manifest manifest = ManifestJson.decode(bytes, layout.manifest().toString());
        layout.job()
                .principal()
                .checkMayChange(
                        "The output " + layout.displayAs(),
                        manifest.owner().principal().name());
        checkNothingElse(manifest);
        checkUnchanged(manifest);
        objects.putOnce(layout.oldManifest(etag), bytes);
        OpenUpload successor = new S3Uploads(objects).begin(layout.successor(claim.eTag()), layout.mark());
        return new JobUploads.Replaced(claim.eTag(), etag, success.eTag(), successor);
    }

    private void checkNothingElse(Manifest manifest) throws StorageException {
        Set<String> names = manifest.parts().stream().map(PartSummary::name).collect(Collectors.toSet());
        S3Location output = layout.output();
        try {
            for (S3Object object : objects.list(output, output.key())) {
                String name = object.key().substring(output.key().length());
                if (!layout.isAuxiliary(object) && !names.contains(name)) {
                    throw refused("it holds " + name + ", which its manifest does not name");
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list the output " + layout.displayAs(), output, e);
        }
    }

    /** Checks that no part has changed. A rewritten object loses its mark, even if its length is the same. */
    void checkUnchanged(Manifest manifest) throws StorageException {
        ParallelRequests.each(manifest.parts(), ParallelRequests.DEFAULT_PARALLELISM, part -> {
            Optional<HeadObjectResponse> head = objects.head(layout.part(part.name()));
            if (head.isPresent()
                    && (head.get().contentLength() != part.bytes() || !isOf(manifest, S3Objects.mark(head.get())))) {
                throw refused("its " + part.name() + " was changed after the job had written it");
            }
            return part;
        });
    }

    private boolean isOf(Manifest manifest, String mark) {
        return new S3OutputLayout(layout.output(), layout.displayAs(), manifest.owner()).isOurs(mark);
    }

    /** Returns the copy of the old manifest that {@link #note} stored. */
    Manifest manifest(JobUploads.Replaced old) throws StorageException {
        S3Location copy = layout.oldManifest(old.manifest());
        return ManifestJson.decode(
                objects.get(copy)
                        .orElseThrow(() ->
                                layout.failed(copy + " is lost; find out what removed it, and run the job again.")),
                copy.toString());
    }

    void deleteParts(JobUploads.Replaced old, S3PublishStep.Observer observer) throws StorageException {
        Manifest manifest = manifest(old);
        ParallelRequests.each(manifest.parts(), ParallelRequests.DEFAULT_PARALLELISM, part -> {
            objects.delete(layout.part(part.name()), mark -> isOf(manifest, mark));
            observer.after(S3PublishStep.OLD_PART_DELETED);
            return part;
        });
    }

    private StorageException refused(String reason) {
        return StorageException.permanent("The output " + layout.displayAs() + " exists, and " + reason
                + "; --overwrite replaces only the output of a single job: move it away, or choose another.");
    }

    private StorageException unsettled() {
        return StorageException.permanent("The output " + layout.displayAs()
                + " is not complete: wait for the publishing job, which " + layout.claim()
                + " names. If that job was killed, choose another output, or delete this one when you no longer"
                + " need it. If it has a "
                + OutputArea.MANIFEST + ", jobs can still read it.");
    }
}
