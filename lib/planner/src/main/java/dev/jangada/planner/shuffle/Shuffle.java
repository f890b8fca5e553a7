package dev.jangada.planner.shuffle;

/**
 * A shuffle together with the reduction that consumes it.
 *
 * @param spec how pairs are encoded, partitioned and combined
 * @param reduction how the values of a key are reduced
 * @param method how the values of each key are brought together
 */
public record Shuffle(ShuffleSpec spec, Reduction reduction, Method method) {
    /** The ways to bring the values of each key together. All keep the order of the values of a key. */
    public enum Method {
        /** Map tasks sort their pairs, and reduce tasks merge them. */
        MERGE,
        /** Map tasks append their pairs to partitions, and reduce tasks index them. Nothing is sorted. */
        HASH,
        /** Map tasks append their pairs, and reduce tasks sort them, because the order of the results can show. */
        SORT_IN_REDUCE
    }

    /** Returns whether the run files of this shuffle are sorted by key. */
    public boolean hasSortedRuns() {
        return method == Method.MERGE;
    }

    /** Returns whether map tasks combine the values of a key before the shuffle. */
    public boolean combinesOnMapSide() {
        return spec.combiner().isPresent();
    }

    /** Returns the number of partitions of this shuffle, given the job's partition count. */
    public int partitions(int jobPartitions) {
        if (spec.partitioning() instanceof Partitioning.RoundRobin fixed) {
            return fixed.partitions();
        }
        return spec.partitioning() instanceof Partitioning.SinglePartition ? 1 : jobPartitions;
    }

    /**
     * Returns whether one reduce task may take several partitions. The partitions of a user's partitioner stay apart.
     */
    public boolean canCoalesce() {
        return spec.partitioning() instanceof Partitioning.ByHash
                || spec.partitioning() instanceof Partitioning.ByRange;
    }
}
