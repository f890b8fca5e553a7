package dev.jangada.engine.task;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** Locates the run files that hold the results of a job's earlier steps. */
public interface StepResultParts {
    /** The instance for a job without earlier steps. */
    StepResultParts NONE = new StepResultParts() {
        @Override
        public int count(String step) {
            throw new IllegalStateException("no step " + step + " has a result");
        }

        @Override
        public Opened open(List<String> steps, int part) {
            throw new IllegalStateException("no step of " + steps + " has a result");
        }
    };

    /** Returns the number of parts in a step's result. */
    int count(String step);

    /** Opens the same part of each of the given steps. Such a part has a single partition. */
    Opened open(List<String> steps, int part) throws IOException;

    /** Supplies one segment for each step. The map index of a segment is the position of its step in the list. */
    interface Opened extends SegmentSource, Closeable {}
}
