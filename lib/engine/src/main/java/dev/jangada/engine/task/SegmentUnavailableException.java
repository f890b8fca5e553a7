package dev.jangada.engine.task;

import org.jspecify.annotations.Nullable;

/** Thrown when a map output cannot be fetched. The map task may have to run again. */
public final class SegmentUnavailableException extends TaskException {

    private final int mapIndex;

    /** Creates an exception for the output of the given map task. */
    public SegmentUnavailableException(int mapIndex, @Nullable Throwable cause) {
        super("the output of map task " + mapIndex + " is not available: " + cause, cause, /* retryable= */ true);
        this.mapIndex = mapIndex;
    }

    /** Returns the index of the map task. */
    public int mapIndex() {
        return mapIndex;
    }
}
