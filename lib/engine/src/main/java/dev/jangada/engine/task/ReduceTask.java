package dev.jangada.engine.task;

/**
 * The parameters of one reduce attempt.
 *
 * @param partition the index of the task, which is also the partition of its output
 * @param attempt a number that is unique among the attempts of the task
 * @param maps the number of segments to fetch, one from each map task
 * @param partitions the number of partitions of the step after coalescing
 * @param width the number of partitions of a run file that each segment consists of
 */
public record ReduceTask(int partition, int attempt, int maps, int partitions, int width) {

    /** Creates a task that reads one partition. */
    public ReduceTask(int partition, int attempt, int maps, int partitions) {
        this(partition, attempt, maps, partitions, 1);
    }
}
