package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.KeyValue;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.RecordComparisons;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.KeyValueType;
import dev.jangada.planner.aggregate.AggregateColumn;
import dev.jangada.planner.aggregate.DistinctMarker;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.types.MissingValues;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Plans {@code countDistinct}. A set of values for each key might not fit in memory. One more grouping therefore finds
 * the distinct combinations of key, aggregate and value, and each of them enters the aggregation as a
 * {@link DistinctMarker} with that key.
 */
final class DistinctCounts {
    private DistinctCounts() {}

    /** Returns the union of the pairs and their markers, or the pairs alone if no aggregate counts distinct values. */
    static Node withMarkers(
            GraphBuilder job, Node pairs, LazyType keyType, LazyType valueType, List<AggregateColumn> columns) {
        int[] counted = IntStream.range(0, columns.size())
                .filter(i -> columns.get(i).kind() == AggregateColumn.Kind.COUNT_DISTINCT)
                .toArray();
        if (counted.length == 0) {
            return pairs;
        }
        for (int i : counted) {
            RecordComparisons.check(columns.get(i).type(), false);
        }
        LazyType combinations = LazyType.of(new KeyValueType(keyType.type().asKey(), erase(Type.BYTES)));
        LazyType ones = LazyType.of(Type.LONG);
        Node all = new Node.Transformed(pairs, new Transform.ToPairs(combine(columns, counted), combinations, ones));
        PairDataSet<?, Long> distinct = (PairDataSet<?, Long>) new PairDataSet<>(job, all, combinations, ones).count();

        LazyType mixed = LazyType.of(new DistinctMarker.OrRecord(valueType.type()));
        Node markers = new Node.Transformed(distinct.use(), new Transform.ToPairs(mark(), keyType, mixed));
        job.nodes().add(markers, Optional.of(keyType), mixed);
        Node both = new Node.Union(pairs, markers);
        job.nodes().add(both, Optional.of(keyType), mixed);
        return both;
    }

    /** Returns the function that emits the combinations of a pair. It calls the user's functions. */
    private static PairFlatMapFunction<Object, Object, Object> combine(List<AggregateColumn> columns, int[] counted) {
        return (element, out) -> {
            Pair pair = (Pair) element;
            for (int i : counted) {
                AggregateColumn column = columns.get(i);
                if (column.condition().test(pair.value())) {
                    Object value = MissingValues.unwrap(column.value().map(pair.value()));
                    if (value != null && !Optional.empty().equals(value)) {
                        out.emit(new KeyValue<>(pair.key(), encode(i, column.type(), value)), (Object) 1L);
                    }
                }
            }
        };
    }

    /** Encodes the position of an aggregate in one byte, followed by a value as a key. */
    private static byte[] encode(int column, Type<Object> type, Object value) {
        ByteSink out = new ByteSink(32);
        out.write((byte) column);
        if (type instanceof DynamicType<Object> rows) {
            byte[] identity = rows.identity(value);
            out.write(identity, 0, identity.length);
        } else {
            type.asKey().encode(value, out);
        }
        return Arrays.copyOf(out.bytes(), out.length());
    }

    private static PairFlatMapFunction<Object, Object, Object> mark() {
        return (element, out) -> {
            KeyValue<Object, byte[]> combination = erase(((Pair) element).key());
            out.emit(
                    combination.key(),
                    new DistinctMarker(Byte.toUnsignedInt(combination.value()[0])));
        };
    }
}
