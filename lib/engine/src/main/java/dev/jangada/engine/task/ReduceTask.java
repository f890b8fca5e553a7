package dev.jangada.engine.task;

/**
 * The parameters of one reduce attempt.
 *
 * @param partition the partition, which is also the index of the task
 * @param attempt a number that is unique among the attempts of the task
 * @param maps the number of segments to fetch, one from each map task
 * @param partitions the number of partitions of the step
 */
public record ReduceTask(int partition, int attempt, int maps, int partitions) {}
