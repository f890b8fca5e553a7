package dev.jangada.engine.run;

import dev.jangada.engine.task.CorruptSegmentException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A complete run file and the location of each partition in it. The shuffle server sends the bytes of an {@link Extent}
 * unchanged, and the reader verifies them.
 *
 * @param path the file
 * @param bytes the length of the file
 * @param records the number of records in all partitions
 * @param extents the extent of each partition
 */
public record RunFile(Path path, long bytes, long records, List<Extent> extents) {

    /** Receives the bytes of a copy. */
    @FunctionalInterface
    public interface Sink {
        /** Appends bytes to the copy. */
        void write(byte[] bytes, int offset, int length) throws IOException;
    }

    /** Copies the list. */
    public RunFile {
        extents = List.copyOf(extents);
    }

    /** Returns the location of a partition. */
    public Extent extent(int partition) {
        return extents.get(partition);
    }

    /** Returns a checksum of the contents of all partitions. It is never 0. */
    public int checksum() {
        CRC32C crc = new CRC32C();
        ByteBuffer entry = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
        for (Extent extent : extents) {
            crc.update(entry.clear()
                    .putLong(extent.length())
                    .putInt(extent.crc32c())
                    .flip());
        }
        return crc.getValue() == 0 ? 1 : (int) crc.getValue();
    }

    /** Renames a run file atomically, replacing any file at the target. */
    public static RunFile move(RunFile run, Path target) throws IOException {
        Files.move(run.path, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        return new RunFile(target, run.bytes, run.records, run.extents);
    }

    /**
     * Reads and verifies the whole index of a run file. {@link RunIndex#read} locates single partitions.
     *
     * @throws CorruptSegmentException if the file is not a complete run file
     */
    public static RunFile open(Path path) throws IOException, CorruptSegmentException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            RunIndex.Header header = RunIndex.header(RunIndex.source(channel), path.toString());
            return new RunFile(path, channel.size(), header.records(), readIndex(channel, path.toString(), header));
        }
    }

    private static List<Extent> readIndex(FileChannel file, String name, RunIndex.Header header)
            throws IOException, CorruptSegmentException {
        List<Extent> extents = RunIndex.read(RunIndex.source(file), name, 0, header.partitions());
        long start = RunIndex.position(extents.size());
        long end = start + extents.stream().mapToLong(Extent::length).sum();
        if (end != file.size() || (!extents.isEmpty() && extents.get(0).offset() != start)) {
            throw RunIndex.corrupt(name, "its index does not match its length of " + file.size() + " bytes");
        }
        return extents;
    }

    /**
     * Copies a run file, and verifies every byte. The copy differs only in the checksums of its index.
     *
     * @param name the file's name in messages
     * @param storedName the name of the copy, which those checksums cover
     * @throws CorruptSegmentException if the file is damaged; the caller must then discard the copy
     */
    public static void copy(FileChannel file, String name, String storedName, Sink out)
            throws IOException, CorruptSegmentException {
        RunIndex.Source in = RunIndex.source(file);
        RunIndex.Header header = RunIndex.header(in, name);
        List<Extent> extents = readIndex(file, name, header);
        byte[] index = RunIndex.encode(header.records(), extents, storedName);
        out.write(index, 0, index.length);
        byte[] chunk = new byte[Block.TARGET_BYTES];
        for (Extent extent : extents) {
            CRC32C crc = new CRC32C();
            for (long at = extent.offset(); at < extent.end(); at += chunk.length) {
                int length = (int) Math.min(chunk.length, extent.end() - at);
                RunIndex.readFully(in, name, at, chunk, length);
                crc.update(chunk, 0, length);
                out.write(chunk, 0, length);
            }
            if ((int) crc.getValue() != extent.crc32c()) {
                throw RunIndex.corrupt(name, "the checksum of a partition is wrong");
            }
        }
    }
}
