package dev.jangada.planner;

import dev.jangada.api.DataSet;
import dev.jangada.api.Joined;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;

/**
 * Implements {@link Joined}, and the other joins of {@link dev.jangada.api.DataSet}, as joins of pairs.
 *
 * @param left the probe side, by its key
 * @param right the build side, by its key
 * @param kind turns the user's function into the matcher of an inner, left or full join
 * @param call the call of the join, by which users know it
 */
@SuppressWarnings("unchecked") // The R... arrays only carry the class of R.
record RecordJoin<A, B>(PairDataSet<Object, Object> left, PairDataSet<Object, Object> right, Kind kind, CallSite call)
        implements Joined<A, B> {

    /** Creates the join of the API call that is in progress. */
    RecordJoin(PairDataSet<Object, Object> left, PairDataSet<Object, Object> right, Kind kind) {
        this(left, right, kind, CallSite.current());
    }

    /** Creates the matcher of one kind of join. */
    interface Kind {
        Join.GroupMatcher matcher(BiMapFunction<Object, Object, Object> function, boolean isFlat);
    }

    /** Returns a kind of join whose results have no order. */
    static Kind of(ValueJoin.Kind kind) {
        return (function, isFlat) -> new ValueJoin(kind, function, isFlat, false);
    }

    @Override
    public <R> DataSet<R> map(BiMapFunction<? super A, ? super B, ? extends R> function, R... type) {
        return results(kind.matcher(Erasure.erase(function), false), LazyType.inferred(type));
    }

    @Override
    public <R> DataSet<R> flatMap(
            BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function, R... type) {
        return results(kind.matcher(Erasure.erase(function), true), LazyType.inferred(type));
    }

    private <R> DataSet<R> results(Join.GroupMatcher matcher, LazyType type) {
        CallSite function = CallSite.current();
        CallSite site = new CallSite(call.method(), call.line(), function.instruction());
        return left.<Object, R>joined(right, type, matcher, site).values();
    }
}
