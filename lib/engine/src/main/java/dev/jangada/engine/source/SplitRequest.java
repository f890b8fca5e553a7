package dev.jangada.engine.source;

import java.util.List;

/**
 * The parameters of split planning.
 *
 * @param inputs the job's inputs in the order given, or an empty list if it reads none
 * @param reducers the number of partitions, at least 1 unless the step is map-only
 * @param splitBytes the target size of a split, or 0 to choose it automatically
 * @param slots the approximate number of tasks that can run at once
 */
public record SplitRequest(List<InputPattern> inputs, int reducers, long splitBytes, int slots) {

    /** Copies the list and rejects negative numbers. */
    public SplitRequest {
        inputs = List.copyOf(inputs);
        if (reducers < 0 || splitBytes < 0 || slots < 0) {
            throw new IllegalArgumentException(
                    "negative: reducers " + reducers + ", splitBytes " + splitBytes + ", slots " + slots);
        }
    }
}
