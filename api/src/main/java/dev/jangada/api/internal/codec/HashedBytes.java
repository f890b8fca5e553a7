package dev.jangada.api.internal.codec;

import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.Utf8;

/**
 * A key of a hash table. {@link Utf8#hashCode} must equal the hash of a string, so it is slow, most of all for binary
 * data.
 */
@SuppressWarnings("EqualsHashCode") // The generated equals compares the bytes.
public record HashedBytes(Utf8 bytes) implements Comparable<HashedBytes> {
    private static final long MIX = 0x9E3779B97F4A7C15L; // 2^64 divided by the golden ratio

    @Override
    public int hashCode() {
        long hash = bytes.length();
        for (int done = 0; done < bytes.length(); done += Long.BYTES) {
            int beyondEnd = Math.max(0, done + Long.BYTES - bytes.length());
            hash ^= ByteScan.word(bytes.bytes(), bytes.offset() + done) << (Byte.SIZE * beyondEnd);
            hash = (hash ^ (hash >>> Integer.SIZE)) * MIX;
        }
        return Long.hashCode(hash);
    }

    @Override
    public int compareTo(HashedBytes other) {
        return bytes.compareTo(other.bytes);
    }
}
