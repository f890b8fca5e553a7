package dev.jangada.engine;

import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.PartSummary;
import java.util.Optional;

/**
 * The result of a reduce attempt.
 *
 * @param part the durable output part, or empty if the output is discarded or this is not the last step
 * @param run the run file in the work directory for later steps, or empty in the last step
 * @param counters the attempt's counters
 * @param hotKey the key with the most values, if it dominates the task
 * @param shuffled the size of the pairs in the run file, if it is written for a shuffle
 */
public record ReduceResult(
        Optional<PartSummary> part,
        Optional<RunFile> run,
        Counters counters,
        Optional<HotKey> hotKey,
        ShuffleMeasure shuffled) {
    /** A key that has at least a quarter of a task's values, and its number of values. */
    public record HotKey(String key, long values) {}
}
