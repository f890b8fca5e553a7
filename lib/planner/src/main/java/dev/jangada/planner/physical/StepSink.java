package dev.jangada.planner.physical;

import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.shuffle.Shuffle;
import java.util.List;
import java.util.Optional;

/** Says where the records or pairs of a step end that come out of its last function. */
public sealed interface StepSink {

    /**
     * In parts of the job's output.
     *
     * @param types their types; absent when the output is discarded
     * @param output the destination and the format
     */
    record Parts(Optional<ElementTypes> types, OutputSpec output) implements StepSink {}

    /**
     * In parts of several outputs, which the elements name.
     *
     * @param types the types of what each branch gives
     */
    record MultipleOutputs(List<ElementTypes> types) implements StepSink {}

    /**
     * With the worker, partitioned and sorted for the grouping of a later step, whose reduces merge them.
     *
     * @param shuffle the grouping
     * @param function makes the pairs that travel
     */
    record ShuffleOutput(Shuffle shuffle, PairFlatMapFunction<Object, Object, Object> function) implements StepSink {}

    /**
     * With the worker, as they come, to be read by maps of later steps and by functions that ask for them.
     *
     * @param types how they are encoded
     */
    record Materialized(ElementTypes types) implements StepSink {}
}
