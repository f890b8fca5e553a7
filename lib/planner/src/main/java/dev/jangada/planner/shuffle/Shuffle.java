package dev.jangada.planner.shuffle;

/**
 * Describes a grouping: the pairs that travel to it, and what becomes of them.
 *
 * @param spec how pairs are encoded, spread and combined
 * @param reduction what becomes of the values of a key
 */
public record Shuffle(ShuffleSpec spec, Reduction reduction) {

    /** Whether pairs of a key are merged before they travel. */
    public boolean combinesOnMapSide() {
        return spec.combiner().isPresent() || reduction instanceof Reduction.Aggregate;
    }

    /** How many partitions the pairs are spread over in a job whose steps usually have a number of them. */
    public int partitions(int usual) {
        return spec.partitioning() instanceof Partitioning.SinglePartition ? 1 : usual;
    }
}
