package dev.jangada.storage;

import java.util.Optional;

/**
 * The output of one job, from its first part to its publication.
 *
 * <p>Several processes hold an area for the same job: attempts write parts, the publish task makes the winners
 * visible. None of them trusts that it is alone: an attempt or a publisher that was believed dead may still be
 * running. The protocol of the local file system is described in {@code docs/internals/formats/output.md}.
 */
public interface OutputArea {

    /** The name of the file that lists the parts of a published output. */
    String MANIFEST = "_manifest.json";
    /** The name of the empty file whose presence says that an output is complete. */
    String SUCCESS = "_SUCCESS";
    /** The name of the file that marks the directory of a worker, which deletes what it finds there: no output may lie in it. */
    String WORKER_MARKER = "worker.marker";

    /**
     * Makes the area ready for attempts. May be repeated, and run by several attempts of the plan task.
     *
     * @param overwrite whether an output that exists is to be replaced when this job is published; until then it
     *     stays as it is
     * @throws StorageException if the output exists and is not to be replaced, or cannot be created
     */
    void prepare(boolean overwrite) throws StorageException;

    /**
     * Returns false if this process does not see what {@link #prepare} made: the job is over, or the storage is not shared. A storage
     * that has the same content for all hosts may always return true.
     */
    default boolean isPrepared() throws StorageException {
        return true;
    }

    /**
     * Starts a part. The bytes are private to the attempt and visible to nobody until {@link #publish}.
     *
     * @param partName the final name, such as {@code part-r-00000}
     * @param attempt the attempt's number, unlike that of every other attempt of the same task
     * @throws StorageException if the area is not prepared, or no longer there because the job is over
     */
    PartWriter createPart(String partName, int attempt) throws StorageException;

    /**
     * Starts a part that is a file in each output that the job names. The bytes are private to the attempt and visible to
     * nobody until {@link #publish}.
     *
     * @param partName the final name of each file, such as {@code part-r-00000}
     * @param attempt the attempt's number, unlike that of every other attempt of the same task
     * @throws StorageException if the area is not prepared, no longer there because the job is over, or can't have such parts
     */
    default PartFiles createFiles(String partName, int attempt) throws StorageException {
        throw StorageException.permanent(
                "The storage of this output can't have outputs with names in it: write one output.");
    }

    /**
     * Reads a note of the job's own code; empty if there is none.
     *
     * @param name letters and digits
     */
    Optional<byte[]> readWriteOnce(String name) throws StorageException;

    /**
     * Creates a note unless there is one. It appears whole, is durable, and is removed when the job ends.
     *
     * @param name letters and digits
     * @return what the note holds now, which another attempt may have written first
     * @throws StorageException if the area is not prepared, or no longer there because the job is over
     */
    byte[] createWriteOnce(String name, byte[] content) throws StorageException;

    /**
     * Makes the parts of a manifest the output, all or nothing. May be repeated after a crash, and run by several
     * publishers at once; all of them return normally once the output is published.
     *
     * @param manifest the winners, as committed by the masters
     * @throws StorageException if a part is lost or damaged, the output was created by somebody else meanwhile, or
     *     the storage fails
     */
    void publish(Manifest manifest) throws StorageException;

    /**
     * Deletes the old output and publishes nothing in its place. Takes the place of {@link #publish} in a job that was prepared with
     * {@code overwrite}, and deletes only what that job could replace. Readers see all of the output or fail. May be repeated after a
     * crash, and run by several processes at once.
     *
     * @return false if the area is not prepared, which is also the case after an earlier call has finished
     * @throws StorageException if the output may not be replaced any more, or the storage fails
     */
    default boolean remove() throws StorageException {
        throw StorageException.permanent("The storage of this output cannot remove it.");
    }

    /**
     * Discards everything that was not published. May be repeated; never touches a published output. Once it has
     * returned, no publisher of this job can publish any more.
     *
     * @return whether this job's output is published
     * @throws StorageException if something could not be removed
     */
    boolean abort() throws StorageException;

    /**
     * Where the job keeps its checkpoints until it is published or aborted.
     *
     * @throws StorageException if the area has no place for them
     */
    CheckpointFiles checkpoints() throws StorageException;
}
