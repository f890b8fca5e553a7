package dev.jangada.planner.check;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import org.jspecify.annotations.Nullable;

/** Shows some records of an operator to its {@link StateCheck}. A template for {@code StageClasses}. */
final class SampledStage implements Operator<Object, Object> {
    private final StateCheck check;
    private final Operator<Object, Object> operator;
    private @Nullable TaskContext context;

    SampledStage(StateCheck check, Operator<Object, Object> operator) {
        this.check = check;
        this.operator = operator;
    }

    @Override
    public void open(TaskContext ofTask, Collector<Object> out) throws Exception {
        context = ofTask;
        operator.open(ofTask, out);
    }

    @Override
    public void accept(Object record) throws Exception {
        if (check.isDue()) {
            check.remember(record, "", context);
        }
        operator.accept(record);
    }

    @Override
    public void finish() {
        check.run();
    }
}
