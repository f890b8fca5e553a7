package dev.jangada.formats;

import dev.jangada.api.internal.text.ByteScan;

/** Finds and counts line feeds. */
public final class Newlines {
    private Newlines() {}

    /** Returns the index of the first LF in {@code bytes[from..to)}, or -1. */
    public static int find(byte[] bytes, int from, int to) {
        int found = ByteScan.find(bytes, from, to, (byte) '\n');
        return found < to ? found : -1;
    }

    /** Returns the index of the last LF in {@code bytes[from..to)}, or {@code from - 1}. */
    static int findLast(byte[] bytes, int from, int to) {
        int at = to - 1;
        while (at >= from && bytes[at] != '\n') {
            at--;
        }
        return at;
    }

    /** Returns the number of LFs in {@code bytes[from..to)}. */
    public static long count(byte[] bytes, int from, int to) {
        return ByteScan.count(bytes, from, to, (byte) '\n');
    }
}
