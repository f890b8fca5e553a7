package dev.jangada.engine.task;

/** The built-in counters that the engine maintains for every task. */
public enum Counter {
    /** Records read by map tasks. */
    MAP_INPUT_RECORDS("map.input.records"),
    /** Bytes read by map tasks, including line terminators. */
    MAP_INPUT_BYTES("map.input.bytes"),
    /** Records that map tasks took from batches of column vectors, instead of one at a time. */
    MAP_BATCHED_RECORDS("map.batched.records"),
    /** Records that map tasks created from batches of column vectors. */
    MAP_BUILT_RECORDS("jangada.map.built.records"),
    /** Values of Parquet columns that map tasks converted because an operator asked for them. */
    MAP_LATE_VALUES("jangada.map.late.values"),
    /** Pairs emitted by map functions, or records in a map-only job. */
    MAP_OUTPUT_RECORDS("map.output.records"),
    /** Encoded size of the map output. */
    MAP_OUTPUT_BYTES("map.output.bytes"),
    /** Pairs passed to combiners and map-side aggregation. */
    COMBINE_INPUT_RECORDS("combine.input.records"),
    /** Pairs produced by combiners and map-side aggregation. */
    COMBINE_OUTPUT_RECORDS("combine.output.records"),
    /** Keys that map-side aggregation encoded. It finds the groups of a few keys without encoding them again. */
    COMBINE_ENCODED_KEYS("combine.encoded.keys"),
    /** Pairs that were sorted. */
    SORTED_RECORDS("sorted.records"),
    /** Records written to run files, including both spills and final files. */
    SPILLED_RECORDS("spilled.records"),
    /** Bytes written to run files. */
    SPILLED_BYTES("spilled.bytes"),
    /** Bytes of map output fetched by reduce tasks. */
    SHUFFLE_BYTES("shuffle.bytes"),
    /** Pairs read by reduce tasks. */
    REDUCE_INPUT_RECORDS("reduce.input.records"),
    /** Distinct keys read by reduce tasks. */
    REDUCE_INPUT_GROUPS("reduce.input.groups"),
    /** Records and key groups that were skipped because user code failed on them. */
    RECORDS_SKIPPED("jangada.records.skipped"),
    /** Loops that reached their iteration limit before a stop condition held. */
    LOOPS_UNCONVERGED("jangada.loops.unconverged"),
    /** Bytes of named data sets that map tasks read from the warehouse because their worker had no cached copy. */
    DATA_FETCHED_BYTES("jangada.data.fetched.bytes"),
    /** Records written to the output. */
    OUTPUT_RECORDS("output.records"),
    /** Bytes written to the output. */
    OUTPUT_BYTES("output.bytes");

    private final String label;

    Counter(String label) {
        this.label = label;
    }

    /** Returns the name that users and protocols see, such as {@code map.input.records}. */
    public String label() {
        return label;
    }
}
