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
        public Opened open(List<Part> parts) {
            throw new IllegalStateException("no step of " + parts + " has a result");
        }
    };

    /** Returns the number of parts in a step's result. */
    int count(String step);

    /** Opens parts that have a single partition. */
    Opened open(List<Part> parts) throws IOException;

    /** A part of the result of a step. */
    record Part(String step, int index) {}

    /** Supplies one segment for each part. The map index of a segment is the position of its part in the list. */
    interface Opened extends SegmentSource, Closeable {}
}
