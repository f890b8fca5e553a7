package dev.jangada.storage.s3.output;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.support.DistinctFiles;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * One attempt to publish, remove or abort a job's output in S3. Owned by one thread. Other publishers of the same job
 * may run concurrently in other processes, including ones that the masters have given up on.
 *
 * <p>No lock is needed. A publisher makes data visible only by completing uploads that were started earlier. Each
 * upload completes at most once, and replaces only the object that the job found when it prepared. A publisher that
 * resumes after a long pause therefore has no upload left with which it could change the output.
 */
final class S3Publication {

    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final PendingUploadStore pendingUploads;
    private final S3ReplacedOutput oldOutput;
    private final Manifest committed;
    private final S3PublishStep.Observer observer;
    private final boolean allowsOtherFiles;

    S3Publication(
            S3OutputLayout layout,
            S3Objects objects,
            Manifest committed,
            S3PublishStep.Observer observer,
            boolean allowsOtherFiles) {
        this.allowsOtherFiles = allowsOtherFiles;
        this.layout = layout;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
        this.pendingUploads = new PendingUploadStore(layout, objects);
        this.oldOutput = new S3ReplacedOutput(layout, objects);
        this.committed = committed;
        this.observer = observer;
    }

    void run() throws StorageException {
        Optional<JobUploads> job = pendingUploads.job();
        if (!isPublished()) {
            if (job.isEmpty()) {
                throw layout.gone();
            }
            try {
                publish(job.get());
            } catch (StorageException e) {
                if (!isPublished()) { // Otherwise another publisher of this job finished first.
                    throw e;
                }
            }
        }
        if (job.isPresent()) {
            settle(job.get(), true);
            observer.after(S3PublishStep.SUCCESS_COMPLETED);
            clean(job.get());
        }
    }

    /** Implements {@link dev.jangada.storage.OutputArea#remove}. Deleting the old manifest is the commit point. */
    boolean remove() throws StorageException {
        JobUploads job = pendingUploads.job().orElse(null);
        if (job == null) {
            return false;
        }
        JobUploads.Replaced old = job.replaces();
        if (old != null && isRemoving()) {
            deleteOld(old);
        } else if (old != null && objects.head(layout.manifest()).isPresent()) {
            claim(job);
            unsettle(old);
            objects.putOnce(layout.removal(), tag());
            deleteOld(old);
        }
        endRemoval(job);
        return true;
    }

    private boolean isRemoving() throws StorageException {
        return objects.head(layout.removal()).isPresent();
    }

    /** Deletes the old output. The claim goes last, because it makes readers reject an output without a manifest. */
    private void deleteOld(JobUploads.Replaced old) throws StorageException {
        objects.deleteVersion(layout.manifest(), old.manifest());
        oldOutput.deleteParts(old, observer);
        objects.delete(layout.success(), layout::isOurs); // An abort may have written it meanwhile.
        objects.delete(layout.claim(), layout::isOurs);
        objects.delete(layout.removal()); // This must go before the copy of the old manifest, which a retry would need.
    }

    private void endRemoval(JobUploads job) throws StorageException {
        for (OpenUpload upload : job.all()) {
            uploads.abort(upload);
        }
        clean(job);
    }

    private void claim(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) { // Some stores do not apply If-Match atomically, so two jobs could both claim.
            uploads.complete(old.successor(), layout.mark(), tag(), null);
        }
        uploads.complete(job.claim(), layout.mark(), tag(), old == null ? null : old.claim());
        observer.after(S3PublishStep.CLAIMED);
    }

    /**
     * Undoes the work of all publishers, or finishes it if the output is already published. Returns whether it is
     * published.
     */
    boolean abort() throws StorageException {
        JobUploads job = pendingUploads.job().orElse(null);
        if (job == null) {
            pendingUploads.discard(Set.of(), false);
            return isPublished();
        }
        uploads.abort(job.manifest()); // From here on, no publisher can publish.
        uploads.abort(job.claim());
        if (isPublished()) {
            run();
            return true;
        }
        if (job.replaces() != null && isRemoving()) {
            remove();
            return false;
        }
        if (allowsOtherFiles && objects.head(layout.jobRecord()).isEmpty()) {
            return false; // The job has ended meanwhile. It may have succeeded, and its client deleted the manifest.
        }
        boolean isClaimed = isOurs(layout.claim());
        pendingUploads.discard(Set.of(), isClaimed);
        JobUploads.Replaced old = job.replaces();
        if (old == null) {
            objects.delete(layout.claim(), layout::isOurs);
        } else if (isClaimed) {
            objects.deleteVersion(layout.success(), old.success()); // A delayed publisher could delete it later.
            if (objects.head(layout.success()).isEmpty()) {
                settle(job, false);
            }
        }
        uploads.abort(job.success());
        removeSuccessor(job);
        objects.delete(layout.jobRecord());
        return false;
    }

    /**
     * Deletes the successor object. This is safe once the claim is replaced, or once this job can no longer replace it.
     */
    private void removeSuccessor(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) {
            uploads.abort(old.successor());
            objects.delete(old.successor().location(), layout::isOurs);
        }
    }

    /** Deletes the replaced parts and writes {@code _SUCCESS}. After that, another job may claim the output. */
    private void settle(JobUploads job, boolean isPublished) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        try {
            if (old != null && isPublished) {
                oldOutput.deleteParts(old, observer);
            }
            uploads.complete(job.success(), layout.mark(), old == null ? new byte[0] : tag(), null);
        } catch (StorageException e) {
            if (allowsOtherFiles && objects.head(layout.success()).isPresent()) {
                uploads.abort(job.success()); // The existing marker stays, and no delayed publisher can write one.
                return;
            }
            boolean wasSettled = isOurs(layout.success())
                    || objects.mark(layout.claim())
                            .filter(mark -> !layout.isOurs(mark))
                            .isPresent();
            if (!wasSettled) {
                throw e;
            }
        }
    }

    /** Returns content that no other job writes, so that the object's ETag is unique. */
    private byte[] tag() {
        return layout.mark().getBytes(StandardCharsets.UTF_8);
    }

    private boolean isPublished() throws StorageException {
        return isOurs(layout.manifest());
    }

    private boolean isOurs(S3Location location) throws StorageException {
        return objects.mark(location).equals(Optional.of(layout.mark()));
    }

    private void publish(JobUploads job) throws StorageException {
        List<PendingUploadStore.CommittedUpload> winners = new ArrayList<>();
        List<OpenUpload> copies = new ArrayList<>();
        DistinctFiles distinct = new DistinctFiles(layout.displayAs());
        List<List<PendingUploadStore.CommittedUpload>> byPart =
                ParallelRequests.each(committed.parts(), ParallelRequests.DEFAULT_PARALLELISM, pendingUploads::winners);
        for (int part = 0; part < byPart.size(); part++) {
            for (PendingUploadStore.CommittedUpload winner : byPart.get(part)) {
                if (distinct.add(committed.parts().get(part).name(), winner.file())) {
                    winners.add(winner);
                } else {
                    copies.add(winner.upload());
                }
            }
        }
        if (winners.size() > Math.max(PartFiles.MOST, committed.parts().size())) {
            throw layout.failed("it has more than " + PartFiles.MOST
                    + " files, one for each name in each part; use fewer names, or group the records by output name.");
        }
        Manifest manifest = distinct.manifest(committed);
        Set<String> published = manifest.parts().stream().map(PartSummary::name).collect(Collectors.toSet());
        Predicate<PendingUploadStore.CommittedUpload> isOmitted =
                winner -> !published.contains(winner.file().name());
        winners.stream().filter(isOmitted).forEach(winner -> copies.add(winner.upload()));
        winners.removeIf(isOmitted);
        ParallelRequests.each(copies, ParallelRequests.DEFAULT_PARALLELISM, copy -> {
            uploads.abort(copy);
            return copy;
        });
        if (allowsOtherFiles && objects.head(layout.manifest()).isPresent()) {
            throw layout.failed(
                    layout.manifest() + " is the manifest of another job; move it away and run the job again.");
        }

        JobUploads.Replaced old = job.replaces();
        claim(job);
        Set<String> oldKeys = old == null ? Set.of() : unsettle(old);
        ParallelRequests.each(winners, ParallelRequests.DEFAULT_PARALLELISM, winner -> {
            uploads.complete(winner.upload(), layout.mark(winner.file().attempt()));
            observer.after(S3PublishStep.PART_COMPLETED);
            return winner;
        });
        inspect(manifest, oldKeys);
        observer.after(S3PublishStep.PARTS_COMPLETED);
        uploads.complete(
                job.manifest(), layout.mark(), ManifestJson.encode(manifest), old == null ? null : old.manifest());
        observer.after(S3PublishStep.MANIFEST_COMPLETED);
    }

    /**
     * Deletes the old {@code _SUCCESS}, because a listing will soon show new parts too. Returns the keys of the old
     * parts.
     */
    private Set<String> unsettle(JobUploads.Replaced old) throws StorageException {
        Manifest manifest = oldOutput.manifest(old);
        oldOutput.checkUnchanged(manifest);
        objects.deleteVersion(layout.success(), old.success());
        observer.after(S3PublishStep.OLD_SUCCESS_DELETED);
        return manifest.parts().stream()
                .map(part -> layout.part(part.name()).key())
                .collect(Collectors.toSet());
    }

    /**
     * Checks that the output has exactly the expected objects, because readers treat every object as a part. The store
     * has already verified their checksums.
     */
    private void inspect(Manifest manifest, Set<String> oldKeys) throws StorageException {
        Map<String, Long> expected = new HashMap<>();
        manifest.parts().forEach(part -> expected.put(layout.part(part.name()).key(), part.bytes()));
        try {
            for (S3Object object : objects.list(layout.output(), layout.output().key())) {
                Long bytes = expected.remove(object.key());
                boolean isOther = allowsOtherFiles
                        || oldKeys.contains(object.key())
                        || (layout.isAuxiliary(object)
                                && !object.key().equals(layout.success().key()));
                if (bytes == null ? !isOther : !bytes.equals(object.size())) {
                    throw layout.failed(layout.output().with(object.key()) + " is there with " + object.size()
                            + " bytes, which the job has not written; find out which program wrote it, and"
                            + " run the job again.");
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot list the output " + layout.displayAs(), layout.output(), e);
        }
        if (!expected.isEmpty()) {
            throw layout.failed(expected.keySet().iterator().next()
                    + " was removed during publication; find out what removed it, and run the job again.");
        }
    }

    /**
     * Deletes the job's private objects. The output stays published even if this fails. A job whose output may contain
     * other files must not succeed before they are gone: its client may delete the manifest, and a delayed abort that
     * found the upload records would then delete the parts.
     */
    private void clean(JobUploads job) throws StorageException {
        Set<S3Location> winners = committed.parts().stream()
                .map(part -> layout.attemptRecord(part.name(), part.attempt()))
                .collect(Collectors.toUnmodifiableSet());
        try {
            removeSuccessor(job);
            pendingUploads.discard(winners, false);
            observer.after(S3PublishStep.ATTEMPTS_CLEANED);
            objects.delete(layout.jobRecord());
            observer.after(S3PublishStep.CLEANED);
        } catch (StorageException leavesRecords) {
            if (allowsOtherFiles) {
                throw leavesRecords;
            }
            // The remaining objects are hidden, and their names identify the job.
        }
    }
}
