package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.planner.shuffle.OrderedKeyType;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Expresses a join as a grouping, and provides the transforms for its broadcast and merge variants.
 *
 * <p>The left input is the probe side and is streamed. The right input is the build side, and its values for one key
 * are held in memory. In a shuffle join, a byte after each key sorts the build values before the probe values.
 */
public final class Join {
    /** Maximum size of the build values of one key. */
    static final long MAX_BUILD_BYTES_PER_KEY = 64L << 20;
    /** Estimated memory overhead of one decoded value, in bytes. */
    private static final int OVERHEAD = 64;

    private final ShuffleSpec spec;

    /** Produces the join results for one key from the values of both sides. */
    public interface GroupMatcher {
        void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception;
    }

    /** Creates a join from the key and value types of the probe side and of the build side. */
    public Join(Type<Object> keys, Type<Object> probe, Type<Object> buildKeys, Type<Object> build) {
        boolean isSame = keys == buildKeys
                || (keys.getClass() == buildKeys.getClass() && keys.name().equals(buildKeys.name()));
        if (!isSame) {
            throw new JobDefinitionException("both sides of a join need the same key type, but the left side has "
                    + keys.name() + " and the right side has " + buildKeys.name() + ": convert the keys of one side");
        }
        Type<Object> sides = Erasure.erase(Type.of(Boolean.class));
        this.spec = new ShuffleSpec(
                new OrderedKeyType(keys, sides),
                new ValueType(probe, build),
                new Partitioning.ByHash(),
                Optional.empty());
    }

    public Node group(Node probe, Node build, Reduction reduction) {
        return new Node.Grouping(List.of(side(probe, false), side(build, true)), spec, reduction);
    }

    private static Node.GroupingInput side(Node pairs, boolean isBuildSide) {
        return new Node.GroupingInput(pairs, new Side(isBuildSide));
    }

    /** Emits the pairs of one side into the shuffle. */
    private record Side(boolean isBuildSide) implements PairFlatMapFunction<Object, Object, Object> {
        @Override
        public void map(Object element, Emitter<Object, Object> out) {
            Pair pair = (Pair) element;
            out.emit(new Pair(pair.key(), !isBuildSide), new JoinValue(isBuildSide, pair.value(), 0));
        }
    }

    /** Returns whether a function emits the probe side of a join. */
    public static boolean isProbeSide(PairFlatMapFunction<Object, Object, Object> function) {
        return function instanceof Side side && !side.isBuildSide();
    }

    /** The reduce function of a join. */
    public record JoinReducer(GroupMatcher matcher) implements ReduceFunction<Object, Object, Object, Object> {
        @Override
        public void reduce(Object key, Values<Object> values, Emitter<Object, Object> out) throws Exception {
            ProbeValues probe = new ProbeValues(values.iterator());
            List<Object> build = probe.takeBuildValues();
            matcher.match(probe, build, result -> out.emit(key, FunctionResults.requireNonNull("join", result)));
        }
    }

    /** Produces the join results for one probe value from the build values of its key. */
    interface ValueMatcher {
        void match(Object probe, List<Object> build, Consumer<Object> out) throws Exception;
    }

    /**
     * Matches each probe value on its own. Only such joins can run as broadcast joins.
     *
     * @param isLeft whether a probe value without a match produces a result
     */
    public record PerValueMatcher(boolean isLeft, ValueMatcher matcher) implements GroupMatcher {
        @Override
        public void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
            if (build.isEmpty() && !isLeft) {
                return; // The probe values are not even decoded.
            }
            for (Object value : probe) {
                matcher.match(value, build, out);
            }
        }

        /** Returns the map-side transform of a broadcast join. The build table is loaded for the first record. */
        public Transform broadcastJoinTransform(Supplier<StepResults.BuildTable> buildTable) {
            return new Transform.FlatMap(new Transform.Joining() {
                private StepResults.@Nullable BuildTable all;

                @Override
                public void map(Object element, Collector<Object> out) throws Exception {
                    if (all == null) {
                        all = buildTable.get();
                    }
                    Pair pair = (Pair) element;
                    List<Object> build = all.lookup(pair.key());
                    if (isLeft || !build.isEmpty()) {
                        matcher.match(pair.value(), build, result -> out.emit(new Pair(pair.key(), result)));
                    }
                }
            });
        }
    }

    /** Returns an inner join, which calls the function for each matching pair of values. */
    public static GroupMatcher inner(BiMapFunction<Object, Object, Iterable<Object>> function) {
        return new PerValueMatcher(false, (probe, build, out) -> {
            for (Object other : build) {
                FunctionResults.requireNonNull("flatJoin", function.map(probe, other))
                        .forEach(out);
            }
        });
    }

    /** Returns a left outer join. The second argument of the function is an {@code Optional}. */
    public static GroupMatcher left(BiMapFunction<Object, Object, Iterable<Object>> function) {
        return new PerValueMatcher(true, (probe, build, out) -> matchLeft(function, probe, build, out));
    }

    /** Returns a full outer join. Both arguments of the function are {@code Optional}s. */
    public static GroupMatcher full(BiMapFunction<Object, Object, Iterable<Object>> function) {
        return (probe, build, out) -> {
            boolean isMatched = false;
            for (Object value : probe) {
                isMatched = true;
                matchLeft(function, Optional.of(value), build, out);
            }
            for (Object other : isMatched ? List.of() : build) {
                FunctionResults.requireNonNull("join", function.map(Optional.empty(), Optional.of(other)))
                        .forEach(out);
            }
        };
    }

    private static void matchLeft(
            BiMapFunction<Object, Object, Iterable<Object>> function,
            Object left,
            List<Object> build,
            Consumer<Object> out)
            throws Exception {
        if (build.isEmpty()) {
            FunctionResults.requireNonNull("join", function.map(left, Optional.empty()))
                    .forEach(out);
        }
        for (Object other : build) {
            FunctionResults.requireNonNull("join", function.map(left, Optional.of(other)))
                    .forEach(out);
        }
    }

    /** Returns a semi join if {@code keepsMatches} is true, and an anti join otherwise. */
    public static GroupMatcher filtering(boolean keepsMatches) {
        return new PerValueMatcher(!keepsMatches, (probe, build, out) -> {
            if (build.isEmpty() != keepsMatches) {
                out.accept(probe);
            }
        });
    }

    static boolean isJoin(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction reduction
                && (Object) reduction.function() instanceof JoinReducer;
    }

    /** Returns the map-side transform of a merge join, which joins the values of each {@link KeyGroup}. */
    public static Transform mergeJoinTransform(Node.Grouping join) {
        Reduction.ByFunction reduction = (Reduction.ByFunction) join.reduction();
        return new Transform.ToPairs(
                (element, out) -> {
                    KeyGroup group = (KeyGroup) element;
                    reduction.function().reduce(group.key(), group.values(), out);
                },
                reduction.keyType(),
                reduction.valueType());
    }

    /** Returns the matcher if the grouping is an inner or left join. The result is empty for a cogroup. */
    public static Optional<PerValueMatcher> perValueMatcher(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction reduction
                        && (Object) reduction.function() instanceof JoinReducer joining
                        && joining.matcher() instanceof PerValueMatcher each
                ? Optional.of(each)
                : Optional.empty();
    }

    /** The probe values of one key. They follow the build values in the same iterator. */
    private static final class ProbeValues implements Values<Object> {
        private final Iterator<Object> all;
        /** The first probe value, which was read ahead to find the end of the build values. */
        private @Nullable Object first;

        private boolean isIterated;

        ProbeValues(Iterator<Object> all) {
            this.all = all;
        }

        List<Object> takeBuildValues() {
            List<Object> build = new ArrayList<>();
            long bytes = 0;
            while (first == null && all.hasNext()) {
                JoinValue next = (JoinValue) all.next();
                if (!next.isBuildSide()) {
                    first = next.value();
                    break;
                }
                bytes += next.bytes() + OVERHEAD;
                if (bytes > MAX_BUILD_BYTES_PER_KEY) {
                    throw new JobDefinitionException(
                            "the right side of the join has more than " + (MAX_BUILD_BYTES_PER_KEY >> 20)
                                    + " MiB of values for this key, and they must fit in memory: swap"
                                    + " the two sides of the join, or filter the values first");
                }
                build.add(next.value());
            }
            return Collections.unmodifiableList(build);
        }

        @Override
        public Iterator<Object> iterator() {
            if (isIterated) {
                throw new IllegalStateException(
                        "the values of a key can be iterated only once:" + " copy them to a list to read them again");
            }
            isIterated = true;
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return first != null || all.hasNext();
                }

                @Override
                public Object next() {
                    Object next = first;
                    first = null;
                    return next == null ? ((JoinValue) all.next()).value() : next;
                }
            };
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
