package dev.jangada.planner.transform;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.PairFlatMapFunction;

/** Calls a function that emits pairs for each record. A template for {@link StageClasses}. */
public final class EmitStage implements Emitting {
    private final PairFlatMapFunction<Object, Object, Object> function;
    private final Emitter<Object, Object> emitter;

    EmitStage(PairFlatMapFunction<Object, Object, Object> function, Emitter<Object, Object> emitter) {
        this.function = function;
        this.emitter = emitter;
    }

    @Override
    public PairFlatMapFunction<Object, Object, Object> function() {
        return function;
    }

    @Override
    public Emitter<Object, Object> emitter() {
        return emitter;
    }

    @Override
    public void accept(Object record) throws Exception {
        function.map(record, emitter);
    }
}
