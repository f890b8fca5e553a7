package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;
import java.io.IOException;
import java.io.InputStream;

/**
 * A byte range of an input file, from which a {@link ReadFormat} reads records.
 *
 * <p>A record belongs to the range that contains its first byte. A reader therefore skips a record that began before
 * {@link #start()}, and reads past {@link #end()} to complete its last record. It may read any part of the file, such
 * as a header or a footer.
 *
 * <p>Row formats such as CSV use {@link #openStream}, which also decompresses the file. Columnar formats such as
 * Parquet use {@link #read}, which returns the stored bytes. A compressed file has one range, which starts at 0 and
 * ends at {@link Long#MAX_VALUE}, unless the format is split into {@link Splitting#LINES}.
 *
 * <p>The framework implements this interface. If a read fails, or the file changes while the job runs, the task fails
 * even if the format catches the exception, unless it can {@link #ignore} it. A range is not thread-safe, and is valid
 * until its reader is closed.
 */
@Experimental
public interface InputRange {

    /**
     * Returns the name of the file, for messages.
     *
     * @return the path in the form in which the user gave it
     */
    String fileName();

    /**
     * Returns the size of the whole file as it is stored.
     *
     * @return the size in bytes, before decompression
     * @throws IOException if the storage fails
     */
    long fileLength() throws IOException;

    /**
     * Returns the start of the range.
     *
     * @return the offset of the first byte in the range
     */
    long start();

    /**
     * Returns the end of the range.
     *
     * @return the offset after the last byte in the range, or {@link Long#MAX_VALUE} if the file is compressed
     */
    long end();

    /**
     * Returns the number of the first line that starts in the range. See {@link Splitting#NUMBERED_LINES}.
     *
     * @return the line number, counted from 1, or 0 if it is not known
     */
    long firstLineNumber();

    /**
     * {@return the result of the format's {@linkplain ReadFormat#survey survey}, or an empty string if there was none}
     */
    default String survey() {
        return "";
    }

    /**
     * Opens a stream over the content of the file, which is decompressed if necessary. The stream continues past {@link
     * #end()} to the end of the file. It is not buffered, so read large blocks or wrap it in a {@link
     * java.io.BufferedInputStream}. The framework closes it after the reader is closed.
     *
     * <p>A read returns fewer bytes than requested only at the end of the content. {@code available()} returns 1 until
     * then; it is not the number of remaining bytes.
     *
     * @param position the offset in the decompressed content at which the stream starts
     * @return a new stream
     * @throws IOException if the storage fails or the compressed data is corrupt
     */
    InputStream openStream(long position) throws IOException;

    /**
     * Reads stored bytes at a position. This fails the task if the file is compressed.
     *
     * @param position the offset in the file of the first byte to read
     * @param buffer the array that receives the bytes
     * @param offset the index in {@code buffer} of the first byte
     * @param length the number of bytes to read
     * @return the number of bytes read, which is less than {@code length} only at the end of the file
     * @throws IOException if the storage fails
     */
    int read(long position, byte[] buffer, int offset, int length) throws IOException;

    /**
     * Announces that the next calls of {@link #read} will read a region in ascending order. An object store can then
     * serve all of them with one request. This is only a hint.
     *
     * @param from the offset of the first byte of the region
     * @param to the offset after the last byte of the region
     * @throws IOException if the storage fails
     */
    default void willRead(long from, long to) throws IOException {}

    /**
     * Declares that the format has dealt with a corrupt or truncated compressed stream, so that it does not fail the
     * task. The format must not read further from that stream. Any other failure of a read, and a change of the file,
     * still fails the task. If a bzip2 file is split, several of its ranges may meet the same damage.
     *
     * @param damage the exception that {@link #openStream} or its stream has thrown, or one that is caused by it
     */
    default void ignore(FormatException damage) {}
}
