package dev.jangada.planner.shuffle;

import dev.jangada.api.function.Partitioner;

/** The rule that assigns keys to partitions. */
public sealed interface Partitioning {

    /** Partitions by a hash of the encoded key. */
    record ByHash() implements Partitioning {}

    /** Sends all keys to one partition. The step has a single reduce task. */
    record SinglePartition() implements Partitioning {}

    /** Partitions with a user function. */
    record ByFunction(Partitioner<Object> partitioner) implements Partitioning {}

    /** Partitions by ranges of encoded keys. The split planner chooses the ranges from a sample. */
    record ByRange() implements Partitioning {}
}
