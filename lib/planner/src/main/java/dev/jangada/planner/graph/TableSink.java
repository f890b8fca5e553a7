package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.SchemaCodec;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;

/** Ends a job in tables, which reduces write: what is saved has to be partitioned by the hash of its keys, and sorted by them. */
public final class TableSink {
    private TableSink() {}

    /**
     * The ending that saves what a job would write. Pairs keep their types; a single record is its line, cut at the first tab.
     *
     * @param nodes gets those that it takes
     * @throws JobDefinitionException when that can't be one data set
     */
    public static SinkNode of(NodeTable nodes, SinkNode end, List<BroadcastValue<?>> values) {
        if (!end.output().equals(OutputSpec.TEXT) && !end.output().equals(OutputSpec.DATA_SET)) {
            throw new JobDefinitionException(
                    "the job ends with " + end.callSite()
                            + ", but only a single output of pairs or lines can be stored as a data"
+ " set: write to a directory, or end the job with save(name)");
        }
        Node pairs = end.types().orElseThrow().keyType().isPresent() ? end.input() : byFirstColumn(nodes, end);
        ElementTypes types = nodes.types(pairs);
        Type<Object> keyType = types.keyType().orElseThrow();
        List.of(keyType, types.valueType()).forEach(SchemaCodec::of);
        if (!isInPlace(nodes, pairs, 0, values)) {
            pairs = GroupingOptions.DEFAULT.group(pairs, keyType, types.valueType(), new Reduction.Identity());
            nodes.add(pairs, Optional.of(LazyType.of(keyType)), LazyType.of(types.valueType()), end.callSite());
        }
        return new SinkNode(pairs, Optional.empty(), Optional.of(types), OutputSpec.DATA_SET, end.callSite());
    }

    /** Whether the reduces of a grouping that the job has anyway can write the pairs. */
    private static boolean isInPlace(NodeTable nodes, Node node, int users, List<BroadcastValue<?>> values) {
        boolean isAskedFor =
                values.stream().flatMap(value -> value.source().stream()).anyMatch(source -> source == node);
        if (isAskedFor || nodes.consumers(node).size() != users) {
            return false;
        } else if (node instanceof Node.Transformed step) {
            return CoPartitioning.preservesKeys(step.transform()) && isInPlace(nodes, step.input(), 1, values);
        }
        return node instanceof Node.Grouping grouping && CoPartitioning.isHashPartitioned(grouping);
    }

    private static Node byFirstColumn(NodeTable nodes, SinkNode end) {
        Type<Object> type = end.types().orElseThrow().valueType();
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
                throw new JobDefinitionException(
                        PrintableText.quoted(line.toString())
                                + " would be read back as different lines or columns: give the"
+ " records a key with keyBy, so that they are saved unchanged");
            }
            int tab = line.indexOf('\t');
            out.emit(tab < 0 ? line : line.slice(0, tab), line.slice(tab < 0 ? line.length() : tab + 1));
        };
        LazyType text = LazyType.of(Type.TEXT);
        Node pairs = new Node.Transformed(end.input(), new Transform.ToPairs(function, text, text));
        nodes.add(pairs, Optional.of(text), text, end.callSite());
        return pairs;
    }
}
