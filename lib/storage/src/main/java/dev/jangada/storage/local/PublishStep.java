package dev.jangada.storage.local;

/** The steps of publishing on a file system. A crash after each one leaves a different state. */
enum PublishStep {
    /** The directory of one named output was created. */
    DIRECTORY_MADE,
    /** One committed file was moved to the final directory. */
    PART_MOVED,
    /** All committed files are durably in the final directory. */
    PARTS_GATHERED,
    /** The manifest was written under a temporary name. */
    MANIFEST_WRITTEN,
    /** The manifest was renamed into the final directory. */
    MANIFEST_NAMED,
    /** The final directory is complete and durable. */
    COMPLETED,
    /** An old output was moved into the staging directory. */
    OLD_MOVED_ASIDE,
    /** No publisher can move an output aside any more. */
    SEALED,
    /** The final directory became the output, or a merge moved the manifest into the output. */
    RENAMED,
    /** The rename is durable. */
    DURABLE,
    /** The staging directory was renamed to trash. */
    TRASHED,
    /** Only the output remains. */
    CLEANED,
    /** The output is published, but some of the trash could not be deleted. */
    TRASH_LEFT,
    /** The final directory was renamed for a merge. A merge has this step and the next two in place of SEALED. */
    MERGE_STARTED,
    /** One file or new subdirectory was moved into the existing output directory. */
    ENTRY_MERGED,
    /** The success marker was moved into the existing output directory. */
    SUCCESS_MERGED,
    /** The parts of the old output lost their extensions. This step and the next can follow SEALED. */
    OLD_MASKED,
    /** The parts in the final directory got their extensions. */
    NEW_UNMASKED;

    /** Does nothing. This is the production observer, and chaos tests hook it to pause a real publisher. */
    void passed() {}

    /** Is notified after each step. Tests use it to simulate crashes. */
    @FunctionalInterface
    interface Observer {

        /** Called right after a step has taken effect. */
        void after(PublishStep step);
    }
}
