package dev.jangada.engine.task;

import java.util.OptionalInt;

/** Thrown when a run file has a wrong checksum, magic number or length. */
public final class CorruptSegmentException extends TaskException {

    private final int mapIndex;

    /**
     * Creates an exception from the location and a description of the problem.
     *
     * @param mapIndex the map task that wrote the segment, or -1 for a spill of the current attempt
     */
    public CorruptSegmentException(int mapIndex, String where, String problem) {
        super("corrupt run " + where + ": " + problem, null, /* retryable= */ true);
        this.mapIndex = mapIndex;
    }

    /** Returns the map task whose output is corrupt, or empty if the file belongs to the current attempt. */
    public OptionalInt mapIndex() {
        return mapIndex < 0 ? OptionalInt.empty() : OptionalInt.of(mapIndex);
    }
}
