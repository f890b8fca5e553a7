package dev.jangada.engine.programs;

import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.MapFunction;
import java.util.function.UnaryOperator;

/**
 * Applies an operator that is refused where each key has one value. Random programs then get its result in another way.
 */
public final class PerKey {
    private PerKey() {}

    /** For an operator that keeps a single value as it is. */
    public static <K> KeyedDataSet<K, Long> select(
            KeyedDataSet<K, Long> pairs, UnaryOperator<KeyedDataSet<K, Long>> operator) {
        return apply(pairs, operator, value -> value);
    }

    public static <K> KeyedDataSet<K, Long> count(KeyedDataSet<K, Long> pairs) {
        return apply(pairs, KeyedDataSet::count, value -> 1L);
    }

    static <K> KeyedDataSet<K, Long> apply(
            KeyedDataSet<K, Long> pairs,
            UnaryOperator<KeyedDataSet<K, Long>> operator,
            MapFunction<Long, Long> ofOneValue) {
        try {
            return operator.apply(pairs);
        } catch (JobDefinitionException e) {
            if (!String.valueOf(e.getMessage()).contains("each key has only one value")) {
                throw e;
            }
            return pairs.mapValues(ofOneValue);
        }
    }
}
