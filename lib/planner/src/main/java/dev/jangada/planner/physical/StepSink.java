package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.shuffle.Shuffle;
import java.util.List;
import java.util.Optional;

/** The destination of the records or pairs that a step produces. */
public sealed interface StepSink {

    /**
     * The parts of the job's output.
     *
     * @param types the element types, or empty if the output is discarded
     * @param output the destination and the format
     */
    record Parts(Optional<ElementTypes> types, OutputSpec output) implements StepSink {}

    /**
     * The parts of several named outputs. Each element carries the name of its output.
     *
     * @param branches the element types and the format of each branch
     */
    record MultipleOutputs(List<Parts> branches) implements StepSink {}

    /**
     * A run file on the worker, partitioned for the reduce tasks of a later step.
     *
     * @param shuffle the shuffle of the later step
     * @param function emits the pairs for that shuffle
     */
    record ShuffleOutput(Shuffle shuffle, PairFlatMapFunction<Object, Object, Object> function) implements StepSink {}

    /**
     * Records that later steps read in the order in which they were produced.
     *
     * @param hasUnits whether the tasks compute them in units, each of which a cache can hold
     */
    record Materialized(ElementTypes types, boolean hasUnits) implements StepSink {
        Materialized(ElementTypes types) {
            this(types, false);
        }
    }

    /** A run file on the worker, with the blocks that a stage writes for later stages of its operator. */
    record Blocks(int partitions) implements StepSink {}
}
