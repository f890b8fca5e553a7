package dev.jangada.engine.user;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps between functions, each calling the next: before the shuffle or the output of a map task, and after a reduce. */
public final class Pipeline {

    private Pipeline() {}

    /** Takes records. */
    @FunctionalInterface
    public interface Stage {
        void accept(Object record) throws Exception;
    }

    /** The first stage of steps that end in a last stage. */
    public static Stage of(List<Transform> steps, Stage last, TaskContext context, FailureLatch latch) {
        int located = stepsWithLocation(steps);
        Stage next = last;
        for (int i = steps.size() - 1; i >= 0; i--) {
            next = before(steps.get(i), next, i < located ? context : new UnlocatedTaskContext(context), latch);
        }
        return next;
    }

    /** Returns the number of steps before the first join. */
    private static int stepsWithLocation(List<Transform> steps) {
        return (int) steps.stream()
                .takeWhile(step ->
                        !(step instanceof Transform.FlatMap flatMap && flatMap.function() instanceof Transform.Joining))
                .count();
    }

    /** Takes records for a stage. */
    public static Collector<Object> output(Stage stage, TaskContext context, FailureLatch latch) {
        return new StageOutput(stage, context, latch);
    }

    private static Stage before(Transform step, Stage next, TaskContext context, FailureLatch latch) {
        if (step instanceof Transform.Filter filter) {
            return record -> {
                if (filter.condition().test(record)) {
                    next.accept(record);
                }
            };
        } else if (step instanceof Transform.Map map) {
            return record -> next.accept(present(map.function().map(record)));
        }
        Collector<Object> output = new StageOutput(next, context, latch);
        if (step instanceof Transform.ToPairs toPairs) {
            Emitter<Object, Object> emitter = toPairs.emitter(output);
            return record -> toPairs.function().map(record, emitter);
        }
        FlatMapFunction<Object, Object> function = ((Transform.FlatMap) step).function();
        return record -> function.map(record, output);
    }

    private static Object present(@Nullable Object result) {
        if (result == null) {
            throw new IllegalArgumentException(
                    "a function returned null: leave the record out with filter or flatMap instead");
        }
        return result;
    }

    private record StageOutput(Stage next, TaskContext context, FailureLatch latch) implements Collector<Object> {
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
