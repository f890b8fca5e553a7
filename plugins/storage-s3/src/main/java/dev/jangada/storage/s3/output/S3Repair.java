package dev.jangada.storage.s3.output;

import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * Ends the publication or removal that another job has begun at an output. Nothing shows whether that job is dead, so
 * a repair does what one more of its publishers would do, which is safe beside the others. Owned by one thread.
 */
final class S3Repair {
    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final boolean replaces;

    /**
     * Creates a repair for the job of the layout. That job must not have started its uploads, because a repair can
     * delete their keys.
     *
     * @param replaces whether the job is to replace or remove the output
     */
    S3Repair(S3OutputLayout layout, S3Objects objects, boolean replaces) {
        this.layout = layout;
        this.objects = objects;
        this.replaces = replaces;
    }

    /** Returns whether another job was unfinished. */
    boolean run() throws StorageException {
        Optional<HeadObjectResponse> claim = objects.head(layout.claim());
        if (claim.isEmpty()) {
            return false;
        } else if (end(S3Objects.mark(claim.get()), true)) {
            return true;
        } else if (!replaces) {
            return false;
        }
        // A job that died just before it took the claim would keep all others from taking it.
        S3Location successor = layout.successor(claim.get().eTag());
        Optional<String> heir = objects.mark(successor);
        return heir.isPresent() && end(heir.get(), false);
    }

    private boolean end(String tag, boolean hasClaim) throws StorageException {
        S3OutputLayout other = layout.ofOtherJob(tag).orElse(null);
        JobUploads job = other == null
                ? null
                : new PendingUploadStore(other, objects).job().orElse(null);
        // In a copy of an output, the record names the uploads of the original.
        if (other == null || job == null || !job.claim().location().equals(layout.claim())) {
            return false;
        }
        if (replaces) {
            new S3ReplacedOutput(layout, objects).checkOwner();
        }
        S3Publication publication = new S3Publication(other, objects, step -> {}, false);
        try {
            if (!hasClaim || !publication.resume()) {
                publication.abort();
            }
        } catch (StorageException e) {
            if (!isFinal(e)) {
                throw e;
            } else if (replaces || job.replaces() == null) {
                publication.withdraw(job);
            }
        }
        return true;
    }

    /** Returns whether no publisher can finish. A request that the store refused may succeed for another process. */
    private static boolean isFinal(StorageException e) {
        return S3Uploads.isLost(e) || (!e.retryable() && !(e.getCause() instanceof SdkException));
    }
}
