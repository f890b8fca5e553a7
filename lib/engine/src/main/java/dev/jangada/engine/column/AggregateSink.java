package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;
import dev.jangada.engine.collect.AggregatingCollector;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.column.ColumnDemand;
import dev.jangada.planner.column.ColumnValue;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

/** Adds rows to the hash table of an aggregation. It creates records only for aggregates that compute their values. */
final class AggregateSink implements ColumnSink {
    private final AggregatingCollector collector;
    private final PairEmitter emitter;
    private final GroupFinder groups;
    private final ColumnValue value;
    private final RowFunctions functions;
    private final long columns;

    /** The value of each aggregate. It is empty unless all are columns or constants. */
    private final List<ColumnValue> plainValues;

    /** The collector has other states for the rows that bypass its table. */
    private final IdentityHashMap<GroupStates, List<GroupStates.VectorInput>> inputs = new IdentityHashMap<>();

    AggregateSink(
            ColumnValue value,
            GroupFinder groups,
            AggregatingCollector collector,
            PairEmitter emitter,
            RowFunctions functions) {
        this.collector = collector;
        this.emitter = emitter;
        this.groups = groups;
        this.value = value;
        this.functions = functions;
        this.plainValues = ColumnDemand.plainValues(collector.aggregation(), value);
        this.columns = ColumnDemand.of(collector.aggregation(), value);
    }

    private List<GroupStates.VectorInput> inputsOf(GroupStates states) {
        return plainValues.isEmpty()
                ? List.of(states.valueInput(functions.of(value)))
                : IntStream.range(0, plainValues.size())
                        .mapToObj(i -> plainValues.get(i) instanceof ColumnValue.Column column
                                ? states.columnInput(i, column.index(), column.type())
                                : states.constantInput(i, ((ColumnValue.Constant) plainValues.get(i)).value()))
                        .toList();
    }

    @Override
    public void accept(Selection selection) throws Exception {
        selection.require(columns);
        groups.start(selection);
        for (int from = 0, count; from < selection.size(); from += count) {
            int at = collector.nextRow();
            count = groups.addKeys(selection, from, Math.min(collector.room(), selection.size() - from), true);
            if (count > 0) {
                for (GroupStates.VectorInput input : inputs.computeIfAbsent(collector.states(), this::inputsOf)) {
                    input.stage(selection, from, count, at);
                }
                endRows(count);
            }
        }
    }

    private void endRows(int count) {
        functions.current().run(() -> {
            long keyBytes = 0;
            for (int i = 0; i < count; i++) {
                keyBytes += groups.lengths[i];
            }
            emitter.countAggregated(count, keyBytes);
            collector.endRows();
        });
    }
}
