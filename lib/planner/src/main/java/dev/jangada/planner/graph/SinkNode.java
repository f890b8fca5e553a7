package dev.jangada.planner.graph;

import dev.jangada.api.internal.ElementTypes;
import dev.jangada.planner.transform.Transform;
import java.util.Optional;

/**
 * Says what a job writes to one of its outputs.
 *
 * @param input the data set
 * @param naming names the output for each of its elements, as the last step; absent if there is one output
 * @param types the types of what functions give to the output; absent when it is discarded
 * @param output the destination and the format
 * @param callSite by which call of the program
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
