package dev.jangada.planner.graph;

import dev.jangada.api.Arguments;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.pipe.ShippedFiles;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The options with which the submitter changes how a job's output is written. They travel as reserved job arguments, so
 * masters need not know them, and the job's definition does not see them.
 *
 * @param codec the compression of the output files
 * @param resultLimit present if the output goes back to the client; the number of records that each task returns
 */
public record OutputOptions(Optional<Codec> codec, OptionalLong resultLimit) {

    /** The argument that names a {@link Codec}. */
    public static final String COMPRESS = "jangada.compress";

    /** The argument that holds {@link #resultLimit}. */
    public static final String RESULT = "jangada.result";

    /** Reads the options from the arguments of a job. */
    public static OutputOptions of(Map<String, String> arguments) {
        try {
            String limit = arguments.get(RESULT);
            return new OutputOptions(
                    Optional.ofNullable(arguments.get(COMPRESS))
                            .map(name -> Codec.valueOf(name.toUpperCase(Locale.ROOT))),
                    limit == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(limit)));
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException(
                    "the compression must be gzip or zstd; " + COMPRESS + " and " + RESULT + " are reserved arguments",
                    e);
        }
    }

    /** Returns the arguments without these options and the other reserved ones. */
    public static Arguments remove(Arguments arguments) {
        Map<String, String> own = new TreeMap<>(arguments.asMap());
        return own.keySet().removeAll(Set.of(COMPRESS, RESULT, ShippedFiles.ARGUMENT)) ? Arguments.of(own) : arguments;
    }

    /** Returns the sinks as these options change them. New nodes are added to {@code nodes}. */
    public List<SinkNode> applyTo(List<SinkNode> sinks, NodeTable nodes) {
        if (resultLimit.isPresent()) {
            return List.of(toClient(sinks.get(0), nodes));
        }
        return sinks.stream()
                .map(sink -> codec.map(each -> sink.writing(sink.output().compressed(each)))
                        .orElse(sink))
                .toList();
    }

    private SinkNode toClient(SinkNode sink, NodeTable nodes) {
        if (sink.output().destination() != Destination.DIRECTORY) {
            throw new JobDefinitionException("the job ends with " + sink.callSite()
                    + ", and only a single output that is neither named nor partitioned can be shown or collected"
                    + (sink.output().destination() == Destination.NAMED_OUTPUTS ? ": add --output DIR" : ""));
        }
        ElementTypes types = sink.types().orElseThrow();
        ResultFormat format = new ResultFormat(types, resultLimit.orElseThrow());
        Node elements = new Node.Transformed(sink.input(), new Transform.Map(element -> element));
        nodes.add(elements, Optional.empty(), LazyType.of(format.elementType()), sink.callSite());
        return new SinkNode(
                elements,
                Optional.empty(),
                Optional.empty(),
                Optional.of(nodes.types(elements)),
                OutputSpec.directory(format),
                sink.callSite());
    }
}
