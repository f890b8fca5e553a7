package dev.jangada.planner.shuffle;

import dev.jangada.api.function.Partitioner;

/** The rule that assigns keys to partitions. */
public sealed interface Partitioning {

    /** Returns a stable id of the kind of partitioning, for the graph fingerprint. */
    String id();

    /** Partitions by a hash of the encoded key. */
    record ByHash() implements Partitioning {
        @Override
        public String id() {
            return "hash";
        }
    }

    /** Sends all keys to one partition. The step has a single reduce task. */
    record SinglePartition() implements Partitioning {
        @Override
        public String id() {
            return "single-partition";
        }
    }

    /** Partitions with a user function. */
    record ByFunction(Partitioner<Object> partitioner) implements Partitioning {
        @Override
        public String id() {
            return "partitioner";
        }
    }

    /** Partitions by ranges of encoded keys. The split planner chooses the ranges from a sample. */
    record ByRange() implements Partitioning {
        @Override
        public String id() {
            return "range";
        }
    }
}
