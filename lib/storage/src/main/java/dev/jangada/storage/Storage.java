package dev.jangada.storage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A system that holds job inputs and outputs, such as a file system or an object store. To add one, see
 * {@code docs/guides/add-a-storage.md}.
 *
 * <p>Implementations are immutable and thread-safe.
 */
public interface Storage {

    /**
     * Lists the files of an input. Equivalent to {@link #list(String, String)} with the pattern as its own display
     * name.
     *
     * @param pattern a file, a directory (read recursively), or a glob such as {@code logs/*.txt}
     * @return the files, sorted by the bytes of the path; none for an empty directory
     * @throws StorageException if the input is missing or unreadable, or the glob matches nothing
     */
    default List<InputFile> list(String pattern) throws StorageException {
        return list(pattern, pattern);
    }

    /**
     * Lists the files of an input. A client makes the pattern absolute, because workers have a different working
     * directory. The display name keeps the form that the user typed.
     *
     * <p>A directory is searched recursively for regular files, and so is a directory that a glob matches. Names below
     * it that start with a dot or an underscore are skipped. A file that is reachable through several symbolic links is
     * listed once.
     *
     * @param pattern a file, a directory, or a glob
     * @param displayAs the input as the user wrote it; every {@link InputFile#displayName} is based on it
     * @return the files, sorted by the bytes of the path; none for an empty directory
     * @throws StorageException if the input is missing or unreadable, a glob matches nothing, or a directory that is
     *     not a job output contains only hidden names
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
     * Opens a small file that will soon be read completely, and starts to prefetch it. Errors are reported by the first
     * read.
     *
     * @return empty if this storage does not benefit from prefetching
     */
    default Optional<ReadableFile> openAhead(String path, long length) throws StorageException {
        return Optional.empty();
    }

    /**
     * Returns the area in which a job writes its output. Creates no files; see {@link OutputArea#prepare}.
     *
     * @param outputPath the directory that will hold the published output
     * @param job the job's identity, which is the same in every process that works on the job
     * @throws StorageException if the path cannot be an output
     */
    OutputArea output(String outputPath, JobIdentity job) throws StorageException;

    /**
     * Rejects an output that equals an input, is inside one, or contains one. Such a job would read its own output or
     * overwrite its input.
     *
     * @param inputs files, directories and globs, as for {@link #list(String)}
     * @param files the listed files, because a link in an input may point into the output
     * @param output the output path
     * @throws StorageException if an input overlaps the output; the message names the input
     */
    void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException;

    /**
     * Returns the files of an output, with the operations that replace some of its partitions. Creates no files.
     *
     * @throws StorageException if the storage does not support this
     */
    default TableFiles table(String directory) throws StorageException {
        throw StorageException.permanent("Cannot verify or change " + directory
                + ": its storage keeps no manifests; choose a file system, HDFS or S3.");
    }

    /**
     * Returns a path followed by its ancestors, each with the job that published it, if any. A manifest that this
     * process may not read is ignored.
     *
     * @throws StorageException if the storage fails or does not support outputs
     */
    default List<Ancestor> ancestors(String path) throws StorageException {
        throw StorageException.permanent("Cannot use " + path + ": its storage holds no outputs.");
    }

    /**
     * Returns the manifest in a directory. It is empty if there is none, or if it is damaged or may not be read. The
     * default is always empty.
     *
     * @throws StorageException if the storage fails
     */
    default Optional<Manifest> manifest(String directory) throws StorageException {
        return Optional.empty();
    }

    /**
     * Returns a store for small files at and below a location. Named data sets require it.
     *
     * @throws StorageException if the storage cannot create files exclusively there
     */
    default MetadataStore metadata(String place) throws StorageException {
        throw StorageException.permanent(
                "Cannot keep data sets at " + place + ": choose a warehouse on a file system, in S3 or in HDFS.");
    }

    /**
     * Returns a text that differs whenever the content of a listed file does, and that is the same on all hosts. A
     * cache relies on it for a long time. The default is the version itself, which suits a storage that derives it from
     * the content.
     *
     * @param version an {@link InputFile#version}
     * @return empty if the file is known to have changed since it was listed
     * @throws StorageException if the storage fails
     */
    default Optional<String> stamp(String path, long version) throws StorageException {
        return Optional.of(Long.toHexString(version));
    }

    /**
     * Returns the files in one user's directory of a cache.
     *
     * @param creates whether to create the directory if it is missing
     * @throws StorageException if the directory cannot be created, or if other users could write to it
     */
    default CacheFiles cache(String directory, boolean creates) throws StorageException {
        throw StorageException.permanent("Cannot keep a cache at " + directory + ": choose a file system or S3.");
    }

    /**
     * What the code of a job may do in the storages. Each location stands for itself and everything below it.
     * Immutable.
     *
     * @param reads the files, directories and globs that it may read
     * @param writes the locations that it may read, write and delete
     * @param uploads the locations in an object store to which it may upload, without reading or deleting
     * @param bounds present if the code is not trusted. It must then get no credentials of its worker, and none that
     *     can read outside these locations.
     */
    record Access(List<String> reads, List<String> writes, List<String> uploads, Optional<List<String>> bounds) {
        /** No access. */
        public static final Access NONE = new Access(List.of(), List.of(), List.of());

        /** Creates the access of trusted code, which may get more than it needs. */
        public Access(List<String> reads, List<String> writes, List<String> uploads) {
            this(reads, writes, uploads, Optional.empty());
        }

        /** Returns this access for code that is not trusted. */
        public Access within(List<String> locations) {
            return new Access(reads, writes, uploads, Optional.of(locations));
        }

        /** Returns the union with another access, with the bounds of this one. */
        public Access plus(Access other) {
            return new Access(
                    join(reads, other.reads), join(writes, other.writes), join(uploads, other.uploads), bounds);
        }

        private static List<String> join(List<String> first, List<String> second) {
            return Stream.concat(first.stream(), second.stream()).distinct().toList();
        }
    }
}
