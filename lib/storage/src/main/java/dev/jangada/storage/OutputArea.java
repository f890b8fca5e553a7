package dev.jangada.storage;

import java.util.Optional;

/**
 * The output of one job, from its first part until its publication. This is the counterpart of Hadoop's
 * {@code OutputCommitter}.
 *
 * <p>Several processes use an area for the same job. Attempts write parts, and the publish task makes the committed
 * parts visible. An attempt or publisher that is presumed dead may still be running, so no operation may assume
 * exclusive access. {@code docs/internals/formats/output.md} describes the protocol for file systems.
 */
public interface OutputArea {

    /** The name of the file or directory that lists the parts of a published output. */
    String MANIFEST = "_manifest";
    /** The name of the empty file that marks an output as complete. */
    String SUCCESS = "_SUCCESS";
    /**
     * The name of the file that marks a worker's directory. An output must not be inside one, because the worker
     * deletes files there.
     */
    String WORKER_MARKER = "worker.marker";

    /**
     * Makes the area ready for attempts. May be repeated, and may be called by several attempts of the plan task.
     *
     * @param overwrite whether to replace an existing output; it stays unchanged until this job publishes
     * @throws StorageException if the output exists and may not be replaced, or cannot be created
     */
    void prepare(boolean overwrite) throws StorageException;

    /**
     * Returns false if this process cannot see the result of {@link #prepare}, because the job has ended or the storage
     * is not shared. A storage that is the same for all hosts may always return true.
     */
    default boolean isPrepared() throws StorageException {
        return true;
    }

    /**
     * Returns the access that attempts need to write parts, stored outputs and write-once values. It is empty if the
     * area is not prepared, so a job gets no access to an output that {@link #prepare} has refused. It is also empty if
     * the storage cannot restrict a job.
     */
    default Storage.Access attemptAccess() throws StorageException {
        return Storage.Access.NONE;
    }

    /**
     * Starts writing a part. It is invisible until {@link #publish}.
     *
     * @param partName the final name, such as {@code part-r-00000}
     * @param attempt a number that is unique among the attempts of the task
     * @throws StorageException if the area is not prepared, or the job has ended
     */
    PartWriter createPart(String partName, int attempt) throws StorageException;

    /**
     * Starts writing a part that has one file per named output. The files are invisible until {@link #publish}.
     *
     * @param partName the final name of each file, such as {@code part-r-00000}
     * @param attempt a number that is unique among the attempts of the task
     * @throws StorageException if the area is not prepared, the job has ended, or the storage does not support named
     *     outputs
     */
    default PartFiles createFiles(String partName, int attempt) throws StorageException {
        throw StorageException.permanent(
                "The storage of this output does not support named outputs: write a single output.");
    }

    /**
     * Starts a part whose files another program writes into a directory. The files are invisible until
     * {@link #publish}. Two parts may contain the same path only if both files have the same length and checksum.
     *
     * @param partName the name of the task's part, such as {@code part-r-00000}
     * @param attempt a number that is unique among the attempts of the task
     * @throws StorageException if the area is not prepared, the job has ended, or the storage does not support this
     */
    default PartTree createTree(String partName, int attempt) throws StorageException {
        throw StorageException.permanent("The storage of this output cannot publish files that another program writes:"
                + " choose an output on a file system, in HDFS or in S3.");
    }

    /**
     * Returns a view of this area for a job whose output directory may contain files that its parts do not list. All
     * processes of the job must use the view, and must prepare it without {@code overwrite}.
     *
     * <p>The view accepts an existing directory unless it holds a manifest. Publishing into a directory that is not
     * empty is not atomic: the files appear one at a time, and the manifest appears after them. A file of the same name
     * is replaced, or the publication fails. After an abort, files that have already appeared may stay.
     *
     * @throws StorageException if the storage does not support this
     */
    default OutputArea withOtherFiles() throws StorageException {
        throw StorageException.permanent("The storage of this output cannot add files to an existing directory:"
                + " choose an output on a file system, in HDFS or in S3.");
    }

    /**
     * Reads a value of the job's write-once store, or returns empty if there is none.
     *
     * @param name a name of letters and digits
     */
    Optional<byte[]> readWriteOnce(String name) throws StorageException;

    /**
     * Stores a value in the job's write-once store, unless the name has one. The value appears atomically, is durable,
     * and is deleted when the job ends.
     *
     * @param name a name of letters and digits
     * @return the stored value, which another attempt may have written first
     * @throws StorageException if the area is not prepared, or the job has ended
     */
    byte[] createWriteOnce(String name, byte[] content) throws StorageException;

    /**
     * Atomically publishes the parts of a manifest as the output. May be repeated after a crash, and may be called by
     * several publishers at once. All calls return normally once the output is published.
     *
     * @param manifest the parts that the masters have committed
     * @throws StorageException if a part is missing or corrupt, another writer has created the output, or the storage
     *     fails
     */
    void publish(Manifest manifest) throws StorageException;

    /**
     * Ends what another job has left unfinished at the output, as {@link #prepare} does before it replaces an output.
     * Call it before {@link #prepare}.
     *
     * @return whether there was such a job
     */
    default boolean repair() throws StorageException {
        return false;
    }

    /**
     * Deletes the old output without publishing a new one. A job that was prepared with {@code overwrite} calls this
     * instead of {@link #publish}, and can delete only an output that it could replace. Readers either see the whole
     * output or fail. May be repeated after a crash, and may be called by several processes at once.
     *
     * @return false if the area is not prepared, which is also the case after an earlier call has finished
     * @throws StorageException if the output may no longer be replaced, or the storage fails
     */
    default boolean remove() throws StorageException {
        throw StorageException.permanent("The storage of this output cannot remove it.");
    }

    /**
     * Discards all unpublished data. May be repeated, and never changes a published output. After it returns, no
     * publisher of this job can publish.
     *
     * @return whether this job's output had already been published
     * @throws StorageException if some data could not be deleted
     */
    boolean abort() throws StorageException;

    /**
     * Returns the job's stored outputs, which exist until the job is published or aborted.
     *
     * @throws StorageException if the storage does not support stored outputs
     */
    StoredFiles storedFiles() throws StorageException;
}
