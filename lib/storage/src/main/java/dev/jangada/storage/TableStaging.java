package dev.jangada.storage;

import java.util.List;
import java.util.Optional;

/** The private files of a job that changes a table. Several processes may use them at once. Thread-safe. */
public interface TableStaging {

    /** Returns the area to which the job's attempts write. Only this interface prepares and ends it. */
    OutputArea area();

    /** Makes the area ready, and stores the job's intent. A repeated call keeps the first intent. */
    void prepare(byte[] intent) throws StorageException;

    /** Returns the intent, or empty if the job is not prepared or has been {@linkplain #close closed}. */
    Optional<byte[]> intent() throws StorageException;

    /** Deletes the intent, durably. */
    void close() throws StorageException;

    /** Returns the files of the committed parts. */
    List<PartSummary> files(Manifest committed) throws StorageException;

    /**
     * Checks the committed files, and stores all that any process needs to {@link #apply} a plan. Changes nothing in
     * the table.
     *
     * @param id a name that no other plan has
     */
    void store(String id, ChangePlan plan, Manifest committed) throws StorageException;

    /** Returns the ids of the plans that have been stored, or are being stored. */
    List<String> plans() throws StorageException;

    /**
     * Carries out a plan. May be repeated, and may be called by several processes at once. A call that is still running
     * after {@link #discard} changes nothing any more, and may fail.
     *
     * @return false if there is no such plan
     */
    boolean apply(String id) throws StorageException;

    /** Deletes all private files of the job. */
    void discard() throws StorageException;
}
