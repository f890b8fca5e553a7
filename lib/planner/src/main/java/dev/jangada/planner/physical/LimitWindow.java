package dev.jangada.planner.physical;

/**
 * A part of an input that {@code limit} reads in one step. The input is the concatenation of its files. Each window
 * ends 16 times as far from the start as the one before it, so a job that needs all records has few further steps. The
 * windows are constants, so the workers do not decide what is read.
 *
 * @param number the number of the window, from 0 to {@link #COUNT} - 1
 */
public record LimitWindow(int number) {
    /** The last window starts at 1 TiB, and has no end. */
    static final int COUNT = 7;

    private static final long FIRST_BYTES = 1 << 20;

    /** Returns the offset of the first byte. */
    public long start() {
        return number == 0 ? 0 : new LimitWindow(number - 1).end();
    }

    /** Returns the offset after the last byte. */
    public long end() {
        return number == COUNT - 1 ? Long.MAX_VALUE : FIRST_BYTES << (4 * number);
    }
}
