package dev.jangada.planner.join;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Expresses a join as a grouping, and provides the transform for its merge variant.
 *
 * <p>The left input is the probe side and is streamed. The right input is the build side, and its values for one key
 * are held in {@link BuildValues}. In a shuffle join, the first byte of each value names its side. The reduction of a
 * key receives the build values first.
 */
public final class Join {
    private final ShuffleSpec spec;

    /** Produces the join results for one key from the values of both sides. */
    public interface GroupMatcher {
        void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception;

        /** Produces the results for the values whose key is null. By default, they form a group like any other. */
        default void matchNull(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
            match(probe, build, out);
        }
    }

    /** Creates a join from the key and value types of the probe side and of the build side. */
    public Join(Type<Object> keys, Type<Object> probe, Type<Object> buildKeys, Type<Object> build) {
        Type<Object> left = NullableKeyType.plain(keys);
        Type<Object> right = NullableKeyType.plain(buildKeys);
        boolean isSame = left == right
                || (left.getClass() == right.getClass() && left.name().equals(right.name()));
        if (!isSame) {
            throw new JobDefinitionException("both sides of a join need the same key type, but the left side has "
                    + keys.name() + " and the right side has " + buildKeys.name() + ": convert the keys of one side");
        }

        this.spec = new ShuffleSpec(keys, new ValueType(probe, build), new Partitioning.ByHash(), Optional.empty());
    }

    public Node group(Node probe, Node build, Reduction reduction) {
        return new Node.Grouping(
                List.of(side(probe, JoinSide.LEFT, reduction), side(build, JoinSide.RIGHT, reduction)),
                spec,
                reduction);
    }

    private static Node.GroupingInput side(Node pairs, JoinSide side, Reduction reduction) {
        boolean dropsNull = valueJoin(reduction)
                .filter(join -> join.kind().ignoresUnmatched(side))
                .isPresent();
        return new Node.GroupingInput(pairs, new Side(side == JoinSide.RIGHT, dropsNull));
    }

    /**
     * Emits the pairs of one side into the shuffle. A null key matches nothing, so it is dropped from every side that
     * can become a hash table.
     */
    private record Side(boolean isBuildSide, boolean dropsNull) implements PairFlatMapFunction<Object, Object, Object> {
        @Override
        public void map(Object element, Emitter<Object, Object> out) {
            Pair pair = (Pair) element;
            if (pair.key() != null || !dropsNull) {
                out.emit(pair.key(), new JoinValue(isBuildSide, pair.value(), 0));
            }
        }
    }

    /** Returns whether a function emits the probe side of a join. */
    public static boolean isProbeSide(PairFlatMapFunction<Object, Object, Object> function) {
        return function instanceof Side side && !side.isBuildSide();
    }

    /**
     * How a side of a join is shuffled.
     *
     * @param marker the byte before each value
     * @param values the type of the rest
     * @param dropsNull whether the pairs with a null key are left out
     */
    public record SideEncoding(byte marker, Type<Object> values, boolean dropsNull) {}

    /** Returns the encoding if a function emits a side of a join, given the type of the shuffle's values. */
    public static Optional<SideEncoding> encoding(
            PairFlatMapFunction<Object, Object, Object> function, Type<Object> all) {
        if (function instanceof Side side && all instanceof ValueType both) {
            return Optional.of(
                    side.isBuildSide()
                            ? new SideEncoding(ValueType.BUILD_SIDE, both.build(), side.dropsNull())
                            : new SideEncoding((byte) 0, both.probe(), side.dropsNull()));
        }
        return Optional.empty();
    }

    /** Returns whether a shuffled value is from the right side. The value's own encoding starts after this one byte. */
    public static boolean isRight(byte first) {
        return first == ValueType.BUILD_SIDE;
    }

    /** Returns the type of the values of one side, given the specification of a join's shuffle. */
    public static Type<Object> valueType(ShuffleSpec spec, JoinSide side) {
        ValueType both = (ValueType) spec.valueType();
        return side == JoinSide.RIGHT ? both.build() : both.probe();
    }

    /**
     * The reduce function of a join.
     *
     * @param buildType the type of the right values
     */
    public record JoinReducer(GroupMatcher matcher, Type<Object> buildType)
            implements ReduceFunction<Object, Object, Object, Object> {
        @Override
        public void reduce(Object key, Values<Object> values, Emitter<Object, Object> out) throws Exception {
            Sides sides = new Sides(values);
            BuildValues build = new BuildValues(buildType);
            Consumer<Object> results = result -> out.emit(key, FunctionResults.requireNonNull("join", result));
            try {
                sides.takeBuildValues(build);
                if (key == null) {
                    matcher.matchNull(sides.values(JoinSide.LEFT), build.forUser(), results);
                } else {
                    matcher.match(sides.values(JoinSide.LEFT), build.forUser(), results);
                }
            } finally {
                build.finishKey();
            }
        }
    }

    /**
     * Returns a full outer join. Both arguments of the function are {@code Optional}s.
     *
     * @param isFlat whether the function returns any number of results as an {@code Iterable}
     */
    public static GroupMatcher full(BiMapFunction<Object, Object, Object> function, boolean isFlat) {
        return new Full(new ValueJoin(ValueJoin.Kind.LEFT, function, isFlat, false));
    }

    private record Full(ValueJoin left) implements GroupMatcher {
        @Override
        public void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
            JoinMatcher matcher = left.matcher(out);
            boolean isMatched = false;
            for (Object value : probe) {
                isMatched = true;
                matcher.match(left, Optional.of(value), build);
            }
            if (!isMatched) {
                matcher.match(left, Optional.empty(), build);
            }
        }

        @Override
        public void matchNull(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
            JoinMatcher matcher = left.matcher(out);
            for (Object value : probe) {
                matcher.match(left, Optional.of(value), List.of());
            }
            if (!build.isEmpty()) {
                matcher.match(left, Optional.empty(), build);
            }
        }
    }

    /** Returns whether a grouping is a join of any kind. */
    public static boolean isJoin(Node.Grouping grouping) {
        return isJoin(grouping.reduction());
    }

    /** Returns whether a reduction is that of a join of any kind. */
    public static boolean isJoin(Reduction any) {
        return any instanceof Reduction.ByFunction reduction && (Object) reduction.function() instanceof JoinReducer;
    }

    /** Returns the map-side transform of a merge join, which joins the values of each {@link KeyGroup}. */
    public static Transform mergeJoinTransform(Node.Grouping join) {
        Optional<ValueJoin> byValue = valueJoin(join);
        if (byValue.isPresent()) {
            return new Transform.Stateful("to-pairs", next -> {
                JoinMatcher matcher = byValue.get().stage(next);
                BuildValues build = new BuildValues(valueType(join.spec(), JoinSide.RIGHT));
                return element -> {
                    KeyGroup group = (KeyGroup) element;
                    Sides sides = new Sides(group.values());
                    try {
                        sides.takeBuildValues(build);
                        byValue.get().match(group.key(), sides.values(JoinSide.LEFT), build, matcher);
                    } finally {
                        build.reset();
                    }
                };
            });
        }
        Reduction.ByFunction reduction = (Reduction.ByFunction) join.reduction();
        return new Transform.ToPairs(
                (element, out) -> {
                    KeyGroup group = (KeyGroup) element;
                    reduction.function().reduce(group.key(), group.values(), out);
                },
                reduction.keyType(),
                reduction.valueType());
    }

    /** Returns the join that a grouping performs. The result is empty for a cogroup or a full outer join. */
    public static Optional<ValueJoin> valueJoin(Node.Grouping grouping) {
        return valueJoin(grouping.reduction());
    }

    /** Like {@link #valueJoin(Node.Grouping)}, for the reduction of a grouping. */
    public static Optional<ValueJoin> valueJoin(Reduction any) {
        return any instanceof Reduction.ByFunction reduction
                        && (Object) reduction.function() instanceof JoinReducer joining
                        && joining.matcher() instanceof ValueJoin each
                ? Optional.of(each)
                : Optional.empty();
    }

    /** Separates the values of one key, which arrive as {@link JoinValue}s with those of the right side first. */
    static final class Sides {
        private final Iterator<Object> all;
        private final @Nullable SpillSpace space;
        /** The value that was read ahead to find the end of the right side. */
        private @Nullable JoinValue ahead;

        Sides(Values<Object> values) {
            this.all = values.iterator();
            this.space = values instanceof SpillSpace found ? found : null;
        }

        /** Returns where right values can be spilled, or null if the values come from memory. */
        @Nullable
        SpillSpace space() {
            return space;
        }

        /** Returns whether a side has another value. Asking for the left side skips the rest of the right side. */
        boolean has(JoinSide side) {
            while (ahead == null || (side == JoinSide.LEFT && ahead.isBuildSide())) {
                if (!all.hasNext()) {
                    return false;
                }
                ahead = (JoinValue) all.next();
            }
            return side == JoinSide.LEFT || ahead.isBuildSide();
        }

        private JoinValue take(JoinSide side) {
            if (!has(side)) {
                throw new NoSuchElementException("the key has no more values");
            }
            JoinValue taken = Objects.requireNonNull(ahead);
            ahead = null;
            return taken;
        }

        void takeBuildValues(BuildValues build) {
            while (has(JoinSide.RIGHT)) {
                JoinValue next = take(JoinSide.RIGHT);
                build.append(next.value(), next.bytes(), space);
            }
        }

        /** Returns the remaining values of a side, which can be iterated once. */
        Values<Object> values(JoinSide side) {
            return new Values<>() {
                private boolean isIterated;

                @Override
                public Iterator<Object> iterator() {
                    if (isIterated) {
                        throw new IllegalStateException("the values of a key can be iterated only once:"
                                + " copy them to a list to read them again");
                    }
                    isIterated = true;
                    return new SideIterator(Sides.this, side);
                }
            };
        }
    }

    private record SideIterator(Sides sides, JoinSide side) implements Iterator<Object> {
        @Override
        public boolean hasNext() {
            return sides.has(side);
        }

        @Override
        public Object next() {
            return sides.take(side).value();
        }
    }

    /** Encodes a value as one byte for its side, followed by the encoding of that side's type. */
    private record ValueType(Type<Object> probe, Type<Object> build) implements Type<Object> {
        private static final byte BUILD_SIDE = 1;

        @Override
        public String name() {
            return probe.name() + " or " + build.name();
        }

        @Override
        public void encode(Object element, ByteSink out) {
            JoinValue value = (JoinValue) element;
            out.write(value.isBuildSide() ? BUILD_SIDE : 0);
            (value.isBuildSide() ? build : probe).encode(value.value(), out);
        }

        @Override
        public Decoder<Object> decoder() {
            Decoder<Object> probeDecoder = probe.decoder();
            Decoder<Object> buildDecoder = build.decoder();
            return (bytes, offset, length) -> {
                boolean isBuildSide = bytes[offset] == BUILD_SIDE;
                Object value = (isBuildSide ? buildDecoder : probeDecoder).decode(bytes, offset + 1, length - 1);
                return new JoinValue(isBuildSide, value, length);
            };
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            (bytes[offset] == BUILD_SIDE ? build : probe).render(bytes, offset + 1, length - 1, out);
        }
    }
}
