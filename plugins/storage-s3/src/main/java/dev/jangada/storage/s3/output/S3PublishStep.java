package dev.jangada.storage.s3.output;

/** The steps of publishing to S3. A crash after each one leaves a different state. */
public enum S3PublishStep {
    /** The output is claimed, so no other job can publish here. An old output is certain to be deleted. */
    CLAIMED,
    /** The {@code _SUCCESS} of the replaced output is deleted. */
    OLD_SUCCESS_DELETED,
    /** One part of the replaced output is deleted. */
    OLD_PART_DELETED,
    /** One committed upload has become an object. */
    PART_COMPLETED,
    /** All committed uploads are objects, and the output has no unexpected objects. */
    PARTS_COMPLETED,
    /** The output is published. */
    MANIFEST_COMPLETED,
    /** {@code _SUCCESS} exists, so readers that ignore manifests see a complete output. */
    SUCCESS_COMPLETED,
    /** The attempts' upload records are deleted, and the uncommitted uploads are aborted. */
    ATTEMPTS_CLEANED,
    /** Only the output remains. */
    CLEANED;

    /** Does nothing. This is the production observer, and chaos tests hook it to pause a real publisher. */
    public void passed() {}

    /** Is notified after each step. Tests use it to simulate crashes. */
    @FunctionalInterface
    public interface Observer {

        /** Called right after a step has taken effect. May be called by several threads at once. */
        void after(S3PublishStep step);
    }
}
