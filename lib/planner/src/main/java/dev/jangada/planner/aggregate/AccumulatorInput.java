package dev.jangada.planner.aggregate;

/** Feeds accumulators. */
interface AccumulatorInput {
    /** Feeds no accumulator. */
    AccumulatorInput NONE = (record, row) -> {};

    /** Stages the values of a record. */
    void stage(Object record, int row) throws Exception;
}
