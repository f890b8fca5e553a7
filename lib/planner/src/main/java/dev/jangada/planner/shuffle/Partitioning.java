package dev.jangada.planner.shuffle;

import dev.jangada.api.function.Partitioner;

/** Assigns keys to partitions. */
public sealed interface Partitioning {

    /** By a hash of the encoded key. */
    record ByHash() implements Partitioning {}

    /** All in one partition, the only one of its step. */
    record SinglePartition() implements Partitioning {}

    /** By the user's function. */
    record ByFunction(Partitioner<Object> partitioner) implements Partitioning {}

    /** By ranges of encoded keys, sampled at planning. */
    record ByRange() implements Partitioning {}
}
