package dev.jangada.engine.task;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** Finds the run files that earlier steps of a job have left with workers. */
public interface StepResultParts {
    /** There are no earlier steps. */
    StepResultParts NONE = new StepResultParts() {
        @Override
        public int count(String step) {
            throw new IllegalStateException("no step " + step + " has left anything");
        }

        @Override
        public Opened open(List<String> steps, int part) {
            throw new IllegalStateException("no step of " + steps + " has left anything");
        }
    };

    /** How many parts the result of a step has. */
    int count(String step);

    /** Opens the first partition of a part that each of some steps has. */
    Opened open(List<String> steps, int part) throws IOException;

    /** Supplies a segment of each step, with its place among them as its number. */
    interface Opened extends SegmentSource, Closeable {}
}
