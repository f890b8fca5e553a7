package dev.jangada.planner.transform;

import dev.jangada.api.function.Operator;

/**
 * Ends a chain of functions, which may pass null to each other. A template for {@link StageClasses}.
 */
public final class RequireValueStage implements Operator<Object, Object> {
    private final Operator<Object, Object> next;

    RequireValueStage(Operator<Object, Object> next) {
        this.next = next;
    }

    /** Returns the operator that refuses null, and passes everything else to a sink. */
    public static Operator<Object, Object> before(Operator<Object, Object> sink) {
        return StageClasses.create(RequireValueStage.class, sink);
    }

    @Override
    public void accept(Object record) throws Exception {
        if (record == null || (record instanceof Pair pair && pair.value() == null)) {
            throw FunctionResults.nullRecord();
        }
        next.accept(record);
    }
}
