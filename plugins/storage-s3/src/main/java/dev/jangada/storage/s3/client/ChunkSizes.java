package dev.jangada.storage.s3.client;

import java.net.URI;
import java.util.Optional;

/**
 * The sizes of the chunks of one upload. A writer holds one chunk in memory, and an upload has at most 10,000.
 *
 * @param firstBytes the size of the first chunk
 * @param grows whether the size doubles after every 2,000 chunks; otherwise all chunks but the last are equal
 */
record ChunkSizes(int firstBytes, boolean grows) {

    static final int MAX_CHUNKS = 10_000;

    private static final int SMALLEST = 8 << 20;
    private static final int LARGEST = 128 << 20;
    private static final int OF_A_SIZE = 2_000;

    /** Returns equal chunks for a file of known length. Every store accepts them. */
    static ChunkSizes ofFile(long bytes) {
        return new ChunkSizes((int) Math.min(LARGEST, Math.max(SMALLEST, bytes / MAX_CHUNKS + 1)), false);
    }

    /** Returns the chunks for a stream of unknown length. Cloudflare R2 refuses to complete unequal ones. */
    static ChunkSizes ofStream(Optional<URI> endpoint) {
        return new ChunkSizes(
                SMALLEST,
                endpoint.map(URI::getHost)
                        .filter(host -> host.endsWith(".r2.cloudflarestorage.com"))
                        .isEmpty());
    }

    /** Returns the size of a chunk, counted from 0. */
    int bytes(int chunk) {
        return grows ? firstBytes << (chunk / OF_A_SIZE) : firstBytes;
    }
}
