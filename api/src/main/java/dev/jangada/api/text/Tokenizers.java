package dev.jangada.api.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** One-pass iterators over the pieces of a byte range. */
final class Tokenizers {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;

    private static final long MIX = 0x9E3779B97F4A7C15L; // 2^64 / golden ratio

    private Tokenizers() {}

    /** A hash of bytes, eight at a time. */
    static int hash(byte[] bytes, int offset, int length) {
        long hash = length;
        int at = offset;
        int end = offset + length;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = ((hash ^ (long) LONG.get(bytes, at)) * MIX);
            hash ^= hash >>> Integer.SIZE;
        }
        long rest = word(bytes, at, end - at);
        hash = (hash ^ rest) * MIX;
        return (int) (hash ^ (hash >>> Integer.SIZE));
    }

    /** A hash of two words. */
    static long hash(long first, long second) {
        long hash = ((first * MIX) ^ Long.rotateLeft(second * MIX, Integer.SIZE)) * MIX;
        return hash ^ (hash >>> Integer.SIZE);
    }

    /** The first 0 to 8 bytes of a range, the first one lowest, and zeros above them; 0 if there are less than none. */
    static long word(byte[] bytes, int offset, int length) {
        int count = Math.max(0, Math.min(length, Long.BYTES));
        if (offset + Long.BYTES <= bytes.length) {
            // In two steps because a shift by 64 would be one by 0.
            return (long) LONG.get(bytes, offset) & ~((-1L << (4 * count)) << (4 * count));
        }
        long word = 0;
        for (int i = offset + count - 1; i >= offset; i--) {
            word = (word << Byte.SIZE) | (bytes[i] & 0xff);
        }
        return word;
    }

    /**
     * Maximal runs of bytes that are not space, tab, LF, VT, FF or CR. Separators are looked for in 64 bytes at once, eight at a
     * time (SWAR, after Warren, Hacker's Delight, 6-1), and kept as a bit each. Where a word starts and ends is then a count of
     * zeros: no branch depends on how long words are.
     */
    static final class Words implements Iterator<Utf8> {
        private static final int BLOCK = Long.SIZE;
        private static final long LOW_SEVEN = 0x7f * EACH;
        private static final long SPACES = ' ' * EACH;
        /** Added to seven bits, these reach the eighth from tab on, and from beyond CR on. */
        private static final long FROM_TAB = (0x80 - '\t') * EACH;

        private static final long BEYOND_CR = (0x80 - '\r' - 1) * EACH;
        /** Moves the lowest bits of eight bytes next to each other, into the highest byte. */
        private static final long GATHER = 0x0102040810204080L;

        private final Utf8 text;
        private final byte[] bytes;
        private final int end;
        /** Where the 64 bytes begin that {@link #separators} tells of. */
        private int block;
        /** The lowest bit stands for the first byte. What lies beyond the end counts as separators. */
        private long separators;
        /** The start of the next word, or the end. */
        private int at;

        Words(Utf8 text) {
            int offset = text.offset();
            this.text = text;
            this.bytes = text.bytes();
            this.end = offset + text.length();
            this.block = offset;
            this.separators = findSeparators(offset);
            this.at = wordFrom(offset);
        }

        @Override
        public boolean hasNext() {
            return at < end;
        }

        @Override
        public Utf8 next() {
            int start = at;
            if (start >= end) {
                throw new NoSuchElementException("no more words");
            }
            long ahead = separators >>> (start - block);
            while (ahead == 0) {
                block += BLOCK;
                separators = findSeparators(block);
                ahead = separators;
                start = block;
            }
            int stop = start + Long.numberOfTrailingZeros(ahead);
            Utf8 word = new Utf8(text, at, stop - at);
            at = wordFrom(stop);
            return word;
        }

        /** The first byte from a place in the block on that is no separator, or the end. */
        private int wordFrom(int place) {
            int from = place;
            long words = ~separators >>> (from - block);
            while (words == 0) {
                block += BLOCK;
                if (block >= end) {
                    return end;
                }
                separators = findSeparators(block);
                words = ~separators;
                from = block;
            }
            return from + Long.numberOfTrailingZeros(words);
        }

        private long findSeparators(int from) {
            int count = Math.min(BLOCK, end - from);
            long found = 0;
            int i = 0;
            for (int last = Math.min(count - 1, bytes.length - Long.BYTES - from); i <= last; i += Long.BYTES) {
                long eight = (separators((long) LONG.get(bytes, from + i)) >>> 7) * GATHER;
                found |= (eight >>> (Long.SIZE - Byte.SIZE)) << i;
            }
            for (; i < count; i++) {
                found |= isSeparator(bytes[from + i]) ? 1L << i : 0;
            }
            return count == BLOCK ? found : found | (-1L << count);
        }

        /** The high bit of each byte that is a separator; exact for every byte. */
        private static long separators(long word) {
            long other = word ^ SPACES;
            long notSpace = ((other & LOW_SEVEN) + LOW_SEVEN) | other;
            long seven = word & LOW_SEVEN;
            long control = (seven + FROM_TAB) & ~(seven + BEYOND_CR) & ~word;
            return (~notSpace | control) & HIGH;
        }

        /** Space or 9 (tab) to 13 (CR). Bytes from 128 on are negative here and belong to words. */
        private static boolean isSeparator(byte b) {
            return b <= ' ' && (b == ' ' || (b >= '\t' && b <= '\r'));
        }
    }

    /** The pieces between separators, empty ones included. */
    static final class Fields implements Iterator<Utf8> {
        private final Utf8 text;
        private final byte[] bytes;
        private final byte separator;
        private final int end;
        private int at;

        Fields(Utf8 text, byte separator) {
            this.text = text;
            this.bytes = text.bytes();
            this.separator = separator;
            this.at = text.offset();
            this.end = at + text.length();
        }

        @Override
        public boolean hasNext() {
            return at <= end;
        }

        @Override
        public Utf8 next() {
            if (at > end) {
                throw new NoSuchElementException("no more fields");
            }
            int start = at;
            int position = start;
            while (position < end && bytes[position] != separator) {
                position++;
            }
            at = position + 1;
            return new Utf8(text, start, position - start);
        }
    }

    /** ASCII bytes as characters, for regular expressions. */
    static final class AsciiSequence implements CharSequence {
        private final byte[] bytes;
        private final int offset;
        private final int length;

        AsciiSequence(byte[] bytes, int offset, int length) {
            this.bytes = bytes;
            this.offset = offset;
            this.length = length;
        }

        @Override
        public int length() {
            return length;
        }

        @Override
        public char charAt(int index) {
            return (char) bytes[offset + index];
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new AsciiSequence(bytes, offset + start, end - start);
        }

        @Override
        public String toString() {
            return new String(bytes, offset, length, StandardCharsets.US_ASCII);
        }
    }
}
