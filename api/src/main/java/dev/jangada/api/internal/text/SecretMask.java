package dev.jangada.api.internal.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the values of a job's secrets with {@code ***}. It masks every piece of a value that has eight bytes or
 * more, and a shorter value as a whole. It therefore also finds a value that other code has truncated, wrapped or
 * divided into lines. Immutable.
 */
public final class SecretMask {
    /** The mask of a job without secrets. */
    public static final SecretMask NONE = new SecretMask(List.of());

    /** Shorter pieces would occur in ordinary text. A piece of this length fits a {@code long}. */
    private static final int PIECE_BYTES = Long.BYTES;

    private static final long SPACES = 0x2020202020202020L;
    private static final byte[] REPLACEMENT = {'*', '*', '*'};
    private static final InheritableThreadLocal<@Nullable SecretMask> CURRENT = new InheritableThreadLocal<>();

    /** The sorted pieces. The first byte of each is the highest, and a short value is padded with zeros. */
    private final long[] pieces;

    /** The distinct lengths of the pieces. */
    private final int[] lengths;

    private SecretMask(List<byte[]> values) {
        pieces = values.stream().flatMapToLong(SecretMask::piecesOf).sorted().toArray();
        lengths = values.stream()
                .mapToInt(value -> Math.min(value.length, PIECE_BYTES))
                .distinct()
                .toArray();
    }

    /** Returns the mask for some values, none of which contains a NUL. It also knows their forms in our messages. */
    public static SecretMask of(Collection<String> values) {
        List<byte[]> forms = values.stream()
                .filter(value -> !value.isBlank())
                .flatMap(value -> Stream.of(value, value.strip(), PrintableText.ofLine(value)))
                .distinct()
                .map(form -> form.getBytes(StandardCharsets.UTF_8))
                .toList();
        return forms.isEmpty() ? NONE : new SecretMask(forms);
    }

    private static LongStream piecesOf(byte[] value) {
        int length = Math.min(value.length, PIECE_BYTES);
        return IntStream.rangeClosed(0, value.length - length)
                .mapToLong(start -> pack(value, start, length))
                .filter(piece -> piece != SPACES); // A value in JSON would otherwise mask all indentation.
    }

    private static long pack(byte[] bytes, int start, int length) {
        long piece = 0;
        for (int i = 0; i < PIECE_BYTES; i++) {
            piece = piece << Byte.SIZE | (i < length ? bytes[start + i] & 0xff : 0);
        }
        return piece;
    }

    /** Returns the mask of the attempt that the calling thread runs, or that has started the thread. */
    public static SecretMask current() {
        SecretMask mask = CURRENT.get();
        return mask == null ? NONE : mask;
    }

    /** Makes this the {@linkplain #current current} mask of the calling thread. */
    public void enter() {
        CURRENT.set(this);
    }

    /** Removes the calling thread's mask. */
    public static void leave() {
        CURRENT.remove();
    }

    /** Returns whether this masks nothing. */
    public boolean isEmpty() {
        return pieces.length == 0;
    }

    /** Returns a text without the values. */
    public String apply(String text) {
        if (isEmpty()) {
            return text;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        byte[] masked = apply(bytes);
        return Arrays.equals(bytes, masked) ? text : new String(masked, StandardCharsets.UTF_8);
    }

    /** Returns a text in UTF-8 without the values. */
    public byte[] apply(byte[] text) {
        boolean[] covered = new boolean[text.length];
        cover(text, covered);
        return replace(text, covered, text.length, false);
    }

    /** Returns a stream that masks what it passes on to {@code out}. */
    public Filter filter(OutputStream out) {
        return new Filter(out, this);
    }

    private void cover(byte[] text, boolean[] covered) {
        for (int length : lengths) {
            for (int start = 0; start + length <= text.length; start++) {
                if (Arrays.binarySearch(pieces, pack(text, start, length)) >= 0) {
                    Arrays.fill(covered, start, start + length, true);
                }
            }
        }
    }

    /** Returns the start of the longest end of a text that further bytes could complete to a piece. */
    private int undecidedFrom(byte[] text) {
        for (int start = Math.max(0, text.length - PIECE_BYTES + 1); start < text.length; start++) {
            int length = text.length - start;
            long prefix = pack(text, start, length);
            int found = Arrays.binarySearch(pieces, prefix + 1);
            int next = found < 0 ? -found - 1 : found;
            if (next < pieces.length && pieces[next] <= (prefix | -1L >>> (length * Byte.SIZE))) {
                return start;
            }
        }
        return text.length;
    }

    private static byte[] replace(byte[] text, boolean[] covered, int end, boolean followsMasked) {
        ByteArrayOutputStream result = new ByteArrayOutputStream(end);
        for (int i = 0; i < end; i++) {
            if (!covered[i]) {
                result.write(text[i]);
            } else if (!(i == 0 ? followsMasked : covered[i - 1])) {
                result.writeBytes(REPLACEMENT);
            }
        }
        return result.toByteArray();
    }

    /**
     * Masks a stream, however its writes divide a value. It holds back up to seven bytes, and only while they may be
     * the start of a value. Its monitor guards its state.
     */
    public static final class Filter extends OutputStream {
        private final OutputStream out;
        private SecretMask mask;
        private byte[] held = new byte[0];
        private boolean[] heldCovered = new boolean[0];
        private boolean followsMasked;

        private Filter(OutputStream out, SecretMask mask) {
            this.out = out;
            this.mask = mask;
        }

        /** Applies another mask from now on. */
        public synchronized void use(SecretMask other) {
            mask = other;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            if (mask.isEmpty() && held.length == 0) {
                out.write(bytes, offset, length);
                return;
            }
            byte[] text = Arrays.copyOf(held, held.length + length);
            System.arraycopy(bytes, offset, text, held.length, length);
            boolean[] covered = Arrays.copyOf(heldCovered, text.length);
            mask.cover(text, covered);
            pass(text, covered, mask.undecidedFrom(text));
        }

        private void pass(byte[] text, boolean[] covered, int end) throws IOException {
            byte[] masked = replace(text, covered, end, followsMasked);
            followsMasked = end == 0 ? followsMasked : covered[end - 1];
            held = Arrays.copyOfRange(text, end, text.length);
            heldCovered = Arrays.copyOfRange(covered, end, text.length);
            if (masked.length > 0) {
                out.write(masked, 0, masked.length);
            }
        }

        /** Flushes the other stream. The bytes that are held back stay here. */
        @Override
        public void flush() throws IOException {
            out.flush();
        }

        /** Passes on the bytes that are held back, and leaves the other stream open. */
        @Override
        public synchronized void close() throws IOException {
            pass(held, heldCovered, held.length);
        }
    }
}
