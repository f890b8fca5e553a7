package dev.jangada.planner.aggregate;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.StageClasses;
import java.util.Optional;

/** Calls the functions of one aggregate, and then the stage of the next. A template for {@link StageClasses}. */
final class AccumulateStage implements AccumulatorInput {
    private final FilterFunction<Object> condition;
    private final MapFunction<Object, Object> value;
    private final Accumulator accumulator;
    private final NumberAccumulator.Count count;
    private final boolean skipsMissing;
    private final AccumulatorInput next;

    AccumulateStage(
            FilterFunction<Object> condition,
            MapFunction<Object, Object> value,
            Accumulator accumulator,
            NumberAccumulator.Count count,
            boolean skipsMissing,
            AccumulatorInput next) {
        this.condition = condition;
        this.value = value;
        this.accumulator = accumulator;
        this.count = count;
        this.skipsMissing = skipsMissing;
        this.next = next;
    }

    @Override
    public void stage(Object record, int row) throws Exception {
        boolean isIncluded = condition.test(record);
        Object input = isIncluded ? value.map(record) : null;
        if (input instanceof Optional<?> maybe && skipsMissing) {
            input = maybe.orElse(null);
        } else if (isIncluded && !skipsMissing) {
            FunctionResults.requireNonNull("aggregate", input);
        }
        accumulator.stage(row, input);
        count.stage(row, input);
        next.stage(record, row);
    }
}
