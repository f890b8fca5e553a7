package dev.jangada.planner;

import dev.jangada.api.DataSet;
import dev.jangada.api.Joined;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.planner.graph.Join;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import java.util.Collections;
import java.util.function.Function;

/**
 * Implements {@link Joined}, and the other joins of {@link dev.jangada.api.DataSet}, as joins of pairs.
 *
 * @param left the probe side, by its key
 * @param right the build side, by its key
 * @param kind turns the user's function into the matcher of an inner, left or full join
 */
@SuppressWarnings("unchecked") // The R... arrays only carry the class of R.
record RecordJoin<A, B>(
        PairDataSet<Object, Object> left,
        PairDataSet<Object, Object> right,
        Function<BiMapFunction<Object, Object, Iterable<Object>>, Join.GroupMatcher> kind)
        implements Joined<A, B> {

    @Override
    public <R> DataSet<R> map(BiMapFunction<? super A, ? super B, ? extends R> function, R... type) {
        BiMapFunction<Object, Object, Object> both = Erasure.erase(function);
        return results((a, b) -> Collections.singletonList(both.map(a, b)), LazyType.inferred(type));
    }

    @Override
    public <R> DataSet<R> flatMap(
            BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function, R... type) {
        return results(Erasure.erase(function), LazyType.inferred(type));
    }

    private <R> DataSet<R> results(BiMapFunction<Object, Object, Iterable<Object>> function, LazyType type) {
        return left.<Object, R>joined(right, type, kind.apply(function)).values();
    }
}
