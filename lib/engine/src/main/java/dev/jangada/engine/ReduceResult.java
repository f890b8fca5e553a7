package dev.jangada.engine;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.PartSummary;
import java.util.Optional;

/**
 * Holds the result of a reduce attempt.
 *
 * @param part the durable output part; absent when the job discards its output, or goes on
 * @param run the run file in the work directory that later steps read; absent in the last step
 * @param counters what was counted
 */
public record ReduceResult(
        Optional<PartSummary> part, Optional<RunFile> run, Counters counters, Optional<HotKey> hotKey) {
    /** Names the key that had most values, if they were a quarter of all or more. */
    public record HotKey(String key, long values) {}
}
