package dev.jangada.storage.s3.output;

/** The steps of a publication after which a crash leaves a state of its own. */
public enum S3PublishStep {
    /** No other job publishes here. */
    CLAIMED,
    /** The output that is replaced no longer says that a listing shows it alone. */
    OLD_SUCCESS_DELETED,
    /** One winner has become an object. */
    PART_COMPLETED,
    /** All winners are objects, and nothing else is there. */
    PARTS_COMPLETED,
    /** The output is published. */
    MANIFEST_COMPLETED,
    /** One part of the output that was replaced is gone. */
    OLD_PART_DELETED,
    /** Readers that don't know manifests see that the output is complete. */
    SUCCESS_COMPLETED,
    /** The tickets of attempts are gone, and what losers have uploaded. */
    ATTEMPTS_CLEANED,
    /** Nothing is left but the output. */
    CLEANED;

    /** Observes a step outside tests, by doing nothing: a hook can hold a real publisher here. */
    public void passed() {}

    /** Receives each step; tests crash in it. */
    @FunctionalInterface
    public interface Observer {

        /** Called right after a step has taken effect, by several threads at once. */
        void after(S3PublishStep step);
    }
}
