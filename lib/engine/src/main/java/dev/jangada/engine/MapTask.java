package dev.jangada.engine;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.input.Split;

/**
 * The parameters of one map attempt.
 *
 * @param index the index of the task among the step's map tasks
 * @param attempt a number that is unique among the attempts of the task
 * @param split the input to read
 * @param partitions the number of reduce tasks; ignored in a map-only step
 * @param ranges the sampled key ranges, for a total order
 */
public record MapTask(int index, int attempt, Split split, int partitions, KeyRanges ranges) {}
