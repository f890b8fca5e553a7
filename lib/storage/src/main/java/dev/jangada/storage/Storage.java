package dev.jangada.storage;

import java.util.List;
import java.util.Optional;

/**
 * One place where inputs are found and outputs are written, such as the local file system.
 *
 * <p>Implementations are immutable and safe for use by several threads.
 */
public interface Storage {

    /**
     * Lists the files that an input names. Equal to {@link #list(String, String)} with the pattern as its own display
     * form.
     *
     * @param pattern a file, a directory (read recursively), or a glob such as {@code logs/*.txt}
     * @return the files, sorted by the bytes of the path; none for an empty directory
     * @throws StorageException if the input is missing or cannot be read, or the glob matches nothing
     */
    default List<InputFile> list(String pattern) throws StorageException {
        return list(pattern, pattern);
    }

    /**
     * Lists the files that an input names, and shows them to people in terms of what the user typed. A client makes
     * the pattern absolute before it hands it to a worker, whose working directory is another one; the display form
     * keeps the user's words.
     *
     * <p>In a directory, regular files are found at any depth, and names that start with a dot or an underscore are
     * left out below the given directory. A directory that a glob matches is read in the same way. A file that several paths
     * lead to through symbolic links is listed once.
     *
     * @param pattern a file, a directory, or a glob
     * @param displayAs the same input as the user wrote it, the start of every {@link InputFile#displayName}
     * @return the files, sorted by the bytes of the path; none for an empty directory
     * @throws StorageException if the input is missing or cannot be read, a glob matches nothing, or all names of a directory
     *     are left out and it is not the result of a job
     */
    List<InputFile> list(String pattern, String displayAs) throws StorageException;

    /**
     * Opens a file for reading.
     *
     * @param path the path of an {@link InputFile}
     * @throws StorageException if the file is missing or cannot be read
     */
    ReadableFile open(String path) throws StorageException;

    /**
     * Opens a small file that will soon be read as a whole, and begins to fetch it. What goes wrong is told when it is read.
     *
     * @return nothing if this storage gains nothing by that
     */
    default Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return Optional.empty();
    }

    /**
     * The area in which one job writes its output. Creating it touches nothing; see {@link OutputArea#prepare}.
     *
     * @param outputPath the directory that is to hold the published output
     * @param job the job; every process that works on it gives the same identity
     * @throws StorageException if the path cannot be an output at all
     */
    OutputArea output(String outputPath, JobIdentity job) throws StorageException;

    /**
     * Refuses an output that is one of the inputs, lies inside one, or holds one: such a job would read what it
     * writes, or overwrite what it reads.
     *
     * @param inputs files, directories and globs as for {@link #list(String)}
     * @param files what they name: a link may lead from an input into the output
     * @param output the output path
     * @throws StorageException naming the input that overlaps
     */
    void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException;

    /**
     * Reads all of a published output and compares it with its manifest.
     *
     * @param output the directory that was given to the job
     * @throws StorageException if no job has published there, the manifest is damaged, the storage fails, or it has no
     *     outputs that can be verified
     */
    default OutputVerification verify(String output) throws StorageException {
        throw StorageException.permanent("Cannot verify " + output + ": its storage keeps no checksums of outputs.");
    }

    /**
     * Lists a path and the directories above it, the path first, and says which of them are outputs. A manifest that this process
     * has no permission to read is not reported.
     *
     * @throws StorageException if the storage fails, or holds no outputs
     */
    default List<Ancestor> ancestors(String path) throws StorageException {
        throw StorageException.permanent("Cannot use " + path + ": its storage holds no outputs.");
    }

    /**
     * Small files at and below a place.
     *
     * @throws StorageException if files can't be created there so that only one of several writers succeeds
     */
    default MetadataStore metadata(String place) throws StorageException {
        throw StorageException.permanent(
                "Cannot keep data sets at " + place + ": choose a home on a disk, in S3 or in HDFS.");
    }
}
