package dev.jangada.api.internal;

/**
 * Tells masters the one thing that they know about a split: a number that is the same for splits which read the same cached data. A split
 * that has one begins with {@link #MARK} and that number, highest byte first. Only speed depends on it.
 */
public final class SplitAffinity {
    /** The first byte. */
    public static final byte MARK = 'D';

    /** Of the mark and the number. */
    public static final int BYTES = 1 + Long.BYTES;

    private SplitAffinity() {}
}
