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
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * One try at publishing one job's output. Owned by one thread, while other publishers of the same job may be at work in other
 * processes, some of them long given up by the masters.
 *
 * <p>Safe without a lock because all that it makes visible is an upload that was begun before, which becomes an object once, and
 * over no other one than the job has found there. So a publisher that stopped for an hour finds no upload left that it could do harm with.
 */
final class S3Publication {

    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final PendingUploadStore pendingUploads;
    private final S3ReplacedOutput oldOutput;
    private final Manifest committed;
    private final S3PublishStep.Observer observer;

    S3Publication(S3OutputLayout layout, S3Objects objects, Manifest committed, S3PublishStep.Observer observer) {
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
                if (!isPublished()) { // else another publisher of this job was faster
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

    /** Implements {@link dev.jangada.storage.OutputArea#remove}. Deleting the old manifest commits. */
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

    /** Readers refuse a claimed output without a manifest, so the claim goes last. */
    private void deleteOld(JobUploads.Replaced old) throws StorageException {
        objects.deleteVersion(layout.manifest(), old.manifest());
        oldOutput.deleteParts(old, observer);
        objects.delete(layout.success(), layout::isOurs); // An abort may have written it meanwhile.
        objects.delete(layout.claim(), layout::isOurs);
        objects.delete(layout.removal()); // before the copy of the old manifest, which a repetition would need
    }

    private void endRemoval(JobUploads job) throws StorageException {
        for (OpenUpload upload : job.all()) {
            uploads.abort(upload);
        }
        clean(job);
    }

    private void claim(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) { // Some stores compare for If-Match first and write later, so that two jobs would both claim.
            uploads.complete(old.successor(), layout.mark(), tag(), null);
        }
        uploads.complete(job.claim(), layout.mark(), tag(), old == null ? null : old.claim());
        observer.after(S3PublishStep.CLAIMED);
    }

    /** Takes back all that publishers have done, or finishes it if one has published. Returns whether one has. */
    boolean abort() throws StorageException {
        JobUploads job = pendingUploads.job().orElse(null);
        if (job == null) {
            pendingUploads.discard(Set.of(), false);
            return isPublished();
        }
        uploads.abort(job.manifest()); // From here on nobody publishes.
        uploads.abort(job.claim());
        if (isPublished()) {
            run();
            return true;
        }
        if (job.replaces() != null && isRemoving()) {
            remove();
            return false;
        }
        boolean isClaimed = isOurs(layout.claim());
        pendingUploads.discard(Set.of(), isClaimed);
        JobUploads.Replaced old = job.replaces();
        if (old == null) {
            objects.delete(layout.claim(), layout::isOurs);
        } else if (isClaimed) {
            objects.deleteVersion(layout.success(), old.success()); // or a late publisher would
            if (objects.head(layout.success()).isEmpty()) {
                settle(job, false);
            }
        }
        uploads.abort(job.success());
        removeSuccessor(job);
        objects.delete(layout.jobRecord());
        return false;
    }

    /** Safe once the claim is replaced, or this job can no longer replace it. */
    private void removeSuccessor(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) {
            uploads.abort(old.successor());
            objects.delete(old.successor().location(), layout::isOurs);
        }
    }

    /** Leaves the parts of the manifest alone there, and says so by {@code _SUCCESS}. From then on another job may claim the output. */
    private void settle(JobUploads job, boolean isPublished) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        try {
            if (old != null && isPublished) {
                oldOutput.deleteParts(old, observer);
            }
            uploads.complete(job.success(), layout.mark(), old == null ? new byte[0] : tag(), null);
        } catch (StorageException e) {
            boolean wasSettled = isOurs(layout.success())
                    || objects.mark(layout.claim())
                            .filter(mark -> !layout.isOurs(mark))
                            .isPresent();
            if (!wasSettled) {
                throw e;
            }
        }
    }

    /** Content that no other job writes, and so an ETag that never comes again. */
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
        ParallelRequests.each(committed.parts(), ParallelRequests.DEFAULT_PARALLELISM, pendingUploads::winners)
                .forEach(winners::addAll);
        if (winners.size() > Math.max(PartFiles.MOST, committed.parts().size())) {
            throw layout.failed("it has more than " + PartFiles.MOST
                    + " files, one for each name in each part; give fewer names, or group by what gives them.");
        }
        winners.sort(Comparator.comparing(PendingUploadStore.CommittedUpload::file, PartSummary.BY_OUTPUT));
        Manifest manifest = new Manifest(
                committed.owner(),
                committed.definition(),
                winners.stream().map(PendingUploadStore.CommittedUpload::file).toList());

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

    /** Tells readers that a listing is about to show more than the old output; returns the keys of its parts. */
    private Set<String> unsettle(JobUploads.Replaced old) throws StorageException {
        Manifest manifest = oldOutput.manifest(old);
        oldOutput.checkUnchanged(manifest);
        objects.deleteVersion(layout.success(), old.success());
        observer.after(S3PublishStep.OLD_SUCCESS_DELETED);
        return manifest.parts().stream()
                .map(part -> layout.part(part.name()).key())
                .collect(Collectors.toSet());
    }

    /** Whoever lists the output takes every object in it for a part. The store has compared the bytes with their checksums. */
    private void inspect(Manifest manifest, Set<String> oldKeys) throws StorageException {
        Map<String, Long> expected = new HashMap<>();
        manifest.parts().forEach(part -> expected.put(layout.part(part.name()).key(), part.bytes()));
        try {
            for (S3Object object : objects.list(layout.output(), layout.output().key())) {
                Long bytes = expected.remove(object.key());
                boolean isOther = oldKeys.contains(object.key())
                        || (layout.isAuxiliary(object)
                                && !object.key().equals(layout.success().key()));
                if (bytes == null ? !isOther : !bytes.equals(object.size())) {
                    throw layout.failed(layout.output().with(object.key()) + " is there with " + object.size()
                            + " bytes, which the job has not written; find out what did, and run the job again.");
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot look into the output " + layout.displayAs(), layout.output(), e);
        }
        if (!expected.isEmpty()) {
            throw layout.failed(expected.keySet().iterator().next()
                    + " was removed while the job ended; find out what did, and run the job again.");
        }
    }

    /** Removes what is no longer needed. The job has its output whether or not this succeeds. */
    private void clean(JobUploads job) {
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
            // They are hidden, and say by their names whose they are.
        }
    }
}
