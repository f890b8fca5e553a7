package dev.jangada.storage.s3;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.ManifestJson;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Requests;
import dev.jangada.storage.StorageException;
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

    private final S3Places places;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final S3Tickets tickets;
    private final S3OldOutput oldOutput;
    private final Manifest committed;
    private final S3PublishStep.Observer observer;

    S3Publication(S3Places places, S3Objects objects, Manifest committed, S3PublishStep.Observer observer) {
        this.places = places;
        this.objects = objects;
        this.uploads = new S3Uploads(objects);
        this.tickets = new S3Tickets(places, objects);
        this.oldOutput = new S3OldOutput(places, objects);
        this.committed = committed;
        this.observer = observer;
    }

    void run() throws StorageException {
        Optional<JobUploads> job = tickets.job();
        if (!isPublished()) {
            if (job.isEmpty()) {
                throw places.gone();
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
        JobUploads job = tickets.job().orElse(null);
        if (job == null) {
            return false;
        }
        JobUploads.Replaced old = job.replaces();
        if (old != null && isRemoving()) {
            deleteOld(old);
        } else if (old != null && objects.head(places.manifest()).isPresent()) {
            claim(job);
            unsettle(old);
            objects.putOnce(places.removal(), tag());
            deleteOld(old);
        }
        endRemoval(job);
        return true;
    }

    private boolean isRemoving() throws StorageException {
        return objects.head(places.removal()).isPresent();
    }

    /** Readers refuse a claimed output without a manifest, so the claim goes last. */
    private void deleteOld(JobUploads.Replaced old) throws StorageException {
        objects.deleteVersion(places.manifest(), old.manifest());
        oldOutput.deleteParts(old, observer);
        objects.delete(places.success(), places::isOurs); // An abort may have written it meanwhile.
        objects.delete(places.claim(), places::isOurs);
        objects.delete(places.removal()); // before the copy of the old manifest, which a repetition would need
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
            uploads.complete(old.successor(), places.mark(), tag(), null);
        }
        uploads.complete(job.claim(), places.mark(), tag(), old == null ? null : old.claim());
        observer.after(S3PublishStep.CLAIMED);
    }

    /** Takes back all that publishers have done, or finishes it if one has published. Returns whether one has. */
    boolean abort() throws StorageException {
        JobUploads job = tickets.job().orElse(null);
        if (job == null) {
            tickets.discard(Set.of(), false);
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
        boolean isClaimed = isOurs(places.claim());
        tickets.discard(Set.of(), isClaimed);
        JobUploads.Replaced old = job.replaces();
        if (old == null) {
            objects.delete(places.claim(), places::isOurs);
        } else if (isClaimed) {
            objects.deleteVersion(places.success(), old.success()); // or a late publisher would
            if (objects.head(places.success()).isEmpty()) {
                settle(job, false);
            }
        }
        uploads.abort(job.success());
        removeSuccessor(job);
        objects.delete(places.jobTicket());
        return false;
    }

    /** Safe once the claim is replaced, or this job can no longer replace it. */
    private void removeSuccessor(JobUploads job) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        if (old != null) {
            uploads.abort(old.successor());
            objects.delete(old.successor().place(), places::isOurs);
        }
    }

    /** Leaves the parts of the manifest alone there, and says so by {@code _SUCCESS}. From then on another job may claim the output. */
    private void settle(JobUploads job, boolean isPublished) throws StorageException {
        JobUploads.Replaced old = job.replaces();
        try {
            if (old != null && isPublished) {
                oldOutput.deleteParts(old, observer);
            }
            uploads.complete(job.success(), places.mark(), old == null ? new byte[0] : tag(), null);
        } catch (StorageException e) {
            boolean wasSettled = isOurs(places.success())
                    || objects.mark(places.claim())
                            .filter(mark -> !places.isOurs(mark))
                            .isPresent();
            if (!wasSettled) {
                throw e;
            }
        }
    }

    /** Content that no other job writes, and so an ETag that never comes again. */
    private byte[] tag() {
        return places.mark().getBytes(StandardCharsets.UTF_8);
    }

    private boolean isPublished() throws StorageException {
        return isOurs(places.manifest());
    }

    private boolean isOurs(S3Location place) throws StorageException {
        return objects.mark(place).equals(Optional.of(places.mark()));
    }

    private void publish(JobUploads job) throws StorageException {
        List<S3Tickets.Winner> winners = new ArrayList<>();
        Requests.each(committed.parts(), Requests.MANY, tickets::winners).forEach(winners::addAll);
        if (winners.size() > Math.max(PartFiles.MOST, committed.parts().size())) {
            throw places.failed("it has more than " + PartFiles.MOST
                    + " files, one for each name in each part; give fewer names, or group by what gives them.");
        }
        winners.sort(Comparator.comparing(S3Tickets.Winner::file, PartSummary.BY_OUTPUT));
        Manifest manifest = new Manifest(
                committed.owner(),
                committed.definition(),
                winners.stream().map(S3Tickets.Winner::file).toList());

        JobUploads.Replaced old = job.replaces();
        claim(job);
        Set<String> oldKeys = old == null ? Set.of() : unsettle(old);
        Requests.each(winners, Requests.MANY, winner -> {
            uploads.complete(winner.upload(), places.mark(winner.file().attempt()));
            observer.after(S3PublishStep.PART_COMPLETED);
            return winner;
        });
        inspect(manifest, oldKeys);
        observer.after(S3PublishStep.PARTS_COMPLETED);
        uploads.complete(
                job.manifest(), places.mark(), ManifestJson.encode(manifest), old == null ? null : old.manifest());
        observer.after(S3PublishStep.MANIFEST_COMPLETED);
    }

    /** Tells readers that a listing is about to show more than the old output; returns the keys of its parts. */
    private Set<String> unsettle(JobUploads.Replaced old) throws StorageException {
        Manifest manifest = oldOutput.manifest(old);
        oldOutput.checkUnchanged(manifest);
        objects.deleteVersion(places.success(), old.success());
        observer.after(S3PublishStep.OLD_SUCCESS_DELETED);
        return manifest.parts().stream()
                .map(part -> places.part(part.name()).key())
                .collect(Collectors.toSet());
    }

    /** Whoever lists the output takes every object in it for a part. The store has compared the bytes with their checksums. */
    private void inspect(Manifest manifest, Set<String> oldKeys) throws StorageException {
        Map<String, Long> expected = new HashMap<>();
        manifest.parts().forEach(part -> expected.put(places.part(part.name()).key(), part.bytes()));
        try {
            for (S3Object object : objects.list(places.output(), places.output().key())) {
                Long bytes = expected.remove(object.key());
                boolean isOther = oldKeys.contains(object.key())
                        || (places.isAuxiliary(object)
                                && !object.key().equals(places.success().key()));
                if (bytes == null ? !isOther : !bytes.equals(object.size())) {
                    throw places.failed(places.output().with(object.key()) + " is there with " + object.size()
                            + " bytes, which the job has not written; find out what did, and run the job again.");
                }
            }
        } catch (SdkException e) {
            throw S3Errors.failure("Cannot look into the output " + places.displayAs(), places.output(), e);
        }
        if (!expected.isEmpty()) {
            throw places.failed(expected.keySet().iterator().next()
                    + " was removed while the job ended; find out what did, and run the job again.");
        }
    }

    /** Removes what is no longer needed. The job has its output whether or not this succeeds. */
    private void clean(JobUploads job) {
        Set<S3Location> winners = committed.parts().stream()
                .map(part -> places.ticket(part.name(), part.attempt()))
                .collect(Collectors.toUnmodifiableSet());
        try {
            removeSuccessor(job);
            tickets.discard(winners, false);
            observer.after(S3PublishStep.ATTEMPTS_CLEANED);
            objects.delete(places.jobTicket());
            observer.after(S3PublishStep.CLEANED);
        } catch (StorageException leavesTickets) {
            // They are hidden, and say by their names whose they are.
        }
    }
}
