package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Writes records to output files. Pass a format to {@code DataSet.write}:
 *
 * <pre>{@code
 * job.readText().map(Long::parseLong).write(new LongsFormat());
 * }</pre>
 *
 * <p>Each task of the job's last step writes one part file, even if it has no records. The framework names the parts,
 * discards those of failed attempts, and publishes the others atomically. If the extension is {@code .csv},
 * {@code .tsv}, {@code .json}, {@code .parquet} or {@code .avro}, a part without records is published only as the
 * single part of an empty output. A format must be immutable; keep all state in the {@link Writer}.
 *
 * @param <T> the class of the records
 */
@Experimental
public interface WriteFormat<T> {

    /**
     * Returns a short name for messages, such as {@code csv}. Workers compare it to check that they run the same job,
     * so it must be the same in every process.
     *
     * @return the name of the format
     */
    String id();

    /**
     * Returns the suffix of the part files. For example, {@code .csv} gives {@code part-r-00000.csv}.
     *
     * @return the empty string, or at most 32 characters that consist of groups of a dot and ASCII letters or digits;
     *     the suffix {@code .files} is reserved
     */
    String extension();

    /**
     * Checks that this format can store records of a type. The framework calls this while the job is defined, so that
     * the job is refused before it starts. The default does nothing.
     *
     * @param type the type of the records
     * @throws dev.jangada.api.error.JobDefinitionException if the format cannot store them
     */
    default void check(Type<T> type) {}

    /**
     * Returns a function that chooses a subdirectory of the output for each record. The framework then groups the
     * records by directory, which needs a shuffle, and writes one file into each. If the last segment of a path
     * starts with a dot, it is no directory, but is inserted before the extension of that file.
     *
     * @param type the type of the records
     * @return a function that returns a relative path such as {@code country=BR/year=2026}, or empty (the default)
     */
    default Optional<MapFunction<T, String>> directories(Type<T> type) {
        return Optional.empty();
    }

    /**
     * Says whether the job replaces only some of the {@link #directories} of an existing output, and keeps the others.
     * They must have the form {@code key=value}.
     *
     * @param type the type of the records
     * @return the directories to replace, or an empty list for those that get records; by default, no list, so that the
     *     job writes a whole output
     */
    default Optional<List<String>> replacedDirectories(Type<T> type) {
        return Optional.empty();
    }

    /**
     * Returns this format without its {@link #directories}, so that a file has all columns. A table without records has
     * no subdirectories, and consists of one empty file in this format.
     *
     * @return the changed format; by default, this one
     */
    default WriteFormat<T> withoutDirectories() {
        return this;
    }

    /**
     * Returns this format with the compression that the user has asked for, if it compresses the inside of its files.
     *
     * @param codec the compression
     * @return the changed format, or empty (the default) to let the framework compress each file as a whole and append
     *     {@code .gz} or {@code .zst} to its name
     */
    default Optional<WriteFormat<T>> withCodec(Codec codec) {
        return Optional.empty();
    }

    /**
     * Opens a writer for one part file.
     *
     * @param part the buffered stream that receives the bytes of the file; the writer may close it, but need not
     * @param type the type of the records, from which a format can derive its schema
     * @return a new writer
     * @throws IOException if the storage fails; a {@link FormatException} if the format cannot store this type
     */
    Writer<T> open(OutputStream part, Type<T> type) throws IOException;

    /**
     * Writes the records of one part file. One thread uses it.
     *
     * @param <T> the class of the records
     */
    @FunctionalInterface
    interface Writer<T> extends Closeable {

        /**
         * Writes one record. Any exception fails the task.
         *
         * @param record the record; a {@code Utf8} in it is valid only during this call
         * @throws IOException if the storage fails; a {@link FormatException} if the format cannot store this record
         */
        void write(T record) throws IOException;

        /**
         * Returns the number of rows that a record stands for. The manifest and the counter of output records add up
         * these numbers, and a part without rows counts as a part without records. It is called after {@link #write}.
         *
         * @param record the record that was just written
         * @return the number of rows, at least 0; by default, 1
         */
        default long rows(T record) {
            return 1;
        }

        /**
         * Completes the file: writes buffered records and any footer, and releases resources. It is called exactly
         * once. After a failure it is called too, and the file is then discarded. The default does nothing.
         *
         * @throws IOException if the storage fails
         */
        @Override
        default void close() throws IOException {}
    }
}
