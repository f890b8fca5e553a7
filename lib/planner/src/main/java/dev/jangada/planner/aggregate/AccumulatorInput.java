package dev.jangada.planner.aggregate;

/** Feeds one aggregate. */
interface AccumulatorInput {
    /** Adds the value of a record to an accumulator, if the aggregate includes that record. */
    void add(Object record, Accumulator accumulator) throws Exception;
}
