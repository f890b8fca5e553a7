package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.KeyedJoined;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.types.MissingValues;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A join of pairs that still needs its function. Every join of the API becomes one of these.
 *
 * <p>A missing key must match nothing. It is enough to take such keys out of the right side. Where the left ones have
 * no effect either, they are dropped too, so that they do not all meet in one task.
 *
 * @param left the probe side
 * @param right the build side
 * @param isSorted whether the API promises results that are sorted by key
 * @param call the call of the join, by which users know it
 * @param conditions the functions of the calls of {@code filter}, which each return a {@code Boolean}
 */
record PairJoin<K, A, B>(
        PairDataSet<K, ?> left,
        PairDataSet<K, ?> right,
        Kind kind,
        boolean isSorted,
        CallSite call,
        List<BiMapFunction<Object, Object, Object>> conditions)
        implements KeyedJoined<K, A, B> {

    /** The joins that have a function. */
    enum Kind {
        INNER,
        LEFT,
        FULL,
        COGROUP
    }

    /** Creates the join of the API call that is in progress. A join of records has checked its keys already. */
    PairJoin(PairDataSet<K, ?> left, PairDataSet<K, ?> right, Kind kind, boolean isSorted) {
        this(
                isSorted ? KeyClasses.checked(left, right, CallSite.current()) : left,
                right,
                kind,
                isSorted,
                CallSite.current(),
                List.of());
    }

    /** Returns a semi join or an anti join. */
    static <K, V> KeyedDataSet<K, V> filtered(
            PairDataSet<K, V> given, PairDataSet<K, ?> right, ValueJoin.Kind kind, boolean isSorted) {
        PairDataSet<K, V> left = isSorted ? KeyClasses.checked(given, right, CallSite.current()) : given;
        return (kind == ValueJoin.Kind.SEMI ? left.withoutMissingKeys() : left)
                .joined(
                        right.withoutMissingKeys(),
                        left.valueType(),
                        ValueJoin.filtering(kind, isSorted),
                        CallSite.current());
    }

    /** The result is registered, so that a job which drops it is refused and does not ignore the condition. */
    @Override
    public PairJoin<K, A, B> filter(BiMapFunction<? super A, ? super B, Boolean> condition) {
        List<BiMapFunction<Object, Object, Object>> longer = new ArrayList<>(conditions);
        longer.add(left.checked(erase(condition)));
        left.job().use(this);
        return left.job().register(new PairJoin<>(left, right, kind, isSorted, call, longer));
    }

    @Override
    public <R> KeyedDataSet<K, R> map(BiMapFunction<? super A, ? super B, ? extends R> function) {
        return results(left.checked(erase(function)), false, LazyType.resultOf(function));
    }

    @Override
    public <R> KeyedDataSet<K, R> flatMap(
            BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function) {
        return results(left.checked(erase(function)), true, LazyType.elementOf(function));
    }

    private <R> KeyedDataSet<K, R> results(
            BiMapFunction<Object, Object, Object> function, boolean isFlat, LazyType type) {
        left.job().use(this);
        return conditions.isEmpty()
                ? joined(function, isFlat, type)
                : joined(restricted(function, isFlat, conditions), true, type);
    }

    /** Returns a function that has no results for a match that fails a condition. */
    private static BiMapFunction<Object, Object, Object> restricted(
            BiMapFunction<Object, Object, Object> function,
            boolean isFlat,
            List<BiMapFunction<Object, Object, Object>> conditions) {
        return (one, other) -> {
            for (BiMapFunction<Object, Object, Object> condition : conditions) {
                if (!(Boolean) FunctionResults.requireNonNull("filter", condition.map(one, other))) {
                    return List.of();
                }
            }
            return each(function.map(one, other), isFlat);
        };
    }

    private <R> KeyedDataSet<K, R> joined(
            BiMapFunction<Object, Object, Object> function, boolean isFlat, LazyType type) {
        CallSite site = new CallSite(
                call.method(), call.line(), CallSite.current().instruction(), call.code(), call.suppressed());
        ValueJoin inner = new ValueJoin(ValueJoin.Kind.INNER, function, isFlat, isSorted);
        return switch (kind) {
            case INNER -> left.withoutMissingKeys().joined(right.withoutMissingKeys(), type, inner, site);
            case LEFT ->
                left.joined(
                        right.withoutMissingKeys(),
                        type,
                        new ValueJoin(ValueJoin.Kind.LEFT, function, isFlat, isSorted),
                        site);
            case FULL ->
                withUnmatchable(
                        left.joined(right.withoutMissingKeys(), type, Join.full(function, isFlat), site),
                        function,
                        isFlat,
                        type);
            case COGROUP ->
                left.joined(
                        right,
                        type,
                        (probe, build, out) ->
                                each(function.map(probe, build), isFlat).forEach(out),
                        site);
        };
    }

    /** Adds the results for the right values whose keys are missing. */
    private <R> KeyedDataSet<K, R> withUnmatchable(
            KeyedDataSet<K, R> matched, BiMapFunction<Object, Object, Object> function, boolean isFlat, LazyType type) {
        if (!right.mayHaveMissingKeys()) {
            return matched;
        }
        MapFunction<Object, Iterable<Object>> unmatched = element -> {
            Pair pair = (Pair) element;
            List<Object> results = new ArrayList<>();
            if (MissingValues.isIn(pair.key())) {
                each(function.map(Optional.empty(), Optional.of(pair.value())), isFlat)
                        .forEach(result -> results.add(new Pair(pair.key(), result)));
            }
            return results;
        };
        return matched.union(right.thenPairs(new Transform.Expand(unmatched), type));
    }

    private static Iterable<Object> each(Object result, boolean isFlat) {
        FunctionResults.requireNonNull("join", result);
        return isFlat ? erase(result) : List.of(result);
    }
}
