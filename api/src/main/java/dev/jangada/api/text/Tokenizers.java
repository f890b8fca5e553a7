package dev.jangada.api.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The tokenizers behind {@link Utf8}. */
final class Tokenizers {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH = 0x0101010101010101L;
    private static final long HIGH = 0x8080808080808080L;

    private Tokenizers() {}

    /**
     * Iterates over the runs of bytes between whitespace. It classifies a block of 64 bytes, eight at a time (SWAR; see
     * Warren, Hacker's Delight, 6-1), into a bit mask. It finds word boundaries by counting zeros in the mask, so no
     * branch depends on the length of a word.
     */
    static final class Words implements Iterator<Utf8> {
        private static final int BLOCK = Long.SIZE;
        private static final long LOW_SEVEN = 0x7f * EACH;
        private static final long SPACES = ' ' * EACH;
        /**
         * Adding these to a 7-bit value sets its high bit if the value is at least tab, or greater than CR,
         * respectively.
         */
        private static final long FROM_TAB = (0x80 - '\t') * EACH;

        private static final long BEYOND_CR = (0x80 - '\r' - 1) * EACH;
        /** Multiplying by this gathers the lowest bit of each byte into the highest byte. */
        private static final long GATHER = 0x0102040810204080L;

        private final Utf8 text;
        private final byte[] bytes;
        private final int end;
        /** The start of the block that {@link #separators} describes. */
        private int block;
        /**
         * One bit for each byte of the block, starting with the lowest bit. Positions past the end count as separators.
         */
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

        /** Returns the index of the first non-separator at or after a position in the block, or the end. */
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

        /** Sets the high bit of each byte that is a separator, without false positives. */
        private static long separators(long word) {
            long other = word ^ SPACES;
            long notSpace = ((other & LOW_SEVEN) + LOW_SEVEN) | other;
            long seven = word & LOW_SEVEN;
            long control = (seven + FROM_TAB) & ~(seven + BEYOND_CR) & ~word;
            return (~notSpace | control) & HIGH;
        }

        /** Tests for space, or tab (9) to CR (13). Bytes above 127 are negative here, and belong to words. */
        private static boolean isSeparator(byte b) {
            return b <= ' ' && (b == ' ' || (b >= '\t' && b <= '\r'));
        }
    }

    /** Iterates over the fields between separators, including empty fields. */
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

    /** Presents ASCII bytes as characters, so that a regular expression can match them without decoding. */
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
