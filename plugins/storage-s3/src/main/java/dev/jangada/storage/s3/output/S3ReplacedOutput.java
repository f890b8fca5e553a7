package dev.jangada.storage.s3.output;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.support.JsonFile;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.storage.table.ChangeLog;
import dev.jangada.storage.table.Inventory;
import dev.jangada.storage.table.TablePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Validates and deletes the output that a job replaces. Deletes only objects that old manifests list. Thread-safe.
 */
final class S3ReplacedOutput {
    private static final JsonFile<OldTable> TABLE =
            new JsonFile<>(OldTable.class, JsonFile.Style.COMPACT, "delete the output, and run the job again");

    private final S3OutputLayout layout;
    private final S3Objects objects;

    /** The objects of a table whose partitions have manifests of their own. */
    private record OldTable(List<StoredFile> files) {}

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
        Optional<S3OutputLayout> claimant = layout.ofOtherJob(S3Objects.mark(claim));
        if (claimant.isPresent() && objects.head(claimant.get().jobRecord()).isPresent()) {
            throw unsettled();
        }
        String success = etag(layout.success());
        String etag =
                objects.head(layout.manifest()).orElseThrow(this::unsettled).eTag();
        byte[] bytes = objects.get(layout.manifest()).orElseThrow(this::unsettled);
        Manifest manifest = ManifestJson.decode(bytes, layout.manifest().toString());
        checkMayChange(manifest.owner());
        List<StoredFile> ofTable = check(manifest);
        if (!ofTable.isEmpty()) {
            objects.putOnce(layout.oldTable(etag), TABLE.encode(new OldTable(ofTable)));
        }
        objects.putOnce(layout.oldManifest(etag), bytes);
        OpenUpload successor = new S3Uploads(objects).begin(layout.successor(claim.eTag()), layout.mark());
        return new JobUploads.Replaced(claim.eTag(), etag, success, successor);
    }

    /** Returns the ETag of an object, or an empty string if there is no object. */
    private String etag(S3Location location) throws StorageException {
        return objects.head(location).map(HeadObjectResponse::eTag).orElse("");
    }

    /** Checks that the job's user may change the output, if one is published. */
    void checkOwner() throws StorageException {
        Optional<JobIdentity> owner = objects.get(layout.manifest()).flatMap(ManifestJson::ownerOf);
        if (owner.isPresent()) {
            checkMayChange(owner.get());
        }
    }

    private void checkMayChange(JobIdentity owner) throws StorageException {
        layout.job()
                .principal()
                .checkMayChange(
                        "The output " + layout.displayAs(), owner.principal().name());
    }

    /** Checks that nothing has changed since {@link #note}. */
    void checkAsNoted(JobUploads.Replaced old) throws StorageException {
        if (!etag(layout.claim()).equals(old.claim())
                || !etag(layout.manifest()).equals(old.manifest())
                || !List.of("", old.success()).contains(etag(layout.success()))) {
            throw layout.failed("another job or program has replaced or removed it since this job began;"
                    + " choose another output, or run the job again.");
        }
        Manifest manifest = copy(old)
                .orElseThrow(() -> layout.failed(layout.oldManifest(old.manifest())
                        + " is lost; find out what removed it, and run the job again."));
        if (!check(manifest).equals(ofTable(old))) {
            throw layout.failed("another job has changed its partitions since this job began; run the job again.");
        }
    }

    /** Checks the objects of the output. Returns them if some are in partitions with manifests of their own. */
    private List<StoredFile> check(Manifest manifest) throws StorageException {
        Optional<String> other = firstUnlisted(manifest);
        if (other.isEmpty()) {
            checkUnchanged(manifest);
            return List.of();
        } else if (!TablePaths.isPartition(PartNames.output(other.get()))) {
            throw refused("it holds " + other.get() + ", which its manifest does not name");
        }
        Inventory all = Inventory.of(table());
        if (all.problem().isPresent()) {
            throw refused(all.problem().get());
        }
        return all.files().stream()
                .filter(file -> !PartNames.isReserved(file.name()))
                .toList();
    }

    private S3Table table() {
        return new S3Table(objects, layout.output());
    }

    private List<StoredFile> ofTable(JobUploads.Replaced old) throws StorageException {
        S3Location list = layout.oldTable(old.manifest());
        Optional<byte[]> bytes = objects.get(list);
        return bytes.isEmpty()
                ? List.of()
                : TABLE.decode(bytes.get(), list.toString()).files();
    }

    /** Returns whether the output has a manifest and all its parts. */
    boolean isWhole() throws StorageException {
        Optional<Manifest> manifest = read(layout.manifest());
        return manifest.isPresent()
                && ParallelRequests.each(
                                manifest.get().parts(),
                                ParallelRequests.DEFAULT_PARALLELISM,
                                part -> objects.head(layout.part(part.name())))
                        .stream()
                        .allMatch(Optional::isPresent);
    }

    private Optional<String> firstUnlisted(Manifest manifest) throws StorageException {
        Set<String> names = manifest.parts().stream().map(PartSummary::name).collect(Collectors.toSet());
        S3Location output = layout.output();
        try {
            for (S3Object object : objects.list(output, output.key())) {
                String name = object.key().substring(output.key().length());
                if (!layout.isAuxiliary(object) && !names.contains(name) && !ChangeLog.holds(name)) {
                    return Optional.of(name);
                }
            }
            return Optional.empty();
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list the output " + layout.displayAs(), output, e);
        }
    }

    /** Checks that no part has changed. A rewritten object loses its mark, even if its length is the same. */
    private void checkUnchanged(Manifest manifest) throws StorageException {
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
    private Optional<Manifest> copy(JobUploads.Replaced old) throws StorageException {
        return read(layout.oldManifest(old.manifest()));
    }

    private Optional<Manifest> read(S3Location location) throws StorageException {
        Optional<byte[]> bytes = objects.get(location);
        return bytes.isEmpty() ? Optional.empty() : Optional.of(ManifestJson.decode(bytes.get(), location.toString()));
    }

    /** Deletes the old parts. Does nothing once the job's cleanup has deleted the copy of their manifest. */
    void deleteParts(JobUploads.Replaced old, S3PublishStep.Observer observer) throws StorageException {
        Manifest manifest = copy(old).orElse(null);
        if (manifest == null) {
            return;
        }
        List<StoredFile> files = new ArrayList<>(ofTable(old));
        int listed = files.size();
        table().visit(ChangeLog.DIRECTORY, any -> false, file -> !ChangeLog.holds(file.name()) || files.add(file));
        // No job changes the table while this one has not ended, so until then the log is that of the old table.
        if (files.size() > listed && objects.head(layout.jobRecord()).isEmpty()) {
            return;
        }
        ParallelRequests.each(files, ParallelRequests.DEFAULT_PARALLELISM, file -> {
            objects.deleteVersion(layout.part(file.name()), file.version());
            return file;
        });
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
                + " is not complete: if the job that " + layout.claim()
                + " names is publishing there, run this job again. Otherwise choose another output, or delete this"
                + " one when you no longer need it.");
    }
}
