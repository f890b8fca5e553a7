package dev.jangada.engine;

import dev.jangada.api.Emitter;
import dev.jangada.api.FlatMapFunction;
import dev.jangada.api.Output;
import dev.jangada.api.TaskContext;
import dev.jangada.api.plan.RecordStep;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.user.NoPlaceContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps between functions, each calling the next: before the shuffle or the output of a map task, and after a reduce. */
final class Pipeline {

    private Pipeline() {}

    /** Takes records. */
    @FunctionalInterface
    interface Stage {
        void accept(Object record) throws Exception;
    }

    /** The first stage of steps that end in a last stage. */
    static Stage of(List<RecordStep> steps, Stage last, TaskContext context, FailureLatch latch) {
        int located = stepsWithLocation(steps);
        Stage next = last;
        for (int i = steps.size() - 1; i >= 0; i--) {
            next = before(steps.get(i), next, i < located ? context : new NoPlaceContext(context), latch);
        }
        return next;
    }

    /** Returns the number of steps before the first join. */
    private static int stepsWithLocation(List<RecordStep> steps) {
        return (int) steps.stream()
                .takeWhile(step -> !(step instanceof RecordStep.FlatMap flatMap
                        && flatMap.function() instanceof RecordStep.Joining))
                .count();
    }

    /** Takes records for a stage. */
    static Output<Object> output(Stage stage, TaskContext context, FailureLatch latch) {
        return new StageOutput(stage, context, latch);
    }

    private static Stage before(RecordStep step, Stage next, TaskContext context, FailureLatch latch) {
        if (step instanceof RecordStep.Filter filter) {
            return record -> {
                if (filter.condition().test(record)) {
                    next.accept(record);
                }
            };
        } else if (step instanceof RecordStep.Map map) {
            return record -> next.accept(present(map.function().map(record)));
        }
        Output<Object> output = new StageOutput(next, context, latch);
        if (step instanceof RecordStep.ToPairs toPairs) {
            Emitter<Object, Object> emitter = toPairs.emitter(output);
            return record -> toPairs.function().map(record, emitter);
        }
        FlatMapFunction<Object, Object> function = ((RecordStep.FlatMap) step).function();
        return record -> function.map(record, output);
    }

    private static Object present(@Nullable Object result) {
        if (result == null) {
            throw new IllegalArgumentException(
                    "a function returned null: leave the record out with filter or flatMap instead");
        }
        return result;
    }

    private record StageOutput(Stage next, TaskContext context, FailureLatch latch) implements Output<Object> {
        @Override
        public void emit(Object record) {
            latch.checkThread();
            try {
                next.accept(record);
            } catch (Exception e) {
                throw Pipeline.<RuntimeException>unchecked(e);
            }
        }
    }

    /** Lets a checked exception of a later function pass through an earlier one, which cannot declare it. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Exception> E unchecked(Exception e) throws E {
        throw (E) e;
    }
}
