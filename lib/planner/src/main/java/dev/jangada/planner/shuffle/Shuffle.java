package dev.jangada.planner.shuffle;

/**
 * A shuffle together with the reduction that consumes it.
 *
 * @param spec how pairs are encoded, partitioned and combined
 * @param reduction how the values of a key are reduced
 */
public record Shuffle(ShuffleSpec spec, Reduction reduction) {

    /** Returns whether map tasks combine the values of a key before the shuffle. */
    public boolean combinesOnMapSide() {
        return spec.combiner().isPresent();
    }

    /** Returns the number of partitions of this shuffle, given the job's partition count. */
    public int partitions(int jobPartitions) {
        return spec.partitioning() instanceof Partitioning.SinglePartition ? 1 : jobPartitions;
    }

    /** Returns whether one reduce task may take several partitions. The partitions of a user's partitioner stay apart. */
    public boolean canCoalesce() {
        return spec.partitioning() instanceof Partitioning.ByHash
                || spec.partitioning() instanceof Partitioning.ByRange;
    }
}
