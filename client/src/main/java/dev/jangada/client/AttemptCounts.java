package dev.jangada.client;

/**
 * The number of task attempts of a job, by outcome. Immutable.
 *
 * @param started all attempts that have been assigned to a worker
 * @param failed attempts that failed because of the job's code or its environment
 * @param lost attempts whose worker was lost
 * @param live attempts that are running now
 */
public record AttemptCounts(int started, int failed, int lost, int live) {}
