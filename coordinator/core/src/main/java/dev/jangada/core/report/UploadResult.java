package dev.jangada.core.report;

/** The result of a worker's try to copy an output to the job's storage. */
public enum UploadResult {
    /** The copy is complete and durable. */
    STORED,
    /** The storage failed, and a retry may help. */
    FAILED,
    /** The storage refused the file, and a retry is unlikely to help. */
    REFUSED,
    /** The worker's own file is missing or damaged, so the output is lost. */
    UNREADABLE
}
