package dev.jangada.api.function;

/**
 * Assigns keys to partitions, and therefore to reduce tasks.
 *
 * @param <K> the key type
 */
@FunctionalInterface
public interface Partitioner<K> {
    /**
     * Chooses the partition of a key. The result must depend only on the arguments, and must be the same in every
     * process. Do not use the {@code hashCode()} of an array or an enum. The reduce task calls the partitioner again,
     * and the job fails if the results differ.
     *
     * @param key the key
     * @param partitions the number of partitions
     * @return a number from 0 to {@code partitions - 1}
     */
    int partition(K key, int partitions);
}
