package dev.jangada.engine.collect;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Ranges of encoded keys, one per partition: partition i holds the keys that are at least bound i - 1 and less than bound
 * i. Immutable.
 */
public final class KeyRanges {

    /** No bounds: everything is in partition 0. */
    public static final KeyRanges NONE = new KeyRanges(List.of());

    private static final byte VERSION = 1;

    private final List<byte[]> bounds;
    /** The first word of each bound, which decides nearly every comparison. */
    private final long[] words;

    private KeyRanges(List<byte[]> bounds) {
        this.bounds = bounds;
        this.words = bounds.stream()
                .mapToLong(bound -> KeyBytes.word(bound, 0, bound.length))
                .toArray();
    }

    /**
     * Ranges between bounds.
     *
     * @param ascending the bounds, each at least as great as the one before
     */
    public static KeyRanges between(List<byte[]> ascending) {
        for (int i = 1; i < ascending.size(); i++) {
            if (Arrays.compareUnsigned(ascending.get(i - 1), ascending.get(i)) > 0) {
                throw new IllegalArgumentException("bound " + i + " is less than the one before");
            }
        }
        return new KeyRanges(List.copyOf(ascending));
    }

    /** How many partitions the bounds make. */
    public int partitions() {
        return bounds.size() + 1;
    }

    /** The partition of an encoded key. */
    public int partition(byte[] bytes, int offset, int length) {
        long word = KeyBytes.word(bytes, offset, length);
        int less = boundsBelow(word);
        return less < words.length && words[less] == word ? amongEqualWords(less, bytes, offset, length) : less;
    }

    /**
     * How many bounds have a lesser first word. No branch depends on the key: the processor would guess every second one wrong
     * (Khuong and Morin, Array layouts for comparison-based searching, 2017).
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

    /** The partition of a key whose first word is that of the bound at {@code first}, and of none before. */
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

    /** The ranges as bytes; empty for {@link #NONE}. */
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
     * The ranges that bytes hold.
     *
     * @throws IllegalArgumentException when they are no ranges of a known version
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
                throw new IllegalArgumentException("key ranges end too early");
            }
            long length = ByteBuffer.wrap(bytes, at, Long.BYTES).getLong();
            at += Long.BYTES;
            if (length < 0 || length > bytes.length - at) {
                throw new IllegalArgumentException("key ranges end too early");
            }
            bounds.add(Arrays.copyOfRange(bytes, at, at + (int) length));
            at += (int) length;
        }
        return between(bounds);
    }
}
