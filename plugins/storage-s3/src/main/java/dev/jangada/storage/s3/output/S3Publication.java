package dev.jangada.storage.s3.output;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Errors;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * One attempt to publish, remove or abort a job's output in S3. Owned by one thread. Other publishers of the same job
 * may run concurrently in other processes, including ones that the masters have given up on, and later jobs.
 *
 * <p>No lock is needed. A publisher makes data visible only by completing uploads that all publishers share. Each
 * upload completes at most once, and replaces only the object that the job found when it prepared. A publisher that
 * resumes after a long pause therefore has no upload left with which it could change the output.
 *
 * <p>Deletes cannot be stopped in that way. A job therefore deletes an old output only after it has the claim, and from
 * then on every publisher and every abort goes forward.
 */
final class S3Publication {

    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final PendingUploadStore pendingUploads;
    private final S3ReplacedOutput oldOutput;
    private final S3PublishStep.Observer observer;
    private final boolean allowsOtherFiles;

    S3Publication(S3OutputLayout layout, S3Objects objects, S3PublishStep.Observer observer, boolean allowsOtherFiles) {
        this.allowsOtherFiles = allowsOtherFiles;
        this.layout = layout;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
        this.pendingUploads = new PendingUploadStore(layout, objects);
        this.oldOutput = new S3ReplacedOutput(layout, objects);
        this.observer = observer;
    }

    /** Implements {@link dev.jangada.storage.OutputArea#publish}. */
    void publish(Manifest committed) throws StorageException {
        JobUploads job = pendingUploads.job().orElse(null);
        if (isPublished()) {
            if (job != null) {
                finishPublished(job);
            }
            return;
        } else if (job == null) {
            throw layout.gone();
        }
        try {
            makeVisible(job, committed);
        } catch (StorageException e) {
            if (!isPublished()) { // Otherwise another publisher of this job finished first.
                discardIfEnded();
                throw e;
            }
        }
        settle(
                job,
                committed.parts().stream()
                        .map(part -> layout.attemptRecord(part.name(), part.attempt()))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Publishes what an earlier publisher has planned. Returns false if there is no plan. */
    boolean resume() throws StorageException {
        Optional<PublishPlan> plan = PublishPlan.read(layout, objects);
        if (plan.isPresent()) {
            new S3Publication(layout, objects, observer, plan.get().allowsOtherFiles())
                    .publish(plan.get().committed());
        }
        return plan.isPresent();
    }

    private void makeVisible(JobUploads job, Manifest committed) throws StorageException {
        OutputObjects files = OutputObjects.of(committed, layout, pendingUploads);
        byte[] manifest = ManifestJson.encode(files.manifest());
        ParallelRequests.each(files.omitted(), ParallelRequests.DEFAULT_PARALLELISM, upload -> {
            uploads.abort(upload);
            return upload;
        });
        if (allowsOtherFiles && objects.head(layout.manifest()).isPresent()) {
            throw layout.failed(
                    layout.manifest() + " is the manifest of another job; move it away and run the job again.");
        }
        JobUploads.Replaced old = job.replaces();
        if (old != null) {
            checkReplaceable(old);
            checkCompletable(job, files, manifest);
        }
        PublishPlan.of(committed, allowsOtherFiles).store(layout, objects);
        claim(job);
        if (old != null) { // A reader that lists the output would count the rows of old and new parts.
            deleteOldSuccess(old);
            oldOutput.deleteParts(old, observer);
        }
        ParallelRequests.each(files.published(), ParallelRequests.DEFAULT_PARALLELISM, winner -> {
            uploads.complete(winner.upload(), layout.mark(winner.file().attempt()));
            observer.after(S3PublishStep.PART_COMPLETED);
            return winner;
        });
        inspect(files.manifest(), allowsOtherFiles || old != null);
        observer.after(S3PublishStep.PARTS_COMPLETED);
        uploads.complete(job.manifest(), layout.mark(), manifest, old == null ? null : old.manifest());
        observer.after(S3PublishStep.MANIFEST_COMPLETED);
    }

    /** Checks that the old output is as the job found it, unless a publisher of the job has begun to delete it. */
    private void checkReplaceable(JobUploads.Replaced old) throws StorageException {
        try {
            oldOutput.checkAsNoted(old);
        } catch (StorageException e) {
            if (!isClaimed()) {
                throw e;
            }
        }
    }

    /**
     * Checks that the store still has every upload, before the old parts are deleted. The upload of the manifest is
     * open if it takes its content. A store that then omits it from a listing cannot tell us about the others.
     */
    private void checkCompletable(JobUploads job, OutputObjects files, byte[] manifest) throws StorageException {
        uploads.checkTakes(job.manifest(), manifest);
        if (uploads.isListed(job.manifest())) {
            ParallelRequests.each(files.published(), ParallelRequests.DEFAULT_PARALLELISM, winner -> {
                uploads.checkNotLost(winner.upload(), layout.mark(winner.file().attempt()));
                return winner;
            });
        }
    }

    private void claim(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) { // Some stores do not apply If-Match atomically, so two jobs could both claim.
            uploads.complete(old.successor(), layout.mark(), layout.uniqueContent(), null);
        }
        uploads.complete(job.claim(), layout.mark(), layout.uniqueContent(), old == null ? null : old.claim());
        observer.after(S3PublishStep.CLAIMED);
    }

    private void deleteOldSuccess(JobUploads.Replaced old) throws StorageException {
        if (!old.success().isEmpty()) {
            objects.deleteVersion(layout.success(), old.success());
        }
        observer.after(S3PublishStep.OLD_SUCCESS_DELETED);
    }

    /**
     * Checks that the output has exactly the expected objects, because readers treat every object as a part. The store
     * has already verified their checksums.
     */
    private void inspect(Manifest manifest, boolean ignoresOthers) throws StorageException {
        Map<String, Long> expected = new HashMap<>();
        manifest.parts().forEach(part -> expected.put(layout.part(part.name()).key(), part.bytes()));
        try {
            for (S3Object object : objects.list(layout.output(), layout.output().key())) {
                Long bytes = expected.remove(object.key());
                boolean isOther = ignoresOthers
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

    /** Ends a job whose manifest exists. If it has published without a plan, old parts can still be there. */
    private void finishPublished(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null && objects.head(layout.plan()).isEmpty()) {
            oldOutput.deleteParts(old, observer);
        }
        settle(job, Set.of());
    }

    /**
     * Writes {@code _SUCCESS}, and deletes the job's private objects. The output stays published even if the latter
     * fails. A job whose output may contain other files must not succeed before they are gone: its client may delete
     * the manifest, and a delayed abort that found the upload records would then delete the parts.
     *
     * @param winners upload records whose uploads are known to be closed
     */
    private void settle(JobUploads job, Set<S3Location> winners) throws StorageException {
        new SuccessMarker(layout, objects).write(job);
        observer.after(S3PublishStep.SUCCESS_COMPLETED);
        try {
            clean(job, winners);
        } catch (StorageException leavesRecords) {
            if (allowsOtherFiles) {
                throw leavesRecords;
            }
            // The remaining objects are hidden, and the next job that writes here deletes them.
        }
    }

    /** Deletes the private objects. The job must have replaced the claim, or be unable to do so. */
    private void clean(JobUploads job, Set<S3Location> winners) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) {
            uploads.abort(old.successor());
            objects.delete(old.successor().location(), layout::isOurs);
        }
        pendingUploads.discard(winners, false);
        observer.after(S3PublishStep.ATTEMPTS_CLEANED);
        pendingUploads.endJob();
        observer.after(S3PublishStep.CLEANED);
    }

    /** Deletes what a delayed publisher has written after the cleanup of its job. */
    private void discardIfEnded() throws StorageException {
        if (objects.head(layout.jobRecord()).isEmpty()) {
            pendingUploads.discard(Set.of(), false);
        }
    }

    /** Implements {@link dev.jangada.storage.OutputArea#remove}. */
    boolean remove() throws StorageException {
        JobUploads job = pendingUploads.job().orElse(null);
        if (job == null) {
            return false;
        }
        JobUploads.Replaced old = job.replaces();
        try {
            if (old != null && isLeftToRemove()) {
                checkReplaceable(old);
                objects.putOnce(layout.removal(), layout.uniqueContent());
                claim(job);
                deleteOld(job, old);
            }
        } catch (StorageException e) {
            if (isLeftToRemove()) { // Otherwise another attempt finished first.
                discardIfEnded();
                throw e;
            }
        }
        abortUploads(job);
        clean(job, Set.of());
        return true;
    }

    private boolean isLeftToRemove() throws StorageException {
        return objects.head(layout.manifest()).isPresent() || isClaimed();
    }

    /** Deletes the old output. The claim goes last, because it makes readers reject an output without a manifest. */
    private void deleteOld(JobUploads job, JobUploads.Replaced old) throws StorageException {
        abortUploads(job);
        deleteOldSuccess(old);
        objects.delete(layout.success(), layout::isOurs);
        objects.deleteVersion(layout.manifest(), old.manifest());
        oldOutput.deleteParts(old, observer);
        objects.delete(layout.claim(), layout::isOurs);
    }

    private void abortUploads(JobUploads job) throws StorageException {
        for (OpenUpload upload : job.all()) {
            uploads.abort(upload);
        }
    }

    /**
     * Undoes the work of all publishers, or finishes it if it cannot be undone. Returns whether the output is
     * published.
     */
    boolean abort() throws StorageException {
        JobUploads job = pendingUploads.job().orElse(null);
        if (job == null) {
            pendingUploads.discard(Set.of(), false);
            return isPublished();
        }
        if (job.replaces() != null) {
            uploads.abort(job.claim()); // From here on, the job has the claim for good, or never gets it.
            if (isClaimed()) {
                if (objects.head(layout.removal()).isPresent()) {
                    remove();
                    return false;
                } else if (resume()) {
                    return true;
                }
            }
        }
        return withdraw(job);
    }

    /**
     * Ends the job without its output, unless that is published. Returns whether it is. Parts of an old output that
     * the job has deleted stay deleted.
     */
    boolean withdraw(JobUploads job) throws StorageException {
        uploads.abort(job.manifest()); // From here on, no publisher can publish.
        uploads.abort(job.claim());
        if (isPublished()) {
            finishPublished(job);
            return true;
        } else if (objects.head(layout.jobRecord()).isEmpty()) {
            return false; // The job has ended meanwhile. It may have succeeded, and its client deleted the manifest.
        }
        boolean isClaimed = isClaimed();
        JobUploads.Replaced old = job.replaces();
        // With a plan, a delayed publisher may yet delete old parts.
        boolean keepsOld =
                old != null && isClaimed && objects.head(layout.plan()).isEmpty() && oldOutput.isWhole();
        pendingUploads.discard(Set.of(), isClaimed);
        if (old == null) {
            objects.delete(layout.claim(), layout::isOurs);
        } else if (keepsOld) {
            deleteOldSuccess(old);
            new SuccessMarker(layout, objects).write(job);
        }
        abortUploads(job);
        clean(job, Set.of());
        return false;
    }

    private boolean isPublished() throws StorageException {
        return isOurs(layout.manifest());
    }

    private boolean isClaimed() throws StorageException {
        return isOurs(layout.claim());
    }

    private boolean isOurs(S3Location location) throws StorageException {
        return objects.mark(location).equals(Optional.of(layout.mark()));
    }
}
