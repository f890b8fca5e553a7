package dev.jangada.api.plan;

import dev.jangada.api.ByteSink;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.MapFunction;
import dev.jangada.api.PrintableText;
import dev.jangada.api.Schema;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
import java.util.List;
import java.util.Optional;

/** Ends a job in tables, which reduces write: what is saved has to be partitioned by the hash of its keys, and sorted by them. */
final class TableEnding {
    private TableEnding() {}

    /**
     * The ending that saves what a job would write. Pairs keep their types; a single record is its line, cut at the first tab.
     *
     * @param nodes gets those that it takes
     * @throws JobDefinitionException when that can't be one data set
     */
    static Ending of(DataNodes nodes, Ending end, List<JobValue<?>> values) {
        if (end.format() != OutputFormat.TEXT && end.format() != OutputFormat.TABLE) {
            throw new JobDefinitionException(
                    "the job ends with " + end.call()
                            + ", and only one output of pairs or lines can be a data set: write to a directory, or end it with save(name)");
        }
        Node pairs = end.written().orElseThrow().keyType().isPresent() ? end.data() : byFirstColumn(nodes, end);
        Written types = nodes.types(pairs);
        Type<Object> keyType = types.keyType().orElseThrow();
        List.of(keyType, types.valueType()).forEach(Schema::of);
        if (!isInPlace(nodes, pairs, 0, values)) {
            pairs = Shuffling.PLAIN.group(pairs, keyType, types.valueType(), new Reduction.Identity());
            nodes.add(pairs, Optional.of(ElementType.of(keyType)), ElementType.of(types.valueType()), end.call());
        }
        return new Ending(pairs, Optional.empty(), Optional.of(types), OutputFormat.TABLE, end.call());
    }

    /** Whether the reduces of a grouping that the job has anyway can write the pairs. */
    private static boolean isInPlace(DataNodes nodes, Node node, int users, List<JobValue<?>> values) {
        boolean isAskedFor =
                values.stream().flatMap(value -> value.source().stream()).anyMatch(source -> source == node);
        if (isAskedFor || nodes.users(node).size() != users) {
            return false;
        } else if (node instanceof Node.Step step) {
            return CoPartitioned.keepsKeys(step.step()) && isInPlace(nodes, step.before(), 1, values);
        }
        return node instanceof Node.Grouping grouping && CoPartitioned.isPlain(grouping);
    }

    private static Node byFirstColumn(DataNodes nodes, Ending end) {
        Type<Object> type = end.written().orElseThrow().valueType();
        Schema schema = Schema.of(type);
        ByteSink encoded = new ByteSink(64);
        ByteSink rendered = new ByteSink(64);
        MapFunction<Object, Object, Object> function = (record, out) -> {
            encoded.clear();
            rendered.clear();
            type.encode(record, encoded);
            boolean isLine = schema.render(Utf8.wrap(encoded.bytes(), 0, encoded.length()), true, rendered);
            Utf8 line = Utf8.wrap(rendered.bytes(), 0, rendered.length());
            if (!isLine) {
                throw new JobDefinitionException(
                        PrintableText.quoted(line.toString())
                                + " would be read as other lines or columns: give the records a key with keyBy, so that they are saved as they are");
            }
            int tab = line.indexOf('\t');
            out.emit(tab < 0 ? line : line.slice(0, tab), line.slice(tab < 0 ? line.length() : tab + 1));
        };
        ElementType text = ElementType.of(Type.TEXT);
        Node pairs = new Node.Step(end.data(), new RecordStep.ToPairs(function, text, text));
        nodes.add(pairs, Optional.of(text), text, end.call());
        return pairs;
    }
}
