package dev.jangada.planner.aggregate;

import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.StageClasses;

/** Calls the functions of one aggregate. A template for {@link StageClasses}. */
final class AccumulateStage implements AccumulatorInput {
    private final FilterFunction<Object> condition;
    private final MapFunction<Object, Object> value;

    AccumulateStage(FilterFunction<Object> condition, MapFunction<Object, Object> value) {
        this.condition = condition;
        this.value = value;
    }

    @Override
    public void add(Object record, Accumulator accumulator) throws Exception {
        if (condition.test(record)) {
            accumulator.add(FunctionResults.requireNonNull("aggregate", value.map(record)));
            accumulator.count++;
        }
    }
}
