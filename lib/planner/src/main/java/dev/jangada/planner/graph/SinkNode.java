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

    /** The same for another data set of such elements. */
    public SinkNode of(Node other) {
        return new SinkNode(other, naming, types, output, callSite);
    }

    /** The only output. */
    public static SinkNode of(Node data, Optional<ElementTypes> written, OutputSpec output) {
        return new SinkNode(data, Optional.empty(), written, output, CallSite.current());
    }

    /** Outputs that a step names. */
    public static SinkNode of(Node data, Transform naming, ElementTypes written) {
        return new SinkNode(data, Optional.of(naming), Optional.of(written), OutputSpec.NAMED_TEXT, CallSite.current());
    }
}
