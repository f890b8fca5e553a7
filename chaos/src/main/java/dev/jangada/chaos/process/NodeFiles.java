package dev.jangada.chaos.process;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Finds and damages the files of a node, which may delete them at any time. */
final class NodeFiles {
    private static final int SEGMENT_HEADER_BYTES = 8;

    private NodeFiles() {}

    /** Returns the files under a directory whose name contains {@code mark}. It may miss files during a deletion. */
    static List<Path> find(Path directory, String mark) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(mark) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | UncheckedIOException e) {
            return List.of(); // A job has ended, or a master is rolling over to a new log segment.
        }
    }

    /**
     * Appends the first half of the last entry to the open segment of a stopped master's log, as an interrupted write
     * would. Does nothing if the segment is empty or already torn.
     */
    static void tearLog(Path home) throws IOException {
        for (Path segment : find(home, "log_inprogress_")) {
            byte[] bytes = Files.readAllBytes(segment);
            int last = SEGMENT_HEADER_BYTES;
            int end = last;
            while (end < bytes.length && bytes[end] != 0) {
                last = end;
                end = endOfEntry(bytes, last);
                if (end < 0) {
                    return;
                }
            }
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                if (end > last) {
                    file.write(ByteBuffer.wrap(bytes, last, (end - last) / 2), end);
                }
            }
        }
    }

    /** Returns the offset after an entry, or -1 if it is invalid. An entry is a delimited message and its CRC-32C. */
    private static int endOfEntry(byte[] bytes, int start) {
        CodedInputStream in = CodedInputStream.newInstance(bytes, start, bytes.length - start);
        try {
            in.skipRawBytes(in.readRawVarint32());
            CRC32C checksum = new CRC32C();
            checksum.update(bytes, start, in.getTotalBytesRead());
            boolean isValid = Integer.reverseBytes(in.readFixed32()) == (int) checksum.getValue();
            return isValid ? start + in.getTotalBytesRead() : -1;
        } catch (IOException truncated) {
            return -1;
        }
    }

    /** Flips one bit in the first {@code within} bytes. Returns false if the file is empty or has been deleted. */
    static boolean flipBit(Path path, long within, Random random) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long at = Math.floorMod(random.nextLong(), Math.max(1, Math.min(within, file.size())));
            ByteBuffer one = ByteBuffer.allocate(1);
            return file.read(one, at) == 1
                    && file.write(
                                    one.put(0, (byte) (one.get(0) ^ (1 << random.nextInt(8))))
                                            .flip(),
                                    at)
                            == 1;
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
