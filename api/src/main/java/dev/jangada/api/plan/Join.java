package dev.jangada.api.plan;

import dev.jangada.api.ByteSink;
import dev.jangada.api.Emitter;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Output;
import dev.jangada.api.PairMapper;
import dev.jangada.api.ReduceFunction;
import dev.jangada.api.Type;
import dev.jangada.api.Values;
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
final class Join {
    /** The most bytes of values that are held for one key. */
    static final long MOST_HELD = 64L << 20;
    /** What a value takes in memory beside its bytes, about. */
    private static final int OVERHEAD = 64;

    private final MapStage stage;

    /** Makes results of the values that two data sets have for one key. */
    interface Matching {
        void match(Values<Object> passing, List<Object> held, Consumer<Object> out) throws Exception;
    }

    /** With the types of the data set whose values pass, and of the one whose values are held. */
    Join(Type<Object> keys, Type<Object> passing, Type<Object> heldKeys, Type<Object> held) {
        boolean isSame = keys == heldKeys
                || (keys.getClass() == heldKeys.getClass() && keys.name().equals(heldKeys.name()));
        if (!isSame) {
            throw new JobDefinitionException("a join needs keys of one type, but these are " + keys.name()
                    + " and those of the other data set " + heldKeys.name() + ": give both the same");
        }
        Type<Object> sides = PlanBuilder.erase(Type.of(Boolean.class));
        this.stage = new MapStage(
                new OrderedKeyType(keys, sides),
                new ValueType(passing, held),
                new Partitioning.ByHash(),
                Optional.empty());
    }

    Node group(Node passing, Node held, Reduction reduction) {
        return new Node.Grouping(List.of(side(passing, false), side(held, true)), stage, reduction);
    }

    private static Node.Side side(Node pairs, boolean isHeld) {
        return new Node.Side(pairs, (element, out) -> {
            Pair pair = (Pair) element;
            out.emit(new Pair(pair.key(), !isHeld), new JoinValue(isHeld, pair.value(), 0));
        });
    }

    /** The reduce function of a join. */
    record Joining(Matching matching) implements ReduceFunction<Object, Object, Object, Object> {
        @Override
        public void reduce(Object key, Values<Object> values, Emitter<Object, Object> out) throws Exception {
            Passing passing = new Passing(values.iterator());
            List<Object> held = passing.takeHeld();
            matching.match(passing, held, result -> out.emit(key, Returned.by("join", result)));
        }
    }

    /** Makes results of one value of the first data set, and those that the second one has for its key. */
    interface OneByOne {
        void match(Object passing, List<Object> held, Consumer<Object> out) throws Exception;
    }

    /**
     * Takes the values of the first data set one by one, in whatever order they come.
     *
     * @param isLeft whether those without others count
     */
    record Each(boolean isLeft, OneByOne each) implements Matching {
        @Override
        public void match(Values<Object> passing, List<Object> held, Consumer<Object> out) throws Exception {
            if (held.isEmpty() && !isLeft) {
                return; // and what passes is not even decoded
            }
            for (Object value : passing) {
                each.match(value, held, out);
            }
        }

        /** The same before pairs are grouped, with the second data set in memory. */
        RecordStep step(Supplier<StepResults.Held> second) {
            return new RecordStep.FlatMap(new RecordStep.Joining() {
                private StepResults.@Nullable Held all;

                @Override
                public void map(Object element, Output<Object> out) throws Exception {
                    if (all == null) {
                        all = second.get();
                    }
                    Pair pair = (Pair) element;
                    List<Object> held = all.of(pair.key());
                    if (isLeft || !held.isEmpty()) {
                        each.match(pair.value(), held, result -> out.emit(new Pair(pair.key(), result)));
                    }
                }
            });
        }
    }

    /** Calls a function for each two values. */
    static Matching inner(PairMapper<Object, Object, Iterable<Object>> function) {
        return new Each(false, (passing, held, out) -> {
            for (Object other : held) {
                Returned.by("flatJoin", function.map(passing, other)).forEach(out);
            }
        });
    }

    /** Calls a function for each two values, and for those that pass alone. */
    static Matching left(PairMapper<Object, Optional<Object>, Object> function) {
        return new Each(true, (passing, held, out) -> {
            if (held.isEmpty()) {
                out.accept(function.map(passing, Optional.empty()));
            }
            for (Object other : held) {
                out.accept(function.map(passing, Optional.of(other)));
            }
        });
    }

    /** Whether a grouping is a join. */
    static boolean is(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction reduction
                && (Object) reduction.function() instanceof Joining;
    }

    /** Joins the values of each {@link Group}. */
    static RecordStep ofGroups(Node.Grouping join) {
        Reduction.ByFunction reduction = (Reduction.ByFunction) join.reduction();
        return new RecordStep.ToPairs(
                (element, out) -> {
                    Group group = (Group) element;
                    reduction.function().reduce(group.key(), group.values(), out);
                },
                reduction.keyType(),
                reduction.valueType());
    }

    /** The join that a grouping is, if it takes the values of its first data set one by one. */
    static Optional<Each> oneByOne(Node.Grouping grouping) {
        return grouping.reduction() instanceof Reduction.ByFunction reduction
                        && (Object) reduction.function() instanceof Joining joining
                        && joining.matching() instanceof Each each
                ? Optional.of(each)
                : Optional.empty();
    }

    /** The values of the first data set, behind those of the second. */
    private static final class Passing implements Values<Object> {
        private final Iterator<Object> all;
        /** Taken to find out that no held one comes any more. */
        private @Nullable Object first;

        private boolean isIterated;

        Passing(Iterator<Object> all) {
            this.all = all;
        }

        List<Object> takeHeld() {
            List<Object> held = new ArrayList<>();
            long bytes = 0;
            while (first == null && all.hasNext()) {
                JoinValue next = (JoinValue) all.next();
                if (!next.isHeld()) {
                    first = next.value();
                    break;
                }
                bytes += next.bytes() + OVERHEAD;
                if (bytes > MOST_HELD) {
                    throw new JobDefinitionException("the data set that is joined has more than " + (MOST_HELD >> 20)
                            + " MiB of values for it, which are held in memory: join the other way round, so that the"
                            + " values of the other one are held, or leave some out before");
                }
                held.add(next.value());
            }
            return Collections.unmodifiableList(held);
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
    private record ValueType(Type<Object> passing, Type<Object> held) implements Type<Object> {
        private static final byte HELD = 1;

        @Override
        public String name() {
            return passing.name() + " or " + held.name();
        }

        @Override
        public void encode(Object element, ByteSink out) {
            JoinValue value = (JoinValue) element;
            out.write(value.isHeld() ? HELD : 0);
            (value.isHeld() ? held : passing).encode(value.value(), out);
        }

        @Override
        public Decoder<Object> decoder() {
            Decoder<Object> ofPassing = passing.decoder();
            Decoder<Object> ofHeld = held.decoder();
            return (bytes, offset, length) -> {
                boolean isHeld = bytes[offset] == HELD;
                Object value = (isHeld ? ofHeld : ofPassing).decode(bytes, offset + 1, length - 1);
                return new JoinValue(isHeld, value, length);
            };
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            (bytes[offset] == HELD ? held : passing).render(bytes, offset + 1, length - 1, out);
        }
    }
}
