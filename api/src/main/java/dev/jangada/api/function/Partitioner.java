package dev.jangada.api.function;

/**
 * Chooses the partition of a key.
 *
 * @param <K> the key
 */
@FunctionalInterface
public interface Partitioner<K> {

    /**
     * A number from 0 up to {@code partitions}. It must follow from what the key holds, in every process: the job fails when a key
     * comes to another partition than that which it now belongs to. {@code hashCode()} of arrays and enums is of no use here.
     */
    int partition(K key, int partitions);
}
