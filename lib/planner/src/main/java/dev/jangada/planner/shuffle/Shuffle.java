package dev.jangada.planner.shuffle;

import dev.jangada.api.internal.ElementTypes;
import java.util.Optional;

/**
 * A shuffle together with the reduction that consumes it.
 *
 * @param spec how pairs are encoded, partitioned and combined
 * @param reduction how the values of a key are reduced
 * @param hashing present for a hash join, whose probe side is partitioned but not sorted
 */
public record Shuffle(ShuffleSpec spec, Reduction reduction, Optional<Hashing> hashing) {
    /**
     * How the reduce tasks of a hash join hold the build side.
     *
     * @param buildsRight whether the build side is the right side of the join
     * @param build the types of the build side
     * @param probe the types of the other side
     * @param partitions the number of partitions in the run files
     * @param tableBytes the limit of a hash table, which is the same on every worker
     */
    public record Hashing(
            boolean buildsRight, ElementTypes build, ElementTypes probe, int partitions, long tableBytes) {}

    /** Creates a shuffle that sorts. */
    public Shuffle(ShuffleSpec spec, Reduction reduction) {
        this(spec, reduction, Optional.empty());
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
