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

    /** Returns the values that this task shares with the other tasks of its step. */
    default StepCache cache() {
        return new StepCache();
    }

    /** Opens parts. Each becomes one segment with the requested partitions. */
    Opened open(List<Part> parts) throws IOException;

    /**
     * A part of the result of a step.
     *
     * @param partitions the number of partitions to read; a materialized result has only one
     */
    record Part(String step, int index, int firstPartition, int partitions) {
        /** Refers to all partitions of a part. */
        public Part(String step, int index, int partitions) {
            this(step, index, 0, partitions);
        }

        /** Refers to a part of a materialized result. */
        public Part(String step, int index) {
            this(step, index, 1);
        }
    }

    /** Supplies one segment for each part. Their map indexes are consecutive, in the order of the parts. */
    interface Opened extends SegmentSource, Closeable {}
}
