package dev.jangada.core.collection;

import java.util.Arrays;

/**
 * Records which map task changed at each version of a step's map outputs, in one int per version. Listing the changes
 * since a version therefore takes time proportional to their number.
 *
 * <p>It is derived from the tasks and owned by its job.
 */
public final class MapOutputLog {
    private static final int NONE = -1;

    /** Element {@code i} is the map that changed at version {@code i + 1}. */
    private int[] maps = {};

    private int size;

    public void append(int map) {
        if (size == maps.length) {
            maps = Arrays.copyOf(maps, Math.max(16, size + (size >> 1)));
        }
        maps[size++] = map;
    }

    /** Resets the log to {@code versions} unknown changes. */
    public void resetTo(long versions) {
        maps = new int[Math.toIntExact(versions)];
        Arrays.fill(maps, NONE);
        size = maps.length;
    }

    public void set(long version, int map) {
        maps[Math.toIntExact(version) - 1] = map;
    }

    /**
     * Returns the map that changed at {@code version}, which starts at 1. Returns -1 if the log was rebuilt from a
     * snapshot and that map has changed again since.
     */
    public int mapAt(long version) {
        return maps[(int) version - 1];
    }
}
