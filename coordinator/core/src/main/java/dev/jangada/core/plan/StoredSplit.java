package dev.jangada.core.plan;

import dev.jangada.core.Blob;
import java.util.Arrays;
import java.util.Optional;

/**
 * The form in which the masters store a split: its affinity, followed by the planner's opaque bytes. A step may have a
 * million splits, so each one is a single array. No other class knows this layout, and workers never see it.
 *
 * <p>The first byte gives the kind of affinity. A cache key follows as 8 big-endian bytes. A part of a result follows
 * as the number of its step and its index, in 4 big-endian bytes each.
 */
public final class StoredSplit {
    private static final byte ANYWHERE = 'N';
    private static final byte CACHED = 'D';
    private static final byte RESULT = 'P';
    private static final int HEADER_BYTES = 1 + Long.BYTES;

    private StoredSplit() {}

    /** Where the input of a split is. It affects only where the task runs, not its result. */
    public sealed interface Affinity {}

    /** A partition of a named data set. Splits that read the same data have the same key. */
    public record Cached(long key) implements Affinity {}

    /** A part of the result of the step with the number {@code step}. */
    public record ResultPart(int step, int index) implements Affinity {}

    /** Returns the stored form of a split. */
    public static Blob of(Optional<Affinity> affinity, byte[] split) {
        int header = affinity.isPresent() ? HEADER_BYTES : 1;
        byte[] stored = new byte[header + split.length];
        long number = 0;
        if (affinity.orElse(null) instanceof Cached cached) {
            stored[0] = CACHED;
            number = cached.key();
        } else if (affinity.orElse(null) instanceof ResultPart part) {
            stored[0] = RESULT;
            number = (long) part.step() << Integer.SIZE | Integer.toUnsignedLong(part.index());
        } else {
            stored[0] = ANYWHERE;
        }
        for (int i = header - 1; i > 0; i--, number >>>= Byte.SIZE) {
            stored[i] = (byte) number;
        }
        System.arraycopy(split, 0, stored, header, split.length);
        return Blob.copyOf(stored);
    }

    /** Returns the affinity of a stored split, or empty if its task may run anywhere. */
    public static Optional<Affinity> affinity(Blob stored) {
        if (!hasAffinity(stored)) {
            return Optional.empty();
        }
        long number = 0;
        for (int i = 1; i < HEADER_BYTES; i++) {
            number = number << Byte.SIZE | Byte.toUnsignedLong(stored.byteAt(i));
        }
        return Optional.of(
                stored.byteAt(0) == CACHED
                        ? new Cached(number)
                        : new ResultPart((int) (number >>> Integer.SIZE), (int) number));
    }

    /** Returns the bytes that the planner sent. */
    public static Blob content(Blob stored) {
        int header = hasAffinity(stored) ? HEADER_BYTES : Math.min(1, stored.size());
        return Blob.copyOf(Arrays.copyOfRange(stored.toByteArray(), header, stored.size()));
    }

    private static boolean hasAffinity(Blob stored) {
        return stored.size() >= HEADER_BYTES && (stored.byteAt(0) == CACHED || stored.byteAt(0) == RESULT);
    }
}
