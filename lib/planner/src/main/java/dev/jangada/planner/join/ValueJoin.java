package dev.jangada.planner.join;

import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.Values;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.StageClasses;
import dev.jangada.planner.transform.Transform;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A join that matches each left value on its own. Only such a join can be broadcast, filtered, or divided among tasks
 * at a hot key.
 *
 * @param kind which values produce a result
 * @param function computes the result of a match; a semi or anti join does not call it
 * @param isFlat whether the function returns any number of results as an {@code Iterable}
 * @param isSorted whether the API promises results that are sorted by key
 */
public record ValueJoin(Kind kind, BiMapFunction<Object, Object, Object> function, boolean isFlat, boolean isSorted)
        implements Join.GroupMatcher {

    /** The id of the transform of a broadcast join. */
    public static final String BROADCAST_ID = "broadcast-join";

    /** The kinds of join. */
    public enum Kind {
        INNER,
        /** A left outer join. The second argument of the function is an {@code Optional}. */
        LEFT,
        SEMI,
        ANTI;

        /** Returns a stable id, for the graph fingerprint. */
        public String id() {
            return switch (this) {
                case INNER -> "inner";
                case LEFT -> "left";
                case SEMI -> "semi";
                case ANTI -> "anti";
            };
        }

        /** Returns whether the values of a side have no effect unless the other side has their key. */
        public boolean ignoresUnmatched(JoinSide side) {
            return side == JoinSide.RIGHT || this == INNER || this == SEMI;
        }

        /** Returns whether the results depend on the right values, and not only on whether there are any. */
        public boolean usesRightValues() {
            return this == INNER || this == LEFT;
        }

        /** Returns whether a task can compute its results from all of this side and a part of the other. */
        public boolean canBroadcast(JoinSide side) {
            return side == JoinSide.RIGHT || this == INNER;
        }
    }

    /** Returns a semi join or an anti join. */
    public static ValueJoin filtering(Kind kind, boolean isSorted) {
        return new ValueJoin(kind, (left, right) -> left, false, isSorted);
    }

    /** Returns the map-side transform of a broadcast join. */
    public Transform broadcast(JoinSide buildSide, ElementTypes probe, Supplier<StepResults.BuildTable> table) {
        return new Transform.Stateful(
                BROADCAST_ID,
                next -> StageClasses.create(
                        BroadcastJoin.class, this, stage(next), buildSide, table, TextLength.ofPairs(probe)));
    }

    /** Returns a matcher that is compiled together with the operator that receives its pairs. */
    public JoinMatcher stage(Operator<Object, Object> next) {
        return StageClasses.create(JoinStage.class, kind, isFlat, function, next);
    }

    /** Returns a matcher that passes its results without their keys to a consumer. */
    JoinMatcher matcher(Consumer<Object> out) {
        return new JoinStage(kind, isFlat, function, pair -> out.accept(((Pair) pair).value()));
    }

    @Override
    public void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
        match(this, probe, build, matcher(out)); // The matcher drops the key, so any object will do.
    }

    @Override
    public void matchNull(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
        match(probe, List.of(), out);
    }

    /** Produces the results for all values of a key. A null key matches nothing. */
    void match(Object key, Values<Object> probe, List<Object> found, JoinMatcher matcher) throws Exception {
        List<Object> build = key == null ? List.of() : found;
        if (build.isEmpty() ? kind.ignoresUnmatched(JoinSide.LEFT) : kind == Kind.ANTI) {
            return; // The left values are not even decoded.
        }
        for (Object value : probe) {
            matcher.match(key, value, build);
        }
    }
}
