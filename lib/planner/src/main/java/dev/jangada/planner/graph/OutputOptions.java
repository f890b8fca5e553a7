package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.common.OutputNames;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.common.type.WritesRows;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Transform;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options with which the submitter changes how a job's output is written. The job's definition does not see them.
 *
 * @param codec the compression of the output files
 * @param resultLimit present if the output goes back to the client; the number of records that each task returns
 * @param table present if the output is an external table
 */
public record OutputOptions(Optional<Codec> codec, OptionalLong resultLimit, Optional<ExternalRows> table) {

    /** Leaves the output as the definition writes it. */
    public static final OutputOptions NONE = new OutputOptions(Optional.empty(), OptionalLong.empty());

    /** Creates the options of an output that is no external table. */
    public OutputOptions(Optional<Codec> codec, OptionalLong resultLimit) {
        this(codec, resultLimit, Optional.empty());
    }

    /** Returns the sinks as these options change them. New nodes are added to {@code nodes}. */
    public List<SinkNode> applyTo(List<SinkNode> defined, NodeTable nodes) {
        List<SinkNode> sinks = defined.stream()
                .sorted(Comparator.comparing(SinkNode::isRejects))
                .toList();
        if (table.isPresent()) {
            checkIsOneTable(sinks);
        }
        if (resultLimit.isPresent()) {
            // Nothing reads the rejected records. They are still computed, so that their counters are right.
            sinks.stream().skip(1).forEach(rejects -> nodes.materialized().add(rejects.input()));
            return List.of(toClient(sinks.get(0), nodes));
        }
        return sinks.stream()
                .map(sink -> sinks.size() > 1 && sink.naming().isEmpty() ? sink.atTopLevel() : sink)
                .map(sink -> codec.map(each -> sink.writing(sink.output().compressed(each)))
                        .orElse(sink))
                .toList();
    }

    private static void checkIsOneTable(List<SinkNode> sinks) {
        for (int i = 0; i < sinks.size(); i++) {
            SinkNode sink = sinks.get(i);
            boolean isUnnamed = sink.naming().isEmpty() || sink.table().equals(Optional.of(""));
            Object format = sink.output().format();
            boolean isRows =
                    format.getClass().isAnnotationPresent(WritesRows.class) || format instanceof ExternalRows.Encoded;
            if (i == 0 ? !isUnnamed || !isRows : !sink.isRejects()) {
                throw new JobDefinitionException("the output is a table, so " + sink.callSite() + " cannot write to"
                        + " it: end the job with one write(Parquet.output()), or write_parquet() in Python, without a"
                        + " name. Only the output " + OutputNames.REJECTS + " may stand beside it");
            }
        }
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
                elements, Optional.of(nodes.types(elements)), OutputSpec.directory(format), sink.callSite());
    }
}
