package dev.jangada.planner.graph;

import dev.jangada.common.OutputNames;
import dev.jangada.common.TableWrite;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.transform.NamedOutputRecord;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.Optional;

/**
 * A call of a write method: the data set that is written, and its destination.
 *
 * @param input the data set
 * @param naming the transform that assigns each element to a named output, or empty if the job has a single output
 * @param name the name of the output, if all elements go to the same one
 * @param table the directory that holds the format's own subdirectories, if it has any; "" is the output directory
 * @param types the element types, or empty if the output is discarded
 * @param output the destination and the format
 * @param callSite the call that created this sink
 */
public record SinkNode(
        Node input,
        Optional<Transform> naming,
        Optional<String> name,
        Optional<String> table,
        Optional<ElementTypes> types,
        OutputSpec output,
        CallSite callSite) {

    /** Creates the sink of a job with a single output, for a given call. */
    public SinkNode(Node input, Optional<ElementTypes> types, OutputSpec output, CallSite callSite) {
        this(input, Optional.empty(), Optional.empty(), Optional.empty(), types, output, callSite);
    }

    /** Returns the same sink for another node with the same element types. */
    public SinkNode of(Node other) {
        return new SinkNode(other, naming, name, table, types, output, callSite);
    }

    /** Returns the same sink with another format. */
    SinkNode writing(OutputSpec other) {
        return new SinkNode(input, naming, name, table, types, other, callSite);
    }

    /** Returns the same sink for a format that chooses subdirectories below a directory. */
    public SinkNode below(String directory) {
        return new SinkNode(input, naming, name, Optional.of(directory), types, output, callSite);
    }

    /** Returns the partitions that this sink replaces, or empty if it writes a whole output. */
    public Optional<TableWrite> replaced() {
        return table.flatMap(directory -> output.format()
                .replacedDirectories(types.orElseThrow().valueType())
                .map(partitions -> new TableWrite(directory, partitions)));
    }

    /** Returns whether this sink writes the output for rejected records. */
    public boolean isRejects() {
        return name.or(() -> table).equals(Optional.of(OutputNames.REJECTS));
    }

    /** Returns whether this sink is unnamed, and therefore rules out another one. */
    public boolean excludes(SinkNode other) {
        return naming.isEmpty() && !(output.destination() == Destination.DIRECTORY && other.isRejects());
    }

    /** Returns this unnamed sink as the named output with the empty name, which stands for the output directory. */
    SinkNode atTopLevel() {
        Transform toTop = NamedOutputRecord.by(element -> "");
        return new SinkNode(input, Optional.of(toTop), Optional.of(""), table, types, output.named(), callSite);
    }

    /** Creates the sink of a job with a single output. */
    public static SinkNode of(Node input, Optional<ElementTypes> types, OutputSpec output) {
        return new SinkNode(input, types, output, CallSite.current());
    }

    /** Creates a sink that chooses a named output for each element. */
    public static SinkNode of(Node input, Transform naming, ElementTypes types, OutputSpec output) {
        return of(input, naming, Optional.empty(), types, output);
    }

    /** Creates a sink that writes to one named output. */
    public static SinkNode named(Node input, String name, ElementTypes types, OutputSpec output) {
        return of(input, NamedOutputRecord.by(element -> name), Optional.of(name), types, output);
    }

    private static SinkNode of(
            Node input, Transform naming, Optional<String> name, ElementTypes types, OutputSpec output) {
        return new SinkNode(
                input, Optional.of(naming), name, Optional.empty(), Optional.of(types), output, CallSite.current());
    }
}
