package dev.jangada.api.internal;

/**
 * Defines the header that lets masters schedule a task on a worker that has cached its input.
 *
 * <p>A split of a named data set starts with {@link #MARK}, followed by an affinity key as 8 big-endian bytes. Splits
 * that read the same data have the same key. Masters read no other part of a split. The key affects only where tasks
 * run, not their results.
 */
public final class SplitAffinity {
    /** The first byte of a split that has an affinity key. */
    public static final byte MARK = 'D';

    /** The total length of the mark and the key. */
    public static final int BYTES = 1 + Long.BYTES;

    private SplitAffinity() {}
}
