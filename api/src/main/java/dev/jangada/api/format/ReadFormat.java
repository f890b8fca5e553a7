package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.type.Type;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads records from input files. Pass a format to {@code JobBuilder.read}:
 *
 * <pre>{@code
 * job.read(new LongsFormat(), "numbers").filter(n -> n > 0).writeText();
 * }</pre>
 *
 * <p>The framework lists the input files, divides them into {@linkplain InputRange ranges}, and calls {@link #open} for
 * each range. It may read a range more than once, to sample keys or to retry a task, and each reading must give the
 * same records in the same order. A format must be immutable; keep all state in the {@link Reader}.
 *
 * @param <T> the class of the records
 */
@Experimental
public interface ReadFormat<T> {

    /**
     * Returns a short name for messages, such as {@code csv}. Workers compare it to check that they run the same job,
     * so it must be the same in every process. Include options that change the records, as in {@code fixed(100)}.
     *
     * @return the name of the format
     */
    String id();

    /**
     * Returns the type of the records. It is needed only if the records are shuffled, written or used more than once.
     *
     * @return the type that encodes the records
     */
    Type<T> type();

    /**
     * Returns how the framework may divide a file among tasks.
     *
     * @return the kind of ranges that {@link #open} accepts
     */
    Splitting splitting();

    /**
     * Returns whether readers drop records that do not satisfy a condition. The planner then expects fewer records when
     * it decides which side of a join to measure first. The answer affects only the speed and the order of a join.
     *
     * @return true if the format filters its records; false by default
     */
    default boolean isFiltered() {
        return false;
    }

    /**
     * Returns whether one particular file can be split. The framework calls this while it plans the job, only for a
     * {@linkplain #splitting() splittable} format, and only for a file that it is about to split. Of a bzip2
     * file, it passes the first 128 KiB of the content.
     *
     * @param file a range that covers the whole file
     * @return true if the file can be split, which is the default
     * @throws IOException if the file cannot be read; a {@link FormatException} if it is not in this format
     */
    default boolean canSplit(InputRange file) throws IOException {
        return true;
    }

    /**
     * Chooses the files to read from those that the inputs contain. The framework calls this once, while it plans the
     * job. A format can thereby skip files by their directory, or refuse an empty file.
     *
     * @param files the files in input order
     * @return the files to read, in the same order; all of them by default
     * @throws FormatException if the job cannot run on these files
     */
    default List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return files;
    }

    /**
     * Starts a survey, with which a format decides something once for the whole input. The framework runs it while it
     * plans the job, and gives its result to all readers as {@link InputRange#survey()}.
     *
     * @param files the {@linkplain #select selected} files
     * @return a new survey, or empty (the default)
     */
    default Optional<Survey> survey(List<ListedFile> files) {
        return Optional.empty();
    }

    /** Reads some files of an input before any task does. One thread uses it. */
    interface Survey {

        /** {@return the selected file to read next, or empty if the survey is complete} */
        Optional<ListedFile> next();

        /**
         * Reads as much of the file that {@link #next()} has returned as the survey needs.
         *
         * @param file a range that covers the whole file
         * @throws IOException if the file cannot be read
         */
        void read(InputRange file) throws IOException;

        /**
         * {@return a short text for the readers, which is stored with each task}
         *
         * @throws FormatException if the job cannot run on these files
         */
        String result() throws FormatException;
    }

    /**
     * Returns whether a reader reads its range from start to end. If so, an object store fetches the range with one
     * request. A columnar format returns false, and then only the bytes that it asks for are transferred.
     *
     * @param fileName the name of the file
     * @return true by default
     */
    default boolean readsSequentially(String fileName) {
        return true;
    }

    /**
     * Returns the output for the bad records that this format's readers leave out.
     *
     * @return the output, or empty (the default) if a bad record fails the job
     */
    default Optional<RejectOutput<?>> rejectOutput() {
        return Optional.empty();
    }

    /**
     * Opens a reader for the records that start in a range.
     *
     * @param range the range to read
     * @return a reader that is positioned before its first record
     * @throws IOException if the file cannot be read; a {@link FormatException} if it is not in this format
     */
    Reader<T> open(InputRange range) throws IOException;

    /**
     * A cursor over the records of one range. One thread at a time uses it.
     *
     * <p>Finding a record and parsing it are separate calls. A failure in {@link #next()} means that the file is
     * corrupt, and fails the task. A failure in {@link #record()} means that one record is bad, and
     * {@code --skip-records} can skip that record.
     *
     * @param <T> the class of the records
     */
    interface Reader<T> extends Closeable {

        /**
         * Advances to the next record.
         *
         * @return false if the range has no more records
         * @throws IOException if the file cannot be read; a {@link FormatException} if it is corrupt
         */
        boolean next() throws IOException;

        /**
         * Returns the current record. It is called at most once for each record, and not for a skipped record. It must
         * not read from the range. The job may keep the result, so do not reuse the object or its arrays.
         *
         * @return the record, never null
         * @throws RuntimeException if the record is malformed, preferably a {@link BadRecordException}
         */
        T record();

        /**
         * Returns the position of the current record, for error messages and {@code TaskContext.offset()}.
         *
         * @return the offset of the record in the decompressed file
         */
        long offset();

        /**
         * Describes the position of the current record in error messages. Override it if records have no byte offsets.
         *
         * @return a phrase such as {@code row 17}; by default, {@code byte offset} and the {@link #offset()}
         */
        default String position() {
            return "byte offset " + offset();
        }

        /**
         * Returns the line number of the current record, for error messages and {@code TaskContext.lineNumber()}.
         *
         * @return the line number, counted from 1, or 0 (the default) if it is not known
         */
        default long lineNumber() {
            return 0;
        }

        /**
         * Returns the total size of the records so far. The framework uses it to report progress, to limit samples and
         * for the counter {@code map.input.bytes}.
         *
         * @return the size in bytes, including the current record, separators and filtered records
         */
        long bytesRead();

        /**
         * Returns how many records the reader has dropped because of a filter that the format applies itself. They are
         * included in the counter {@code map.input.records}.
         *
         * @return the number of filtered records so far; 0 by default
         */
        default long filteredRecords() {
            return 0;
        }

        /**
         * Releases the reader's resources. It is always called, also after a failure. The default does nothing.
         *
         * @throws IOException if a resource cannot be released
         */
        @Override
        default void close() throws IOException {}
    }
}
