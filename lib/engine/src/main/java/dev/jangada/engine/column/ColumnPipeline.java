package dev.jangada.engine.column;

import dev.jangada.api.function.Operator;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.common.type.Selection;
import dev.jangada.engine.collect.AggregatingCollector;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.engine.user.Pipeline;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.column.ColumnDemand;
import dev.jangada.planner.column.ColumnPlan;
import dev.jangada.planner.column.ColumnValue;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.Probing;
import dev.jangada.planner.transform.Emitting;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.StageClasses;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes the batches of one record class through the filters of a map task, and into the first {@link ColumnSink} that
 * fits its operators. Owned by the task's thread.
 */
public final class ColumnPipeline {
    private final Class<?> record;
    private final List<Transform> transforms;
    private final Pipeline pipeline;
    private final RowFunctions functions;
    private final List<ColumnFilter> filters;
    private final ColumnSink sink;
    private @Nullable Selection selection;

    /**
     * Plans for the vectors of a reader.
     *
     * @param pipeline the open operators of the transforms
     * @param last the operator after them
     */
    public ColumnPipeline(
            ColumnVectors vectors,
            List<Transform> transforms,
            Pipeline pipeline,
            Operator<Object, Object> last,
            CurrentRow current) {
        this.record = vectors.record();
        this.transforms = transforms;
        this.pipeline = pipeline;
        this.functions = new RowFunctions(vectors.constructor(), current);
        Optional<ColumnPlan> plan = ColumnPlan.of(record, transforms);
        this.filters = plan.stream()
                .flatMap(known -> known.filters().stream())
                .map(filter -> new ColumnFilter(filter, functions))
                .toList();
        this.sink = plan.flatMap(known -> columnSink(known, last)).orElseGet(() -> recordSink(last));
    }

    /** Returns whether it was planned for the records of a batch. */
    public boolean takes(RecordBatch batch) {
        return batch.vectors().record() == record;
    }

    private Optional<ColumnSink> columnSink(ColumnPlan plan, Operator<Object, Object> last) {
        if (plan.understood() < transforms.size()) {
            return pipeline.operatorAfter(plan.understood()) instanceof Probing join && ProbeSink.fits(plan, join)
                    ? Optional.of(new ProbeSink(plan, join, functions))
                    : Optional.empty();
        }
        if (!(last instanceof Emitting stage && stage.emitter() instanceof PairEmitter emitter)) {
            return Optional.empty();
        } else if (emitter.consumer() instanceof AggregatingCollector collector) {
            return plan.emittedBy(stage.function()).flatMap(pairs -> aggregateSink(pairs, collector, emitter, last));
        }
        Optional<Join.SideEncoding> side =
                emitter.encodedValueType().flatMap(values -> Join.encoding(stage.function(), values));
        boolean isPlain =
                stage.function() == Pair.EMIT && emitter.encodedValueType().isPresent();
        return plan.key().isPresent() && plan.order().isEmpty() && (isPlain || side.isPresent())
                ? Optional.of(new ShuffleSink(plan, side, emitter, functions))
                : Optional.empty();
    }

    private Optional<ColumnSink> aggregateSink(
            ColumnPlan plan, AggregatingCollector collector, PairEmitter emitter, Operator<Object, Object> last) {
        ColumnPlan.Key key = plan.key().orElseThrow();
        GroupStates states = collector.states();
        if (!key.keepsAll()) {
            return Optional.empty();
        }
        GroupFinder groups = new GroupFinder(key, collector, emitter.keyType(), functions);
        if (plan.order().isPresent()) {
            return states.ranking()
                    .flatMap(ranking -> Ranks.of(plan.order().get(), plan.value(), functions))
                    .map(ranks ->
                            new TopSink(ranks, groups, collector, emitter, recordSink(last), functions.current()));
        }
        // For batches of one row, records are faster.
        return states.batch() > 1
                ? Optional.of(new AggregateSink(plan.value(), groups, collector, emitter, functions))
                : Optional.empty();
    }

    private RecordSink recordSink(Operator<Object, Object> last) {
        ColumnValue row = ColumnValue.row(record);
        long atEnd = last instanceof Emitting stage
                        && stage.function() == Pair.EMIT
                        && stage.emitter() instanceof PairEmitter emitter
                        && emitter.consumer() instanceof AggregatingCollector collector
                ? ColumnDemand.of(collector.aggregation(), row)
                : row.columns();
        List<Transform> rest = transforms.subList(filters.size(), transforms.size());
        Operator<Object, Object> first = pipeline.operatorAfter(filters.size());
        return new RecordSink(
                ColumnDemand.of(record, rest, atEnd),
                StageClasses.create(BatchLoop.class, functions.constructor(), first, functions.current()));
    }

    /**
     * Takes the next run of a batch.
     *
     * @param number the number of the batch's next record among those of the task
     * @throws Exception if user code throws it for the last row that was taken
     */
    public void consume(RecordBatch batch, long number, CounterTally tally) throws Exception {
        if (selection == null || selection.batch() != batch) {
            selection = new Selection(batch);
        }
        CurrentRow current = functions.current();
        current.firstRecord = number - batch.taken();
        selection.start();
        for (int i = 0; i < filters.size() && selection.size() > 0; i++) {
            filters.get(i).apply(selection);
        }
        if (selection.size() > 0) {
            sink.accept(selection);
        }
        selection.finish();
        current.check();
        tally.add(Counter.MAP_BUILT_RECORDS, current.builtRecords);
        tally.add(Counter.MAP_LATE_VALUES, selection.takeConvertedValues());
        current.builtRecords = 0;
    }
}
