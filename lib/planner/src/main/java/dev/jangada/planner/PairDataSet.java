package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.Aggregates;
import dev.jangada.api.Broadcast;
import dev.jangada.api.Command;
import dev.jangada.api.DataSet;
import dev.jangada.api.Iteration;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Partitioner;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.codec.EncodedKeyMap;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.planner.aggregate.AggregateColumn;
import dev.jangada.planner.aggregate.AggregateList;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.aggregate.PartialAggregator;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.GroupingOptions;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SaveTarget;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.shuffle.Aggregator;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.SumType;
import dev.jangada.planner.shuffle.TopValues;
import dev.jangada.planner.transform.DuplicateKeyFilter;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.PipeTransforms;
import dev.jangada.planner.transform.TaggedValue;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.transform.TypeSignature;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Implements {@link KeyedDataSet} by adding nodes to the job graph. It carries the options for the next grouping. */
@SuppressWarnings("unchecked") // The R... arrays only carry the class of R.
final class PairDataSet<K, V> implements KeyedDataSet<K, V> {
    private final GraphBuilder job;
    private final Node node;
    private final LazyType keyType;
    private final LazyType valueType;
    private final GroupingOptions options;
    /** The grouping that only partitions and sorts the pairs. It is created on first use. */
    private @Nullable Node sortedNode;
    /** The loop in whose body {@link #sortedNode} was created. The node cannot be used outside that body. */
    private int sortedNodeLoop = BroadcastValue.NO_LOOP;

    PairDataSet(GraphBuilder job, Node node, LazyType keyType, LazyType valueType) {
        this(job, node, keyType, valueType, GroupingOptions.DEFAULT);
    }

    private PairDataSet(GraphBuilder job, Node node, LazyType keyType, LazyType valueType, GroupingOptions options) {
        this.job = job;
        this.node = node;
        this.keyType = keyType;
        this.valueType = valueType;
        this.options = options;
        job.nodes().add(node, Optional.of(keyType), valueType);
    }

    private ElementTypes types() {
        return new ElementTypes(Optional.of(keyType.type()), valueType.type());
    }

    /**
     * Marks this data set as used and returns its node. Pending partitioning or ordering options add a grouping first.
     */
    private Node use() {
        job.use(this);
        options.requireNoPendingCombiner();
        return options.equals(GroupingOptions.DEFAULT) ? node : sortedNode();
    }

    private Node sortedNode() {
        if (sortedNode == null || (sortedNodeLoop != BroadcastValue.NO_LOOP && sortedNodeLoop != job.loop())) {
            sortedNodeLoop = job.loop();
            Reduction identity = options.isOrdered()
                    ? Reduction.ByFunction.keyPreserving(keyType, valueType, Reduction.ByFunction.IDENTITY)
                    : new Reduction.Identity();
            sortedNode = options.group(node, keyType.type(), valueType.type(), identity);
            job.nodes().add(sortedNode, Optional.of(keyType), valueType);
        }
        return sortedNode;
    }

    private <R> KeyedDataSet<K, R> thenPairs(Transform transform, LazyType result) {
        return job.register(new PairDataSet<>(job, new Node.Transformed(use(), transform), keyType, result));
    }

    private <R> DataSet<R> thenRecords(Transform transform, LazyType result) {
        return job.register(new RecordDataSet<>(job, new Node.Transformed(use(), transform), result));
    }

    @Override
    public KeyedDataSet<K, V> filter(BiMapFunction<? super K, ? super V, Boolean> condition) {
        BiMapFunction<Object, Object, Boolean> function = erase(condition);
        return thenPairs(
                new Transform.Filter(element -> {
                    Pair pair = (Pair) element;
                    return FunctionResults.requireNonNull("filter", function.map(pair.key(), pair.value()));
                }),
                valueType);
    }

    @Override
    public <W> KeyedDataSet<K, W> mapValues(MapFunction<? super V, ? extends W> function, W... type) {
        return thenPairs(new Transform.MapValues(erase(function)), LazyType.inferred(type));
    }

    @Override
    public <R> DataSet<R> map(BiMapFunction<? super K, ? super V, ? extends R> function, R... type) {
        BiMapFunction<Object, Object, Object> both = erase(function);
        return thenRecords(
                new Transform.Map(element -> {
                    Pair pair = (Pair) element;
                    return both.map(pair.key(), pair.value());
                }),
                LazyType.inferred(type));
    }

    @Override
    public <R> DataSet<R> flatMap(
            BiMapFunction<? super K, ? super V, ? extends Iterable<? extends R>> function, R... type) {
        BiMapFunction<Object, Object, Iterable<Object>> both = erase(function);
        MapFunction<Object, Iterable<Object>> each = element -> {
            Pair pair = (Pair) element;
            return both.map(pair.key(), pair.value());
        };
        return thenRecords(new Transform.Expand(each), LazyType.inferred(type));
    }

    @Override
    public DataSet<K> keys() {
        return thenRecords(Pair.KEYS, keyType);
    }

    @Override
    public DataSet<V> values() {
        return thenRecords(Pair.VALUES, valueType);
    }

    @Override
    public DataSet<Utf8> pipe(String... words) {
        return pipe(Command.of(words));
    }

    @Override
    public DataSet<Utf8> pipe(Command command) {
        checkText();
        String callSite = CallSite.current().toString();
        return thenRecords(
                PipeTransforms.ofPairs(command, keyType.type(), valueType.type(), callSite), LazyType.of(Type.TEXT));
    }

    @Override
    public KeyedDataSet<K, V> union(KeyedDataSet<K, V> other) {
        PairDataSet<K, V> second = (PairDataSet<K, V>) other;
        return job.register(new PairDataSet<>(job, new Node.Union(use(), second.use()), keyType, valueType));
    }

    private PairDataSet<K, V> with(GroupingOptions grouping) {
        job.use(this);
        return job.register(new PairDataSet<>(job, node, keyType, valueType, grouping));
    }

    @Override
    public KeyedDataSet<K, V> partitionBy(Partitioner<? super K> partitioner) {
        return with(options.partitionedBy(new Partitioning.ByFunction(erase(partitioner))));
    }

    /** Sends all pairs to one partition. Global operators such as {@code fold} use this with a constant key. */
    PairDataSet<K, V> inSinglePartition() {
        return with(options.partitionedBy(new Partitioning.SinglePartition()));
    }

    @Override
    public KeyedDataSet<K, V> totalOrder() {
        return with(options.partitionedBy(new Partitioning.ByRange()));
    }

    @Override
    public <C> KeyedDataSet<K, V> sortedBy(MapFunction<? super V, ? extends C> order, C... type) {
        GroupingOptions ordered = options.ordered();
        return job.register(
                new PairDataSet<>(job, tagged(erase(order), LazyType.inferred(type)), keyType, valueType, ordered));
    }

    /**
     * Computes the sort key of each value in a separate node, so that the function runs once even with several
     * consumers.
     */
    private Node tagged(MapFunction<Object, Object> order, LazyType orderType) {
        job.use(this);
        return job.nodes()
                .withSortKey(
                        node, TaggedValue.order(order, orderType.asKey().type()), TypeSignature.of(orderType.type()));
    }

    @Override
    public KeyedDataSet<K, V> combine(CombineFunction<K, V> function) {
        return with(options.combinedBy(erase(function)));
    }

    /** Adds a grouping. The values are encoded with {@code values} during the shuffle. */
    private <K2, V2> PairDataSet<K2, V2> grouped(
            GroupingOptions grouping, Type<Object> values, Reduction reduction, LazyType resultKey, LazyType result) {
        job.use(this);
        return job.register(
                new PairDataSet<>(job, grouping.group(node, keyType.type(), values, reduction), resultKey, result));
    }

    private <R> KeyedDataSet<K, R> reduced(
            GroupingOptions grouping, LazyType result, ReduceFunction<Object, Object, Object, Object> function) {
        return grouped(
                grouping,
                valueType.type(),
                Reduction.ByFunction.keyPreserving(keyType, result, function),
                keyType,
                result);
    }

    /** Adds a grouping that the engine computes in a table of {@code long} values. */
    private <R> KeyedDataSet<K, R> aggregateLongs(Aggregator aggregator) {
        String name = aggregator.name().toLowerCase(Locale.ROOT);
        options.requireNoCombiner(name);
        options.requireNoOrder(name);
        LazyType numbers = LazyType.of(Type.LONG);
        return grouped(options, numbers.type(), new Reduction.Aggregate(aggregator), keyType, numbers);
    }

    /**
     * Adds a grouping that computes any aggregates. Each task first turns its values into partial results.
     *
     * @param extra pairs of further partial results
     */
    private <R> KeyedDataSet<K, R> aggregated(
            String method, Aggregation aggregation, LazyType result, Optional<Node> extra) {
        options.requireNoOrder(method);
        job.use(this);
        Type<Object> keys = keyType.type();
        Node partials = new Node.Transformed(
                node,
                new Transform.Stateful("partial-aggregate", next -> new PartialAggregator(aggregation, keys, next)));
        job.nodes().add(partials, Optional.of(keyType), LazyType.of(aggregation));
        if (extra.isPresent()) {
            partials = new Node.Union(partials, extra.get());
            job.nodes().add(partials, Optional.of(keyType), LazyType.of(aggregation));
        }
        Reduction reduction = Reduction.ByFunction.keyPreserving(keyType, result, aggregation.reduce());
        Node grouping = options.withImpliedCombiner(method, aggregation.combine())
                .group(partials, keys, aggregation, reduction);
        return job.register(new PairDataSet<>(job, grouping, keyType, result));
    }

    /** Aggregates the values themselves into a result of the same type. */
    private KeyedDataSet<K, V> aggregateValues(Aggregator ofLongs, AggregateColumn.Kind kind) {
        Type<Object> values = valueType.type();
        return (Object) values == Type.LONG
                ? aggregateLongs(ofLongs)
                : aggregated(
                        kind.toString(),
                        Aggregation.ofValues(kind, values, AggregateColumn.classOf(values)),
                        valueType,
                        Optional.empty());
    }

    @Override
    public <R extends Record> DataSet<R> aggregate(Class<R> result, UnaryOperator<Aggregates<V>> aggregates) {
        Aggregation aggregation =
                Aggregation.ofRecords(Optional.of(keyType.type()), AggregateList.of(aggregates), Type.record(result));
        return this.<R>aggregated("aggregate", aggregation, LazyType.of(Type.record(result)), Optional.empty())
                .values();
    }

    /** Aggregates pairs that all have the same key. A generated pair makes sure that there is a result. */
    <R extends Record> DataSet<R> aggregateAll(K key, Class<R> result, UnaryOperator<Aggregates<V>> aggregates) {
        Aggregation aggregation =
                Aggregation.ofRecords(Optional.empty(), AggregateList.of(aggregates), Type.record(result));
        PairDataSet<K, Object> empty = (PairDataSet<K, Object>) job.generate(1)
                .map(
                        Erasure.<Type<K>>erase(keyType.type()),
                        aggregation,
                        (task, out) -> out.emit(key, aggregation.empty()));
        return this.<R>aggregated("aggregate", aggregation, LazyType.of(Type.record(result)), Optional.of(empty.use()))
                .values();
    }

    @Override
    public KeyedDataSet<K, V> sum() {
        Type<Object> values = valueType.type();
        SumType sums = (Object) values == Type.LONG ? null : SumType.of(values).orElse(null);
        if (sums == null) {
            return (Object) values instanceof RecordType<?> records
                    ? aggregated("sum", Aggregation.ofComponentSums(erase(records)), valueType, Optional.empty())
                    : aggregateValues(Aggregator.SUM, AggregateColumn.Kind.SUM);
        }
        options.requireNoOrder("sum");
        return grouped(
                options.withImpliedCombiner("sum", sums.combine()),
                sums,
                Reduction.ByFunction.keyPreserving(keyType, valueType, sums.reduce()),
                keyType,
                valueType);
    }

    @Override
    public KeyedDataSet<K, V> min() {
        return aggregateValues(Aggregator.MIN, AggregateColumn.Kind.MIN);
    }

    @Override
    public KeyedDataSet<K, V> max() {
        return aggregateValues(Aggregator.MAX, AggregateColumn.Kind.MAX);
    }

    @Override
    public KeyedDataSet<K, Long> count() {
        return aggregateLongs(Aggregator.COUNT);
    }

    @Override
    public KeyedDataSet<K, Double> average() {
        Aggregation mean = Aggregation.ofValues(AggregateColumn.Kind.AVERAGE, valueType.type(), Double.class);
        return aggregated("average", mean, LazyType.of(Type.DOUBLE), Optional.empty());
    }

    @Override
    public KeyedDataSet<K, V> top(int limit) {
        return top(limit, node, valueType);
    }

    @Override
    public <C> KeyedDataSet<K, V> top(int limit, MapFunction<? super V, ? extends C> order, C... type) {
        return top(limit, tagged(erase(order), LazyType.inferred(type)), valueType);
    }

    /** Keeps the greatest of values that are already {@link TaggedValue}s, and removes their tags. */
    <R> KeyedDataSet<K, R> topOfTagged(int limit, LazyType untagged) {
        return top(limit, node, untagged);
    }

    /** Keeps the first values of each key. */
    KeyedDataSet<K, V> firstValues(long count) {
        return reduced(
                options.withImpliedCombiner("limit", (key, values, out) -> emitFirst(count, values, out::emit)),
                valueType,
                (key, values, out) -> emitFirst(count, values, value -> out.emit(key, value)));
    }

    private static void emitFirst(long count, Values<Object> values, Consumer<Object> out) {
        Iterator<Object> all = values.iterator();
        for (long i = 0; i < count && all.hasNext(); i++) {
            out.accept(all.next());
        }
    }

    /** Drops many of the pairs whose key has occurred in the same task. It remembers a bounded number of keys. */
    KeyedDataSet<K, V> withFewerDuplicateKeys() {
        Type<Object> keys = keyType.type();
        return thenPairs(
                new Transform.Stateful("drop-duplicate-keys", next -> new DuplicateKeyFilter(keys, next)), valueType);
    }

    private <R> KeyedDataSet<K, R> top(int limit, Node candidates, LazyType result) {
        options.requireNoOrder("top");
        job.use(this);
        Type<Object> values = job.nodes().types(candidates).valueType();
        TopValues greatest = new TopValues(limit, values);
        Reduction reduction = Reduction.ByFunction.keyPreserving(keyType, result, greatest.reduce());
        Node top = options.withImpliedCombiner("top", greatest.combine())
                .group(candidates, keyType.type(), values, reduction);
        return job.register(new PairDataSet<>(job, top, keyType, result));
    }

    @Override
    public KeyedDataSet<K, V> first() {
        return reduced(
                options.withImpliedCombiner(
                        "first",
                        (key, values, out) -> out.emit(values.iterator().next())),
                valueType,
                (key, values, out) -> out.emit(key, values.iterator().next()));
    }

    @Override
    public KeyedDataSet<K, V> reduce(MergeFunction<V> merge) {
        MergeFunction<Object> function = erase(merge);
        return reduced(
                options.withImpliedCombiner("reduce", (key, values, out) -> out.emit(merged(values, function))),
                valueType,
                (key, values, out) -> out.emit(key, merged(values, function)));
    }

    private static Object merged(Values<Object> values, MergeFunction<Object> merge) throws Exception {
        Iterator<Object> all = values.iterator();
        Object result = all.next();
        while (all.hasNext()) {
            result = FunctionResults.requireNonNull("merge", merge.merge(result, all.next()));
        }
        return result;
    }

    @Override
    public <K2, V2> KeyedDataSet<K2, V2> reduce(
            Type<K2> resultKey, Type<V2> result, ReduceFunction<K, V, K2, V2> function) {
        LazyType key = LazyType.of(resultKey).asKey();
        LazyType value = LazyType.of(result);
        return grouped(
                options, valueType.type(), new Reduction.ByFunction(key, value, erase(function), false), key, value);
    }

    @Override
    public <R> KeyedDataSet<K, R> mapGroups(BiMapFunction<? super K, Values<V>, ? extends R> function, R... type) {
        BiMapFunction<Object, Values<Object>, Object> group = erase(function);
        return reduced(
                options,
                LazyType.inferred(type),
                (key, values, out) ->
                        out.emit(key, FunctionResults.requireNonNull("mapGroups", group.map(key, values))));
    }

    @Override
    public <R> KeyedDataSet<K, R> flatMapGroups(
            BiMapFunction<? super K, Values<V>, ? extends Iterable<? extends R>> function, R... type) {
        BiMapFunction<Object, Values<Object>, Iterable<Object>> group = erase(function);
        return reduced(options, LazyType.inferred(type), (key, values, out) -> {
            for (Object result : FunctionResults.requireNonNull("flatMapGroups", group.map(key, values))) {
                out.emit(key, FunctionResults.requireNonNull("flatMapGroups", result));
            }
        });
    }

    @Override
    public KeyedDataSet<K, V> sorted() {
        return job.register(new PairDataSet<>(job, sortedByKey(), keyType, valueType));
    }

    /** Marks this data set as used, and returns the node of its pairs after a shuffle. */
    Node sortedByKey() {
        job.use(this);
        return sortedNode();
    }

    <W, R> KeyedDataSet<K, R> joined(KeyedDataSet<K, W> other, LazyType result, Join.GroupMatcher matcher) {
        return joined(other, result, matcher, CallSite.current());
    }

    <W, R> KeyedDataSet<K, R> joined(
            KeyedDataSet<K, W> other, LazyType result, Join.GroupMatcher matcher, CallSite call) {
        PairDataSet<K, W> build = (PairDataSet<K, W>) other;
        options.requireDefault();
        build.options.requireDefault();
        job.use(this);
        job.use(build);
        Join join = new Join(keyType.type(), valueType.type(), build.keyType.type(), build.valueType.type());
        Node joined = join.group(
                node, build.node, Reduction.ByFunction.keyPreserving(keyType, result, new Join.JoinReducer(matcher)));
        job.nodes().add(joined, Optional.of(keyType), result, call);
        return job.register(new PairDataSet<>(job, joined, keyType, result));
    }

    @Override
    public <W, R> KeyedDataSet<K, R> join(
            KeyedDataSet<K, W> other, BiMapFunction<? super V, ? super W, ? extends R> function, R... type) {
        return joined(
                other, LazyType.inferred(type), new ValueJoin(ValueJoin.Kind.INNER, erase(function), false, true));
    }

    @Override
    public <W, R> KeyedDataSet<K, R> flatJoin(
            KeyedDataSet<K, W> other,
            BiMapFunction<? super V, ? super W, ? extends Iterable<? extends R>> function,
            R... type) {
        return joined(other, LazyType.inferred(type), new ValueJoin(ValueJoin.Kind.INNER, erase(function), true, true));
    }

    @Override
    public <W, R> KeyedDataSet<K, R> leftJoin(
            KeyedDataSet<K, W> other, BiMapFunction<? super V, Optional<W>, ? extends R> function, R... type) {
        return joined(other, LazyType.inferred(type), new ValueJoin(ValueJoin.Kind.LEFT, erase(function), false, true));
    }

    @Override
    public <W, R> KeyedDataSet<K, R> cogroup(
            KeyedDataSet<K, W> other, BiMapFunction<Values<V>, List<W>, ? extends R> function, R... type) {
        BiMapFunction<Values<Object>, List<Object>, Object> groups = erase(function);
        return joined(other, LazyType.inferred(type), (left, right, out) -> out.accept(groups.map(left, right)));
    }

    @Override
    public KeyedDataSet<K, V> iterate(
            int maxIterations, BiMapFunction<KeyedDataSet<K, V>, Iteration, KeyedDataSet<K, V>> body) {
        IterationBuilder loop = new IterationBuilder(job, use(), maxIterations);
        PairDataSet<K, V> last = (PairDataSet<K, V>)
                loop.run(body, job.register(new PairDataSet<K, V>(job, loop.input(), keyType, valueType)));
        loop.requireSame(keyType, last.keyType);
        loop.requireSame(valueType, last.valueType);
        return job.register(new PairDataSet<>(job, loop.end(last.use()), keyType, valueType));
    }

    @Override
    public Broadcast<Map<K, V>> toMap() {
        return job.addBroadcastValue(new BroadcastValue.Collected<>(use(), this::asMap, job.nodes()));
    }

    private Map<K, V> asMap(List<Object> pairs) {
        Type<Object> keys = keyType.type();
        List<Map.Entry<K, V>> entries = pairs.stream()
                .map(pair -> Map.<K, V>entry(erase(((Pair) pair).key()), erase(((Pair) pair).value())))
                .toList();
        return new EncodedKeyMap<>(keys.name(), keys::encode, entries, key -> {
            throw new JobDefinitionException("toMap() has two values for the key " + Encoding.quote(keys, key)
                    + ": reduce them to one value first");
        });
    }

    /** Broadcasts the value of the only pair, or {@code none} if the data set is empty. */
    Broadcast<V> onlyValue(V none) {
        return job.addBroadcastValue(new BroadcastValue.Collected<>(
                use(), all -> all.isEmpty() ? none : erase(((Pair) all.get(0)).value()), job.nodes()));
    }

    @Override
    public void writeText() {
        checkText();
        job.addSink(SinkNode.of(use(), Optional.of(types()), OutputSpec.TEXT));
    }

    @Override
    public void writeText(String output) {
        checkText();
        job.addSink(SinkNode.named(use(), job.namedOutput(output), types(), OutputSpec.NAMED_TEXT));
    }

    @Override
    public void writeTextBy(BiMapFunction<? super K, ? super V, String> name) {
        BiMapFunction<Object, Object, String> function = erase(name);
        checkText();
        MapFunction<Object, String> ofPair = element -> {
            Pair pair = (Pair) element;
            return function.map(pair.key(), pair.value());
        };
        job.addDynamicSink(use(), ofPair, types());
    }

    private void checkText() {
        keyType.checkText(false);
        valueType.checkText(true);
    }

    @Override
    public void writeKeys() {
        keys().writeText();
    }

    @Override
    public void writeValues() {
        values().writeText();
    }

    @Override
    public void writeRaw() {
        values().writeRaw();
    }

    @Override
    public void discard() {
        job.addSink(SinkNode.of(use(), Optional.empty(), OutputSpec.NONE));
    }

    @Override
    public void save(String name) {
        job.save(use(), types(), new SaveTarget(name, false));
    }

    @Override
    public void append(String name) {
        job.save(use(), types(), new SaveTarget(name, true));
    }
}
