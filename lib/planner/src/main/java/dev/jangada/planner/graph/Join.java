package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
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
 * Joins the pairs of two data sets in one shuffle. A byte behind each key says of which data set it is, so that the values of the
 * second one come first: they are held, while those of the first one pass.
 */
public final class Join {
    /** The most bytes of values that are held for one key. */
    static final long MAX_BUILD_BYTES_PER_KEY = 64L << 20;
    /** What a value takes in memory beside its bytes, about. */
    private static final int OVERHEAD = 64;

    private final ShuffleSpec spec;

    /** Makes results of the values that two data sets have for one key. */
    public interface GroupMatcher {
        void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception;
    }

    /** With the types of the data set whose values pass, and of the one whose values are held. */
    public Join(Type<Object> keys, Type<Object> probe, Type<Object> buildKeys, Type<Object> build) {
        boolean isSame = keys == buildKeys
                || (keys.getClass() == buildKeys.getClass() && keys.name().equals(buildKeys.name()));
        if (!isSame) {
            throw new JobDefinitionException("a join needs keys of one type, but these are " + keys.name()
                    + " and those of the other data set " + buildKeys.name() + ": give both the same");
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
        return new Node.GroupingInput(pairs, (element, out) -> {
            Pair pair = (Pair) element;
            out.emit(new Pair(pair.key(), !isBuildSide), new JoinValue(isBuildSide, pair.value(), 0));
        });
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

    /** Makes results of one value of the first data set, and those that the second one has for its key. */
    interface ValueMatcher {
        void match(Object probe, List<Object> build, Consumer<Object> out) throws Exception;
    }

    /**
     * Takes the values of the first data set one by one, in whatever order they come.
     *
     * @param isLeft whether those without others count
     */
    public record PerValueMatcher(boolean isLeft, ValueMatcher matcher) implements GroupMatcher {
        @Override
        public void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
            if (build.isEmpty() && !isLeft) {
                return; // and what passes is not even decoded
            }
            for (Object value : probe) {
                matcher.match(value, build, out);
            }
        }

        /** The same before pairs are grouped, with the second data set in memory. */
        public Transform broadcastJoinTransform(Supplier<StepResults.BuildTable> second) {
            return new Transform.FlatMap(new Transform.Joining() {
                private StepResults.@Nullable BuildTable all;

                @Override
                public void map(Object element, Collector<Object> out) throws Exception {
                    if (all == null) {
                        all = second.get();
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

    /** Calls a function for each two values. */
    public static GroupMatcher inner(BiMapFunction<Object, Object, Iterable<Object>> function) {
        return new PerValueMatcher(false, (probe, build, out) -> {
            for (Object other : build) {
                FunctionResults.requireNonNull("flatJoin", function.map(probe, other))
                        .forEach(out);
            }
        });
    }

    /** Calls a function for each two values, and for those that pass alone. */
    public static GroupMatcher left(BiMapFunction<Object, Optional<Object>, Object> function) {
        return new PerValueMatcher(true, (probe, build, out) -> {
            if (build.isEmpty()) {
                out.accept(function.map(probe, Optional.empty()));
            }
            for (Object other : build) {
                out.accept(function.map(probe, Optional.of(other)));
            }
        });
    }

    /** Whether a grouping is a join. */
    static boolean isJoin(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction reduction
                && (Object) reduction.function() instanceof JoinReducer;
    }

    /** Joins the values of each {@link KeyGroup}. */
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

    /** The join that a grouping is, if it takes the values of its first data set one by one. */
    public static Optional<PerValueMatcher> perValueMatcher(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction reduction
                        && (Object) reduction.function() instanceof JoinReducer joining
                        && joining.matcher() instanceof PerValueMatcher each
                ? Optional.of(each)
                : Optional.empty();
    }

    /** The values of the first data set, behind those of the second. */
    private static final class ProbeValues implements Values<Object> {
        private final Iterator<Object> all;
        /** Taken to find out that no held one comes any more. */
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
                            "the data set that is joined has more than " + (MAX_BUILD_BYTES_PER_KEY >> 20)
                                    + " MiB of values for it, which are held in memory: join the other way round, so that the"
                                    + " values of the other one are held, or leave some out before");
                }
                build.add(next.value());
            }
            return Collections.unmodifiableList(build);
        }

        @Override
        public Iterator<Object> iterator() {
            if (isIterated) {
                throw new IllegalStateException("the values of a key can be iterated only once: keep what you need");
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

    /** Encodes a value by the type of its data set, behind a byte that says which one that is. */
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
            Decoder<Object> ofPassing = probe.decoder();
            Decoder<Object> ofHeld = build.decoder();
            return (bytes, offset, length) -> {
                boolean isBuildSide = bytes[offset] == BUILD_SIDE;
                Object value = (isBuildSide ? ofHeld : ofPassing).decode(bytes, offset + 1, length - 1);
                return new JoinValue(isBuildSide, value, length);
            };
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            (bytes[offset] == BUILD_SIDE ? build : probe).render(bytes, offset + 1, length - 1, out);
        }
    }
}
