package dev.jangada.storage;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The directory of a table in a storage. All names are relative to it, and an empty one is the directory itself. It
 * need not exist. Thread-safe.
 */
public interface TableFiles {

    /**
     * A file. A manifest counts as one, even if it is stored as a directory.
     *
     * @param bytes its length, or -1 if it is no regular file
     * @param version differs for another file of the same name
     */
    record StoredFile(String name, long bytes, String version) {}

    /** Returns the absolute path or URI of a name. */
    String path(String name);

    /**
     * Passes the files below a directory to a visitor, in the order of their names, until it returns false. Leaves out
     * the private files of running jobs.
     *
     * @param enters tests whether to visit a subdirectory
     */
    void visit(String directory, Predicate<String> enters, Predicate<StoredFile> visitor) throws StorageException;

    /**
     * Returns the manifest in a directory.
     *
     * @throws StorageException if it is damaged
     */
    Optional<Manifest> manifest(String directory) throws StorageException;

    /** Returns the job that the manifest in a directory names. */
    Optional<JobIdentity> publisher(String directory) throws StorageException;

    /** Returns whether a part that has its listed length shows signs that another program has rewritten it. */
    boolean wasRewritten(String directory, JobIdentity publisher, PartSummary part) throws StorageException;

    /** Reads a part of the output in a directory. Returns how it differs from its summary, in a sentence. */
    Optional<String> damage(String directory, PartSummary part) throws StorageException;

    /** Ends the publication that an ordinary job has begun in a directory, if the storage can leave one unfinished. */
    default void repair(String directory, JobIdentity job) throws StorageException {}

    /** Returns the names in the directory of the table's log, in no particular order. */
    List<String> logNames() throws StorageException;

    /** Returns the content of an entry of the log. */
    Optional<byte[]> readEntry(String name) throws StorageException;

    /** Creates an entry of the log atomically and durably, unless it exists. */
    void createEntry(String name, byte[] content) throws StorageException;

    /** Creates a durable marker in the log, unless it exists. */
    void createReceipt(String name) throws StorageException;

    /** Deletes a name in the log, if it exists. */
    void deleteFromLog(String name) throws StorageException;

    /**
     * Returns the private files of a job that changes this table.
     *
     * @param displayAs the job's output, as the masters know it
     */
    TableStaging staging(JobIdentity job, String displayAs) throws StorageException;
}
