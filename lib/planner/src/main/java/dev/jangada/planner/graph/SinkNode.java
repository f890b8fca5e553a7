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
 * @param format how it is written
 * @param callSite by which call of the program
 */
public record SinkNode(
        Node input, Optional<Transform> naming, Optional<ElementTypes> types, OutputFormat format, CallSite callSite) {

    /** The same for another data set of such elements. */
    public SinkNode of(Node other) {
        return new SinkNode(other, naming, types, format, callSite);
    }

    /** The only output. */
    public static SinkNode of(Node data, Optional<ElementTypes> written, OutputFormat format) {
        return new SinkNode(data, Optional.empty(), written, format, CallSite.current());
    }

    /** Outputs that a step names. */
    public static SinkNode of(Node data, Transform naming, ElementTypes written) {
        return new SinkNode(
                data, Optional.of(naming), Optional.of(written), OutputFormat.TEXT_BY_NAME, CallSite.current());
    }
}
