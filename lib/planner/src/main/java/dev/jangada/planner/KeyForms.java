package dev.jangada.planner;

import dev.jangada.api.KeyValue;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.KeyValueType;
import dev.jangada.planner.graph.GroupingOptions;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.NodeTable;
import dev.jangada.planner.join.BuildValues;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.TaggedValue;
import dev.jangada.planner.transform.Transform;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Groups keys that are equal although they are written differently, such as the decimals 19.9 and 19.90. The shuffle
 * key has lost that form, so each value carries it as a tag. A group gets the form of its first value.
 *
 * @param keyType the type that keeps the form of a key
 * @param values the type of the values without the tag
 */
record KeyForms(LazyType keyType, Type<Object> values) {
    /** Takes the key and the value of a pair from a result of {@link #joining}. */
    static final Transform RESTORE_KEY = new Transform.Map(pair -> {
        KeyValue<?, ?> result = (KeyValue<?, ?>) ((Pair) pair).value();
        return new Pair(result.key(), result.value());
    });

    /** Returns the type of values that carry their key. */
    static LazyType withKey(LazyType keys, LazyType values) {
        return LazyType.from(() -> new KeyValueType(keys.type(), values.type()));
    }

    /**
     * Adapts a join to values and results that carry their key. A result has the key of the last left value that was
     * read.
     */
    static Join.GroupMatcher joining(Join.GroupMatcher matcher) {
        return new Join.GroupMatcher() {
            @Override
            public void match(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
                matchWithKeys(matcher, probe, build, out);
            }

            @Override
            public void matchNull(Values<Object> probe, List<Object> build, Consumer<Object> out) throws Exception {
                matchWithKeys(matcher::matchNull, probe, build, out);
            }
        };
    }

    private static void matchWithKeys(
            Join.GroupMatcher matcher, Values<Object> probe, List<Object> build, Consumer<Object> out)
            throws Exception {
        Iterator<Object> all = probe.iterator();
        Object first = all.hasNext() ? all.next() : null;
        KeyValue<?, ?>[] last = {(KeyValue<?, ?>) (first == null ? build.get(0) : first)};
        Group left = new Group(first, all, each -> {
            last[0] = (KeyValue<?, ?>) each;
            return last[0].value();
        });
        List<Object> right = new AbstractList<>() { // A view, because the values may not fit in memory.
                    @Override
                    public Object get(int index) {
                        return ((KeyValue<?, ?>) build.get(index)).value();
                    }

                    @Override
                    public int size() {
                        return build.size();
                    }
                };
        matcher.match(
                left,
                build instanceof BuildValues ? right : right.stream().toList(),
                result -> out.accept(new KeyValue<>(last[0].key(), FunctionResults.requireNonNull("join", result))));
    }

    /** Adds the nodes of a grouping, and returns the last, which the caller must add to the table. */
    Node group(NodeTable nodes, GroupingOptions options, Node pairs, Reduction reduction) {
        Type<Object> keys = keyType.type();
        Type<Object> tagged = new TaggedValue.ValueType(values);
        Node input = new Node.Transformed(pairs, new Transform.Map(element -> {
            Pair pair = (Pair) element;
            Utf8 form = Encoding.encode(keys, pair.key());
            return new Pair(
                    pair.key(),
                    options.isOrdered() && pair.value() instanceof TaggedValue ordered
                            ? new TaggedValue(ordered.tag(), new TaggedValue(form, ordered.value()))
                            : new TaggedValue(form, pair.value()));
        }));
        nodes.add(
                input,
                Optional.of(keyType),
                LazyType.of(options.isOrdered() ? new TaggedValue.ValueType(tagged) : tagged));
        Reduction.ByFunction inner =
                reduction.asFunction(new ShuffleSpec(keys, values, options.partitioning(), Optional.empty()));
        ReduceFunction<Object, Object, Object, Object> reduce = (key, all, out) -> {
            if (inner.function() == Reduction.ByFunction.IDENTITY) { // A sort keeps the key of each pair.
                for (Object value : all) {
                    out.emit(decode(((TaggedValue) value).tag().toByteArray()), ((TaggedValue) value).value());
                }
            } else {
                Group group = Group.ofTagged(all.iterator());
                inner.function().reduce(decode(group.form()), group, out);
            }
        };
        // The results are not stored in the encoding by which they were partitioned, so they do not preserve the keys.
        return new GroupingOptions(
                        options.partitioning(),
                        options.isOrdered(),
                        options.combiner().map(KeyForms::combiner))
                .group(
                        input,
                        keys.asKey(),
                        tagged,
                        new Reduction.ByFunction(inner.keyType(), inner.valueType(), reduce, false));
    }

    private Object decode(byte[] form) {
        return keyType.type().decoder().decode(form, 0, form.length);
    }

    private static CombineFunction<Object, Object> combiner(CombineFunction<Object, Object> inner) {
        CombineFunction<Object, Object> combiner = (key, all, out) -> {
            Group group = Group.ofTagged(all.iterator());
            byte[] form = group.form();
            inner.combine(key, group, new Collector<>() {
                @Override
                public void emit(Object value) {
                    out.emit(new TaggedValue(Utf8.wrap(form), value));
                }

                @Override
                public TaskContext context() {
                    return out.context();
                }
            });
        };
        return inner instanceof ShuffleSpec.ImpliedCombiner ? new ShuffleSpec.ImpliedCombiner(combiner) : combiner;
    }

    /** The values of one key without their tags. */
    private static final class Group implements Values<Object> {
        private final Iterator<Object> rest;
        private final UnaryOperator<Object> untag;
        private @Nullable Object first;
        private boolean isIterated;

        Group(@Nullable Object first, Iterator<Object> rest, UnaryOperator<Object> untag) {
            this.first = first;
            this.rest = rest;
            this.untag = untag;
        }

        static Group ofTagged(Iterator<Object> all) {
            return new Group(all.next(), all, each -> ((TaggedValue) each).value());
        }

        /** Returns the tag of the first value, which must not have been read. */
        byte[] form() {
            return ((TaggedValue) Objects.requireNonNull(first)).tag().toByteArray();
        }

        @Override
        public Iterator<Object> iterator() {
            if (isIterated) {
                throw new IllegalStateException(
                        "the values of a key can be iterated only once: copy them to a list to read them again");
            }
            isIterated = true;
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return first != null || rest.hasNext();
                }

                @Override
                public Object next() {
                    Object value = untag.apply(first == null ? rest.next() : first);
                    first = null;
                    return value;
                }
            };
        }
    }
}
