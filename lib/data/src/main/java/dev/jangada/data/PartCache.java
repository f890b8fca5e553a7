package dev.jangada.data;

import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A least-recently-used cache of data set parts on a worker's disk. All state is in the directory, so the worker's JVMs
 * share the cache. A cache failure only makes a read slower. Thread-safe.
 */
public final class PartCache {
    /** A cache that stores nothing. */
    public static final PartCache NONE = new PartCache(Path.of(""), 0);

    private static final int CHUNK_BYTES = 1 << 20;

    /** The minimum size that an entry counts as. This bounds the number of entries. */
    private static final long MIN_BYTES = 1 << 20;

    /** The cache uses at most 1/N of the space that would be free without it. Map outputs need the rest. */
    private static final int SHARE_OF_DISK = 4;

    /** The directory that holds the cached files. */
    private final Path directory;

    /** The limit on their total size; tasks that start copying at the same moment can exceed it. */
    private final long maxBytes;

    public PartCache(Path directory, long maxBytes) {
        this.directory = directory;
        this.maxBytes = maxBytes;
    }

    /** Reads a part from the warehouse. */
    @FunctionalInterface
    interface Source {
        byte[] read(long position, int length) throws StorageException;
    }

    /**
     * Opens the cached copy of a part, and fetches it first if necessary.
     *
     * @return empty if the part does not fit or the local disk fails
     * @throws StorageException if the source fails
     */
    Optional<FileChannel> open(String entry, long bytes, Source source) throws StorageException {
        if (bytes > maxBytes) {
            return Optional.empty();
        }
        Path file = directory.resolve(entry);
        try {
            if (Files.exists(file)) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            } else if (makeRoom(bytes)) {
                fill(file, bytes, source);
            }
            return Optional.of(FileChannel.open(file));
        } catch (StorageException e) {
            throw e;
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void fill(Path file, long bytes, Source source) throws IOException {
        Path draft = directory.resolve("new-" + UUID.randomUUID());
        try {
            try (RandomAccessFile out = new RandomAccessFile(draft.toFile(), "rw")) {
                out.setLength(bytes); // Other processes then count the full size.
                for (long at = 0; at < bytes; at += CHUNK_BYTES) {
                    out.write(source.read(at, (int) Math.min(CHUNK_BYTES, bytes - at)));
                }
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private record Copy(Path file, long bytes, long usedMillis) {}

    private boolean makeRoom(long bytes) throws IOException {
        List<Copy> copies;
        try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
            copies = files.map(file -> new Copy(
                            file,
                            Math.max(MIN_BYTES, file.toFile().length()),
                            file.toFile().lastModified()))
                    .sorted(Comparator.comparingLong(Copy::usedMillis))
                    .toList();
        }
        long taken = copies.stream().mapToLong(Copy::bytes).sum();
        long room = Math.min(maxBytes, (taken + directory.toFile().getUsableSpace()) / SHARE_OF_DISK) - bytes;
        for (int i = 0; room >= 0 && taken > room; i++) {
            Files.deleteIfExists(copies.get(i).file());
            taken -= copies.get(i).bytes();
        }
        return room >= 0;
    }

    /** Deletes a corrupt entry. If that fails, the next reader rejects the entry too. */
    void evict(String entry) {
        boolean unused = directory.resolve(entry).toFile().delete();
    }
}
