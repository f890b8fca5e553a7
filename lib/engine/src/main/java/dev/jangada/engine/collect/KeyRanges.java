package dev.jangada.engine.collect;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The boundaries of a range partitioning. Partition i holds the encoded keys from bound i - 1 (inclusive) to bound i
 * (exclusive). Immutable.
 */
public final class KeyRanges {

    /** No bounds. Every key is in partition 0. */
    public static final KeyRanges NONE = new KeyRanges(List.of());

    private static final byte VERSION = 1;

    private final List<byte[]> bounds;
    /** The first 8 bytes of each bound, which decide nearly every comparison. */
    private final long[] words;

    private KeyRanges(List<byte[]> bounds) {
        this.bounds = bounds;
        this.words = bounds.stream()
                .mapToLong(bound -> KeyBytes.word(bound, 0, bound.length))
                .toArray();
    }

    /**
     * Creates ranges from their bounds.
     *
     * @param ascending the bounds in non-descending order
     */
    public static KeyRanges between(List<byte[]> ascending) {
        for (int i = 1; i < ascending.size(); i++) {
            if (Arrays.compareUnsigned(ascending.get(i - 1), ascending.get(i)) > 0) {
                throw new IllegalArgumentException("bound " + i + " is less than the one before");
            }
        }
        return new KeyRanges(List.copyOf(ascending));
    }

    /** Returns the number of partitions, which is one more than the number of bounds. */
    public int partitions() {
        return bounds.size() + 1;
    }

    /** Returns the partition of an encoded key. */
    public int partition(byte[] bytes, int offset, int length) {
        long word = KeyBytes.word(bytes, offset, length);
        int less = boundsBelow(word);
        return less < words.length && words[less] == word ? amongEqualWords(less, bytes, offset, length) : less;
    }

    /**
     * Returns the number of bounds with a smaller first word. The binary search is branch-free, because half of its
     * branches would be mispredicted (Khuong and Morin, Array layouts for comparison-based searching, 2017).
     */
    private int boundsBelow(long word) {
        int low = 0;
        for (int candidates = words.length + 1; candidates > 1; ) {
            int half = candidates >>> 1;
            low += half & (int) KeyBytes.onesIfLess(words[low + half - 1], word);
            candidates -= half;
        }
        return low;
    }

    /** Returns the partition of a key whose first word equals that of bound {@code first} and of no earlier bound. */
    private int amongEqualWords(int first, byte[] bytes, int offset, int length) {
        int low = first;
        int high = words.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (words[middle] == words[first] && isAtMost(bounds.get(middle), bytes, offset, length)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean isAtMost(byte[] bound, byte[] bytes, int offset, int length) {
        return Arrays.compareUnsigned(bound, 0, bound.length, bytes, offset, offset + length) <= 0;
    }

    /** Encodes the ranges. {@link #NONE} is encoded as an empty array. */
    public byte[] encode() {
        if (bounds.isEmpty()) {
            return new byte[0];
        }
        ByteSink out = new ByteSink(256);
        out.write(VERSION);
        for (byte[] bound : bounds) {
            out.writeLong(bound.length);
            out.write(bound, 0, bound.length);
        }
        return Arrays.copyOf(out.bytes(), out.length());
    }

    /**
     * Decodes ranges.
     *
     * @throws IllegalArgumentException if the bytes are malformed or have an unknown version
     */
    public static KeyRanges decode(byte[] bytes) {
        if (bytes.length == 0) {
            return NONE;
        }
        if (bytes[0] != VERSION) {
            throw new IllegalArgumentException("key ranges of unknown version " + bytes[0]);
        }
        List<byte[]> bounds = new ArrayList<>();
        int at = 1;
        while (at < bytes.length) {
            if (bytes.length - at < Long.BYTES) {
                throw new IllegalArgumentException("the key ranges are truncated");
            }
            long length = ByteBuffer.wrap(bytes, at, Long.BYTES).getLong();
            at += Long.BYTES;
            if (length < 0 || length > bytes.length - at) {
                throw new IllegalArgumentException("the key ranges are truncated");
            }
            bounds.add(Arrays.copyOfRange(bytes, at, at + (int) length));
            at += (int) length;
        }
        return between(bounds);
    }
}
