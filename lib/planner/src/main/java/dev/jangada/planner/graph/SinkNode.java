package dev.jangada.planner.graph;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.transform.Transform;
import java.util.Optional;

/**
 * A call of a write method: the data set that is written, and its destination.
 *
 * @param input the data set
 * @param naming the transform that assigns each element to a named output, or empty if the job has a single output
 * @param types the element types, or empty if the output is discarded
 * @param output the destination and the format
 * @param callSite the call that created this sink
 */
public record SinkNode(
        Node input, Optional<Transform> naming, Optional<ElementTypes> types, OutputSpec output, CallSite callSite) {

    /** Returns the same sink for another node with the same element types. */
    public SinkNode of(Node other) {
        return new SinkNode(other, naming, types, output, callSite);
    }

    /** Creates the sink of a job with a single output. */
    public static SinkNode of(Node input, Optional<ElementTypes> types, OutputSpec output) {
        return new SinkNode(input, Optional.empty(), types, output, CallSite.current());
    }

    /** Creates a sink that writes to named outputs. */
    public static SinkNode of(Node input, Transform naming, ElementTypes types) {
        return new SinkNode(input, Optional.of(naming), Optional.of(types), OutputSpec.NAMED_TEXT, CallSite.current());
    }
}
