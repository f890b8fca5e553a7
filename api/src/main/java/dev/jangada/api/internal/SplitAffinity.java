package dev.jangada.api.internal;

/**
 * The layout of the only part of a split that masters read: an affinity key, which is equal for splits that read the
 * same cached data. Such a split starts with {@link #MARK}, followed by the key as 8 big-endian bytes. The key affects
 * only where tasks are scheduled, not their results.
 */
public final class SplitAffinity {
    /** The first byte of a split that has an affinity key. */
    public static final byte MARK = 'D';

    /** The total length of the mark and the key. */
    public static final int BYTES = 1 + Long.BYTES;

    private SplitAffinity() {}
}
