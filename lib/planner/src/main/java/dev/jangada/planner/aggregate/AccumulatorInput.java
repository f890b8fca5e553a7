package dev.jangada.planner.aggregate;

/** Feeds the aggregates of a group. */
interface AccumulatorInput {
    /** Feeds no aggregate. */
    AccumulatorInput NONE = (record, accumulators) -> {};

    /** Adds the values of a record to the accumulators of the aggregates that include that record. */
    void add(Object record, Accumulator[] accumulators) throws Exception;
}
