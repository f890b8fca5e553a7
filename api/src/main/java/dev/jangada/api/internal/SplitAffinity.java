package dev.jangada.api.internal;

/**
 * Defines the header that lets masters schedule a task on a worker that has its input.
 *
 * <p>A split of a named data set starts with {@link #MARK}, followed by an affinity key as 8 big-endian bytes. Splits
 * that read the same data have the same key.
 *
 * <p>A split that reads a part of an earlier result starts with {@link #RESULT_MARK}, followed by the number of that step
 * and the index of the part, as 4 big-endian bytes each.
 *
 * <p>Masters read no other part of a split. The header affects only where tasks run, not their results.
 */
public final class SplitAffinity {
    /** The first byte of a split that has an affinity key. */
    public static final byte MARK = 'D';

    /** The first byte of a split that names a part of an earlier result. */
    public static final byte RESULT_MARK = 'P';

    /** The total length of the mark and the key. */
    public static final int BYTES = 1 + Long.BYTES;

    private SplitAffinity() {}
}
