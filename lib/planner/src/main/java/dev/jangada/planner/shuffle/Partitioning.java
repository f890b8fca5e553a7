package dev.jangada.planner.shuffle;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.Partitioner;
import java.math.BigInteger;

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

    /**
     * Sends the records of each map task to a fixed number of partitions in turn. Each record gets a key of its own, so
     * that skipping a bad key skips one record. The high bits of a key are the index of the task, and the low bits
     * count the turns.
     */
    record RoundRobin(int partitions) implements Partitioning, Partitioner<Object> {
        /** Equals the masters' limit on reduce tasks. */
        private static final int MAX_PARTITIONS = 100_000;

        /** Leaves 20 bits for the index of a task. */
        private static final int TURN_BITS = 43;

        private static final double GOLDEN_RATIO = 1.618034;

        /** Checks the number. */
        public RoundRobin {
            if (partitions < 1 || partitions > MAX_PARTITIONS) {
                throw new JobDefinitionException(
                        "repartition(" + partitions + "): the number of tasks must be from 1 to " + MAX_PARTITIONS);
            }
        }

        /**
         * Returns the function that adds keys to the records of one map task. Consecutive tasks start at different
         * partitions that are far apart, so that many tasks with few records also fill the partitions evenly.
         */
        public PairFlatMapFunction<Object, Object, Object> keys(int task) {
            long stride = Math.round(partitions / GOLDEN_RATIO);
            BigInteger count = BigInteger.valueOf(partitions);
            while (count.gcd(BigInteger.valueOf(stride)).intValue() > 1) {
                stride++;
            }
            long[] key = {((long) task << TURN_BITS) + task * stride % partitions};
            return (record, out) -> out.emit((Object) key[0]++, record);
        }

        @Override
        public int partition(Object key, int count) {
            return (int) ((Long) key % (1L << TURN_BITS) % count);
        }

        @Override
        public String id() {
            return "round-robin " + partitions;
        }
    }
}
