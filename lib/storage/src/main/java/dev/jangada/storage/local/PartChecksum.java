package dev.jangada.storage.local;

import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Compares the bytes of a part with what its attempt committed. */
final class PartChecksum {

    private static final int BUFFER_BYTES = 256 * 1024;

    /** Outside the heap: into an array the JDK would copy each byte once more, from such a buffer that it keeps for the thread. */
    private static final ThreadLocal<ByteBuffer> BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BUFFER_BYTES));

    private PartChecksum() {}

    /**
     * What is wrong with a file that should be a part, as the end of a sentence; empty if nothing is. Reads all of it.
     *
     * @throws NoSuchFileException if it is not there
     */
    static Optional<String> damage(Path file, PartSummary part) throws IOException {
        long length = Files.size(file);
        if (length != part.bytes()) {
            return Optional.of(file + " has " + length + " bytes where " + part.bytes() + " were written");
        }
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = file.getFileSystem() == FileSystems.getDefault()
                ? BUFFER.get()
                : ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, length + 1)); // Hadoop reads into arrays
        try (FileChannel channel = RegularFiles.open(file, StandardOpenOption.READ)) {
            while (channel.read(buffer.clear()) >= 0) {
                crc.update(buffer.flip());
                StorageRetries.reportProgress();
            }
        }
        return (int) crc.getValue() == part.crc32c()
                ? Optional.empty()
                : Optional.of(file + " is damaged: its checksum is " + hex((int) crc.getValue()) + " where "
                        + hex(part.crc32c()) + " was written");
    }

    private static String hex(int crc) {
        return String.format(java.util.Locale.ROOT, "%08x", crc);
    }
}
