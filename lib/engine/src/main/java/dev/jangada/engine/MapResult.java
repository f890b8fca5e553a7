package dev.jangada.engine;

import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.PartSummary;
import java.util.Optional;

/**
 * The result of a map attempt.
 *
 * @param run the run file in the work directory, or empty if the task writes the job's output
 * @param part the durable output part, or empty if the task writes a run file or discards its output
 * @param counters the attempt's counters
 * @param shuffled the size of the pairs in the run file, if it is written for a shuffle
 */
public record MapResult(
        Optional<RunFile> run, Optional<PartSummary> part, Counters counters, ShuffleMeasure shuffled) {}
