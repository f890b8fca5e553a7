package dev.jangada.planner.physical;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.GroupingOptions;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.join.CoPartitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;

/**
 * Rewrites a sink so that it writes a named data set. The parts of a data set are hash-partitioned and sorted by key,
 * so reduce tasks must write them. A grouping is added unless the job already ends with a suitable one.
 */
public final class TableSink {
    private TableSink() {}

    /**
     * Returns a sink that saves the output of {@code sink}. Pairs keep their types. A plain record is rendered as a
     * line and split into key and value at the first tab.
     *
     * @param nodes the table to which any new nodes are added
     * @throws JobDefinitionException if the output cannot be stored as one data set
     */
    public static SinkNode of(NodeTable nodes, SinkNode sink, List<BroadcastValue<?>> values) {
        if (sink.output().codec().isPresent()) {
            throw new JobDefinitionException(
                    "a data set has no files that could be compressed: remove --compress, or write to a directory");
        }
        if (!sink.output().equals(OutputSpec.TEXT) && !sink.output().equals(OutputSpec.DATA_SET)) {
            throw new JobDefinitionException("the job ends with " + sink.callSite()
                    + ", but only a single output of pairs or lines can be stored as a data"
                    + " set: write to a directory, or end the job with save(name)");
        }
        Node pairs = sink.types().orElseThrow().keyType().isPresent() ? sink.input() : byFirstColumn(nodes, sink);
        ElementTypes types = nodes.typesWithoutNull(pairs);
        Type<Object> keyType = types.keyType().orElseThrow();
        List.of(keyType, types.valueType()).forEach(SchemaCodec::of);
        if (!isInPlace(nodes, pairs, 0, values)) {
            pairs = GroupingOptions.DEFAULT.group(pairs, keyType, types.valueType(), new Reduction.Identity());
            nodes.add(pairs, Optional.of(LazyType.of(keyType)), LazyType.of(types.valueType()), sink.callSite());
        }
        return new SinkNode(pairs, Optional.of(types), OutputSpec.DATA_SET, sink.callSite());
    }

    /** Returns whether the reduce tasks of an existing grouping can write the pairs directly. */
    private static boolean isInPlace(NodeTable nodes, Node node, int consumers, List<BroadcastValue<?>> values) {
        boolean isBroadcast =
                values.stream().flatMap(value -> value.source().stream()).anyMatch(source -> source == node);
        if (isBroadcast || nodes.consumers(node).size() != consumers) {
            return false;
        } else if (node instanceof Node.Transformed step) {
            return CoPartitioning.preservesKeys(step.transform()) && isInPlace(nodes, step.input(), 1, values);
        }
        return node instanceof Node.Grouping grouping && CoPartitioning.isHashPartitioned(grouping);
    }

    private static Node byFirstColumn(NodeTable nodes, SinkNode sink) {
        Type<Object> type = sink.types().orElseThrow().valueType();
        SchemaCodec schema = SchemaCodec.of(type);
        ByteSink encoded = new ByteSink(64);
        ByteSink rendered = new ByteSink(64);
        PairFlatMapFunction<Object, Object, Object> function = (record, out) -> {
            encoded.clear();
            rendered.clear();
            type.encode(record, encoded);
            boolean isLine = schema.render(Utf8.wrap(encoded.bytes(), 0, encoded.length()), true, rendered);
            Utf8 line = Utf8.wrap(rendered.bytes(), 0, rendered.length());
            if (!isLine) {
                throw new JobDefinitionException(PrintableText.quoted(line.toString())
                        + " would be read back as different lines or columns: give the"
                        + " records a key with keyBy, so that they are saved unchanged");
            }
            int tab = line.indexOf('\t');
            out.emit(tab < 0 ? line : line.slice(0, tab), line.slice(tab < 0 ? line.length() : tab + 1));
        };
        LazyType text = LazyType.of(Type.TEXT);
        Node pairs = new Node.Transformed(sink.input(), new Transform.ToPairs(function, text, text));
        nodes.add(pairs, Optional.of(text), text, sink.callSite());
        return pairs;
    }
}
