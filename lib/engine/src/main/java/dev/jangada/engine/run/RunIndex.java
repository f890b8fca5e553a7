package dev.jangada.engine.run;

import dev.jangada.engine.task.CorruptSegmentException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the header and the index at the start of a run file. Each index entry has a fixed position and
 * its own checksum, so locating a segment takes one small read for any number of partitions.
 * {@code docs/internals/formats/run-file.md} describes the format. Thread-safe.
 */
public final class RunIndex {

    private static final long MAGIC = 0x4a47_4452_554e_320aL; // "JGDRUN2\n"

    /** The size of the header and of each entry. Each ends with its checksum. */
    private static final int ENTRY_BYTES = 24;

    private static final int CHECKED_BYTES = ENTRY_BYTES - Integer.BYTES;

    /** The header has the position and the checksum of an entry with this number. */
    private static final int HEADER = -1;

    /** Bounds the memory that a forged header or request can make a reader allocate. */
    private static final int MAX_PARTITIONS = 1 << 21;

    /** The stored name of a file on a worker. */
    static final String LOCAL = "";

    private RunIndex() {}

    /** A run file that supports positional reads, on a local disk or in a storage. */
    @FunctionalInterface
    public interface Source {
        /** Reads at least one byte and returns the number of bytes read, or returns -1 at the end of the file. */
        int read(long position, byte[] buffer, int offset, int length) throws IOException;
    }

    /**
     * The header of a run file.
     *
     * @param records the number of records in all partitions
     * @param partitions the number of partitions
     */
    public record Header(long records, int partitions) {}

    /** Returns a source that reads a local file. */
    public static Source source(FileChannel file) {
        return (position, buffer, offset, length) ->
                file.read(ByteBuffer.wrap(buffer, offset, Math.min(length, Block.CHUNK_BYTES)), position);
    }

    /** Returns the offset of a partition's entry in the file. */
    public static long position(int partition) {
        return (partition + 1L) * ENTRY_BYTES;
    }

    /**
     * Reads and verifies the header.
     *
     * @param name the file's name in messages
     */
    public static Header header(Source file, String name) throws IOException, CorruptSegmentException {
        ByteBuffer bytes = readEntries(file, name, HEADER, 1);
        if (!isIntact(bytes, HEADER, LOCAL)) {
            throw corrupt(name, "its header is damaged");
        } else if (bytes.getLong() != MAGIC) {
            throw corrupt(name, "another version of Jangada wrote it");
        }
        return new Header(bytes.getLong(), bytes.getInt());
    }

    /**
     * Locates consecutive partitions by reading only their entries. Each extent starts where the previous one ends.
     *
     * @param name the file's name in messages
     * @throws CorruptSegmentException if an entry is damaged, or the file does not have all of these partitions
     */
    public static List<Extent> read(Source file, String name, int first, int count)
            throws IOException, CorruptSegmentException {
        return read(file, name, first, count, LOCAL);
    }

    /**
     * Like {@link #read}, for a copy that {@link RunFile#copy} wrote. A copy that was written under another name counts
     * as damaged.
     */
    public static List<Extent> readCopy(Source file, String name, int first, int count)
            throws IOException, CorruptSegmentException {
        return read(file, name, first, count, name);
    }

    private static List<Extent> read(Source file, String name, int first, int count, String storedName)
            throws IOException, CorruptSegmentException {
        if (first < 0 || count < 0 || (long) first + count > MAX_PARTITIONS) {
            throw corrupt(name, "it cannot have " + count + " partitions starting at " + first);
        }
        ByteBuffer bytes = readEntries(file, name, first, count);
        List<Extent> extents = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            if (!isIntact(bytes.position(i * ENTRY_BYTES), first + i, storedName)) {
                throw corrupt(name, "the index entry of partition " + (first + i) + " is damaged or missing");
            }
            Extent extent = new Extent(bytes.getLong(), bytes.getLong(), bytes.getInt());
            boolean isInPlace = i == 0
                    ? extent.offset() >= position(first + count)
                    : extent.offset() == extents.get(i - 1).end();
            if (!isInPlace || extent.end() < extent.offset()) {
                throw corrupt(name, "partition " + (first + i) + " is misplaced");
            }
            extents.add(extent);
        }
        return extents;
    }

    /** Returns the header and the index of a file. */
    static byte[] encode(long records, List<Extent> extents, String storedName) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(position(extents.size())));
        appendChecksum(bytes.putLong(MAGIC).putLong(records).putInt(extents.size()), HEADER, storedName);
        for (int partition = 0; partition < extents.size(); partition++) {
            Extent extent = extents.get(partition);
            appendChecksum(
                    bytes.putLong(extent.offset()).putLong(extent.length()).putInt(extent.crc32c()),
                    partition,
                    storedName);
        }
        return bytes.array();
    }

    private static void appendChecksum(ByteBuffer bytes, int number, String storedName) {
        bytes.putInt(checksum(bytes, bytes.position() - CHECKED_BYTES, number, storedName));
    }

    private static boolean isIntact(ByteBuffer bytes, int number, String storedName) {
        return bytes.getInt(bytes.position() + CHECKED_BYTES) == checksum(bytes, bytes.position(), number, storedName);
    }

    /** The checksum also covers the format and the entry's number, so a reader does not need the header. */
    private static int checksum(ByteBuffer bytes, int offset, int number, String storedName) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(MAGIC)
                .putInt(number)
                .flip());
        crc.update(bytes.slice(offset, CHECKED_BYTES));
        crc.update(storedName.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }

    private static ByteBuffer readEntries(Source file, String name, int first, int count)
            throws IOException, CorruptSegmentException {
        byte[] bytes = new byte[count * ENTRY_BYTES];
        readFully(file, name, position(first), bytes, bytes.length);
        return ByteBuffer.wrap(bytes);
    }

    static void readFully(Source file, String name, long position, byte[] bytes, int length)
            throws IOException, CorruptSegmentException {
        for (int done = 0; done < length; ) {
            int read = file.read(position + done, bytes, done, length - done);
            if (read < 0) {
                throw corrupt(name, "it ends too early");
            }
            done += read;
        }
    }

    static CorruptSegmentException corrupt(String name, String problem) {
        return new CorruptSegmentException(-1, name, problem);
    }
}
