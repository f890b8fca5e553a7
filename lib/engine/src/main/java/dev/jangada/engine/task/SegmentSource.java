package dev.jangada.engine.task;

import java.io.IOException;

/**
 * Supplies a reduce attempt with the segments of its partition, in any order. The attempt takes all of them before it
 * passes a record to user code.
 */
@FunctionalInterface
public interface SegmentSource {

    /**
     * Waits for the next segment. It is called once for each map task and must return a different map's segment each
     * time.
     *
     * @throws dev.jangada.engine.task.SegmentUnavailableException if a map output is lost
     * @throws IOException if fetching fails and no particular map task is the cause
     * @throws InterruptedException if the attempt is cancelled
     */
    Segment next() throws TaskException, IOException, InterruptedException;

    /**
     * Returns the map index of the first segment. An attempt that reads several sources gives them different indexes,
     * so that a read error identifies its segment.
     */
    default int firstIndex() {
        return 0;
    }
}
