package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.Aggregates;
import dev.jangada.api.Broadcast;
import dev.jangada.api.Command;
import dev.jangada.api.DataSet;
import dev.jangada.api.Iteration;
import dev.jangada.api.KeyValue;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.KeyedJoined;
import dev.jangada.api.Order;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Partitioner;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.RecordComparisons;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.EncodedKeyMap;
import dev.jangada.common.type.KeyValueType;
import dev.jangada.formats.StandardFormats;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.aggregate.AggregateColumn;
import dev.jangada.planner.aggregate.AggregateList;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.check.CheckedMerge;
import dev.jangada.planner.check.CombinerCheck;
import dev.jangada.planner.check.Replay;
import dev.jangada.planner.check.StateCheck;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.GroupingOptions;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SaveTarget;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.join.CoPartitioning;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.DuplicateKeyFilter;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.PipeTransforms;
import dev.jangada.planner.transform.TaggedValue;
import dev.jangada.planner.transform.Transform;
import dev.jangada.planner.types.MissingValues;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.loader.Signatures;
import java.util.AbstractMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Implements {@link KeyedDataSet} by adding nodes to the job graph. It carries the options for the next grouping. */
final class PairDataSet<K, V> implements KeyedDataSet<K, V> {
    private static final String SORT_ALL =
            "map((key, value) -> new KeyValue<>(key, value)).orderBy(by -> by.desc(KeyValue::value)).limit(n)";

    private final GraphBuilder job;
    private final Node node;
    private final LazyType keyType;
    private final LazyType valueType;
    private final GroupingOptions options;
    /** The grouping that only partitions and sorts the pairs. It is created on first use. */
    private @Nullable Node sortedNode;
    /** The loop in whose body {@link #sortedNode} was created. The node cannot be used outside that body. */
    private int sortedNodeLoop = BroadcastValue.NO_LOOP;

    /** Whether an aggregation has left one value for each key. It is set directly after construction. */
    private boolean hasOneValuePerKey;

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
    Node use() {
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
            sortedNode = group(options, node, valueType.type(), identity);
            job.nodes().add(sortedNode, Optional.of(keyType), valueType);
        }
        return sortedNode;
    }

    private static <K, R> PairDataSet<K, R> marked(boolean hasOneValuePerKey, KeyedDataSet<K, R> result) {
        PairDataSet<K, R> pairs = (PairDataSet<K, R>) result;
        pairs.hasOneValuePerKey = hasOneValuePerKey;
        return pairs;
    }

    /** In Spark these methods look at all pairs together. Here they would do nothing, so the user expects that. */
    private void requireSeveralValuesPerKey(String method, String remedy) {
        if (hasOneValuePerKey) {
            throw new JobDefinitionException(CallSite.current() + " finds the " + method
                    + " for each key, but each key has only one value here. To look at all pairs together, use "
                    + remedy);
        }
    }

    /** Returns whether keys that are equal may be written differently, as the decimals 1.0 and 1.00 are. */
    private boolean hasKeyForms() {
        return keyType.type().asKey() != keyType.type();
    }

    private Node group(GroupingOptions grouping, Node pairs, Type<Object> values, Reduction reduction) {
        RecordComparisons.check(keyType.type(), false);
        return hasKeyForms()
                ? new KeyForms(keyType, values).group(job.nodes(), grouping, pairs, reduction)
                : grouping.group(pairs, keyType.type(), values, reduction);
    }

    <R> PairDataSet<K, R> thenPairs(Transform transform, LazyType result) {
        return marked(
                hasOneValuePerKey && CoPartitioning.preservesKeys(transform),
                job.register(new PairDataSet<K, R>(job, new Node.Transformed(use(), transform), keyType, result)));
    }

    <R> RecordDataSet<R> thenRecords(Transform transform, LazyType result) {
        return job.register(new RecordDataSet<>(job, new Node.Transformed(use(), transform), result));
    }

    @Override
    public KeyedDataSet<K, V> named(String name) {
        job.nodes().setName(node, name, !options.equals(GroupingOptions.DEFAULT));
        return this;
    }

    @Override
    public KeyedDataSet<K, V> cache() {
        job.cache(node, "");
        return this;
    }

    @Override
    public KeyedDataSet<K, V> cache(String version) {
        job.cache(node, GraphBuilder.checkVersion(version));
        return this;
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
    public <W> KeyedDataSet<K, W> mapValues(MapFunction<? super V, ? extends W> function) {
        valueType.learnFrom(function);
        return thenPairs(new Transform.MapValues(erase(function)), LazyType.resultOf(function));
    }

    @Override
    public <R> DataSet<R> map(BiMapFunction<? super K, ? super V, ? extends R> function) {
        BiMapFunction<Object, Object, Object> both = erase(function);
        return thenRecords(
                new Transform.Map(element -> {
                    Pair pair = (Pair) element;
                    return both.map(pair.key(), pair.value());
                }),
                LazyType.resultOf(function));
    }

    @Override
    public <R> DataSet<R> flatMap(BiMapFunction<? super K, ? super V, ? extends Iterable<? extends R>> function) {
        BiMapFunction<Object, Object, Iterable<Object>> both = erase(function);
        MapFunction<Object, Iterable<Object>> each = element -> {
            Pair pair = (Pair) element;
            return both.map(pair.key(), pair.value());
        };
        return thenRecords(new Transform.Expand(each), LazyType.elementOf(function));
    }

    @Override
    public DataSet<K> keys() {
        return thenRecords(Pair.KEYS, keyType.asValue());
    }

    @Override
    public DataSet<V> values() {
        return thenRecords(Pair.VALUES, valueType);
    }

    @Override
    public PairDataSet<K, V> returns(Type<K> keys, Type<V> values) {
        PairDataSet<K, V> pairs = valueType.trySet(values)
                ? this
                : thenPairs(new Transform.MapValues(KnownFunctions.ITSELF), LazyType.of(values));
        Type<Object> stored = LazyType.of(keys).asStoredKey().type();
        return stored == NullableKeyType.plain(keyType.type()) ? pairs : pairs.withKeys(stored);
    }

    /**
     * Returns the pairs with another encoding of their keys. The planner then knows that their partitioning is lost.
     */
    private PairDataSet<K, V> withKeys(Type<?> keys) {
        if (keys == keyType.type()) {
            return this;
        }
        LazyType encoded = LazyType.of(keys);
        keyType.passesTo(encoded);
        Node pairs = new Node.Transformed(use(), new Transform.ToPairs(Pair.EMIT, encoded, valueType));
        return job.register(new PairDataSet<>(job, pairs, encoded, valueType));
    }

    @Override
    public DataSet<String> pipe(String... words) {
        return pipe(Command.of(words));
    }

    @Override
    public DataSet<String> pipe(Command command) {
        checkText();
        String callSite = CallSite.current().toString();
        return thenRecords(
                PipeTransforms.ofPairs(command, keyType.type(), valueType.type(), callSite), LazyType.of(Type.STRING));
    }

    @Override
    public KeyedDataSet<K, V> union(KeyedDataSet<K, V> other) {
        PairDataSet<K, V> second = (PairDataSet<K, V>) other;
        second.keyType.passesTo(keyType);
        Node both = new Node.Union(use(), second.use());
        return job.register(new PairDataSet<>(job, both, keyType, valueType.unitedWith(second.valueType)));
    }

    private PairDataSet<K, V> with(GroupingOptions grouping) {
        job.use(this);
        return marked(hasOneValuePerKey, job.register(new PairDataSet<K, V>(job, node, keyType, valueType, grouping)));
    }

    @Override
    public KeyedDataSet<K, V> partitionBy(Partitioner<? super K> partitioner) {
        return with(options.partitionedBy(new Partitioning.ByFunction(erase(partitioner))));
    }

    /**
     * Sends all pairs to one partition. Global operators such as {@code broadcastReduce} use this with a constant key.
     */
    PairDataSet<K, V> inSinglePartition() {
        return with(options.partitionedBy(new Partitioning.SinglePartition()));
    }

    @Override
    public KeyedDataSet<K, V> partitionByRange() {
        return with(options.partitionedBy(new Partitioning.ByRange()));
    }

    @Override
    public <C> KeyedDataSet<K, V> sortValuesBy(MapFunction<? super V, ? extends C> order) {
        return orderValuesBy(by -> by.asc(order));
    }

    @Override
    public KeyedDataSet<K, V> orderValuesBy(UnaryOperator<Order<V>> order) {
        GroupingOptions ordered = options.ordered();
        return marked(
                hasOneValuePerKey,
                job.register(new PairDataSet<K, V>(job, tagged(order), keyType, valueType, ordered)));
    }

    /** Computes the sort key of each value in a separate node, so that it runs once even with several consumers. */
    private Node tagged(UnaryOperator<Order<V>> order) {
        SortOrder<V> keys = SortOrder.of(order);
        job.use(this);
        return job.nodes().withSortKey(node, keys, keys.signature());
    }

    @Override
    public KeyedDataSet<K, V> combine(CombineFunction<K, V> function) {
        return with(options.combinedBy(erase(function)));
    }

    /** Adds a grouping. The values are encoded with {@code values} during the shuffle. */
    private <K2, V2> PairDataSet<K2, V2> grouped(
            GroupingOptions grouping, Type<Object> values, Reduction reduction, LazyType resultKey, LazyType result) {
        job.use(this);
        return job.register(new PairDataSet<>(job, group(grouping, node, values, reduction), resultKey, result));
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

    /** Adds a grouping that computes aggregates of the values. */
    private <R> KeyedDataSet<K, R> aggregated(String method, Aggregation aggregation, LazyType result) {
        return aggregated(method, node, aggregation, result);
    }

    private <R> KeyedDataSet<K, R> aggregated(String method, Node pairs, Aggregation ofValues, LazyType result) {
        options.requireNoOrder(method);
        job.use(this);
        RecordComparisons.check(keyType.type(), false);
        Aggregation aggregation = hasKeyForms() ? ofValues.keepingKeyForms(keyType.type()) : ofValues;
        // With forms, the results are not stored in the encoding by which they were partitioned.
        Reduction reduction = new Reduction.Aggregate(
                valueType, new Reduction.ByFunction(keyType, result, aggregation.reduce(), !hasKeyForms()));
        Node.GroupingInput input = new Node.GroupingInput(
                pairs, hasKeyForms() ? (pair, out) -> out.emit(((Pair) pair).key(), pair) : Pair.EMIT);
        ShuffleSpec spec = new ShuffleSpec(
                keyType.type().asKey(),
                aggregation,
                options.partitioning(),
                options.withImpliedCombiner(method, aggregation.combine()).combiner());
        Node grouping = new Node.Grouping(List.of(input), spec, reduction);
        return marked(true, job.register(new PairDataSet<K, R>(job, grouping, keyType, result)));
    }

    /** Aggregates the values themselves into a result of the same type. */
    private KeyedDataSet<K, V> aggregateValues(AggregateColumn.Kind kind) {
        return aggregated(kind.toString(), Aggregation.ofValues(kind, valueType.type()), valueType);
    }

    @Override
    public <R> DataSet<R> aggregate(Class<R> result, UnaryOperator<Aggregates<V>> aggregates) {
        List<AggregateColumn> columns = columns(aggregates);
        Aggregation aggregation = Aggregation.ofRecords(Optional.of(keyType.type()), columns, Type.record(result));
        Node pairs = DistinctCounts.withMarkers(job, node, keyType, valueType, columns);
        LazyType records = LazyType.of(Type.record(result));
        return RecordDataSet.unordered(this.<R>aggregated("aggregate", pairs, aggregation.countingMarkers(), records)
                .values());
    }

    @Override
    public <R> KeyedDataSet<K, R> aggregate(AggregateFunction<? super V, ?, R> function) {
        LazyType result = LazyType.declared(Signatures.declaredResult(function, "finish"), function);
        return aggregated("aggregate", Aggregation.of(erase(function), valueType, job::allowsExtraCalls), result);
    }

    private List<AggregateColumn> columns(UnaryOperator<Aggregates<V>> aggregates) {
        List<AggregateColumn> columns = AggregateList.of(aggregates, job::allowsExtraCalls);
        columns.stream()
                .filter(column ->
                        column.kind() == AggregateColumn.Kind.MIN || column.kind() == AggregateColumn.Kind.MAX)
                .forEach(column -> RecordComparisons.check(column.type(), true));
        return columns;
    }

    /** Aggregates pairs that all have the same key. A generated pair makes sure that there is a result. */
    <R> DataSet<R> aggregateAll(K key, Class<R> result, UnaryOperator<Aggregates<V>> aggregates) {
        List<AggregateColumn> columns = columns(aggregates);
        Aggregation aggregation =
                Aggregation.ofAll(columns, Type.record(result)).countingMarkers();
        Node pairs = DistinctCounts.withMarkers(job, node, keyType, valueType, columns);
        PairDataSet<K, Object> empty = (PairDataSet<K, Object>) job.generate(1)
                .flatMapToPairs(
                        Erasure.<Type<K>>erase(keyType.type()),
                        aggregation,
                        (task, out) -> out.emit(key, aggregation.empty()));
        Node both = new Node.Union(pairs, empty.use());
        job.nodes().add(both, Optional.of(keyType), LazyType.of(aggregation));
        return this.<R>aggregated("aggregate", both, aggregation, LazyType.of(Type.record(result)))
                .values();
    }

    @Override
    public KeyedDataSet<K, V> sum() {
        return (Object) valueType.type() instanceof RecordType<?> records
                ? aggregated("sum", Aggregation.ofComponentSums(erase(records)), valueType)
                : aggregateValues(AggregateColumn.Kind.SUM);
    }

    @Override
    public KeyedDataSet<K, V> min() {
        requireSeveralValuesPerKey("smallest value", SORT_ALL);
        valueType.sorted();
        return aggregateValues(AggregateColumn.Kind.MIN);
    }

    @Override
    public KeyedDataSet<K, V> max() {
        requireSeveralValuesPerKey("largest value", SORT_ALL);
        valueType.sorted();
        return aggregateValues(AggregateColumn.Kind.MAX);
    }

    @Override
    public KeyedDataSet<K, Long> count() {
        requireSeveralValuesPerKey("number of values", "keys().count()");
        return aggregated("count", Aggregation.ofCount(), LazyType.of(Type.LONG));
    }

    @Override
    public KeyedDataSet<K, Double> average() {
        Aggregation mean = Aggregation.ofValues(AggregateColumn.Kind.AVERAGE, valueType.type());
        return aggregated("average", mean, LazyType.of(Type.DOUBLE));
    }

    @Override
    public KeyedDataSet<K, V> top(int limit) {
        requireSeveralValuesPerKey("largest values", SORT_ALL);
        return top(limit, node, valueType.sorted(), true);
    }

    @Override
    public <C> KeyedDataSet<K, V> top(int limit, MapFunction<? super V, ? extends C> order) {
        requireSeveralValuesPerKey("largest values", SORT_ALL);
        return top(limit, tagged(by -> by.asc(order)), valueType, true);
    }

    /** Keeps the smallest of values that are already {@link TaggedValue}s, and removes their tags. */
    <R> KeyedDataSet<K, R> firstOfTagged(int limit, LazyType untagged) {
        return top(limit, node, untagged, false);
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
    PairDataSet<K, V> withFewerDuplicateKeys() {
        Type<Object> keys = keyType.type();
        return thenPairs(
                new Transform.Stateful("drop-duplicate-keys", next -> new DuplicateKeyFilter(keys, next)), valueType);
    }

    private <R> KeyedDataSet<K, R> top(int limit, Node candidates, LazyType result, boolean keepsLargest) {
        Aggregation best =
                Aggregation.ofTop(limit, job.nodes().types(candidates).valueType(), keepsLargest);
        return marked(false, this.<R>aggregated("top", candidates, best, result));
    }

    @Override
    public KeyedDataSet<K, V> first() {
        requireSeveralValuesPerKey("first value", SORT_ALL);
        if (!options.isOrdered()) {
            return marked(false, this.<V>aggregated("first", Aggregation.ofFirst(valueType.type()), valueType));
        }
        return reduced(
                options.withImpliedCombiner(
                        "first",
                        (key, values, out) -> out.emit(values.iterator().next())),
                valueType,
                (key, values, out) -> out.emit(key, values.iterator().next()));
    }

    @Override
    public KeyedDataSet<K, V> reduce(MergeFunction<V> merge) {
        // Sorted values are not combined, so they are merged one by one, and the function need not be associative.
        boolean combines = !options.isOrdered();
        CheckedMerge checked =
                new CheckedMerge(erase(merge), valueType.type(), () -> combines && job.allowsExtraCalls());
        options.requireNoCombiner("reduce");
        return combines
                ? aggregated("reduce", Aggregation.of(checked, valueType.type()), valueType)
                : marked(true, reduced(options, valueType, (key, values, out) -> out.emit(key, checked.merge(values))));
    }

    @Override
    public <K2, V2> KeyedDataSet<K2, V2> reduceGroups(
            Type<K2> resultKey, Type<V2> result, ReduceFunction<K, V, K2, V2> function) {
        LazyType key = LazyType.of(resultKey).asStoredKey();
        LazyType value = LazyType.of(result);
        return grouped(
                checkedBy(Replay.of(erase(function), key, value)),
                valueType.type(),
                new Reduction.ByFunction(
                        key, value, StateCheck.around(erase(function), key, value, job.isNextNodeExpensive()), false),
                key,
                value);
    }

    @Override
    public <R> KeyedDataSet<K, R> mapGroups(BiMapFunction<? super K, Values<V>, ? extends R> function) {
        BiMapFunction<Object, Values<Object>, Object> group = erase(checked(erase(function)));
        return marked(
                true,
                reduced(
                        checkedBy(Replay.of(erase(function))),
                        LazyType.resultOf(function),
                        (key, values, out) ->
                                out.emit(key, FunctionResults.requireNonNull("mapGroups", group.map(key, values)))));
    }

    @Override
    public <R> KeyedDataSet<K, R> flatMapGroups(
            BiMapFunction<? super K, Values<V>, ? extends Iterable<? extends R>> function) {
        BiMapFunction<Object, Values<Object>, Iterable<Object>> group = erase(checked(erase(function)));
        return reduced(checkedBy(Replay.of(erase(function))), LazyType.elementOf(function), (key, values, out) -> {
            for (Object result : FunctionResults.requireNonNull("flatMapGroups", group.map(key, values))) {
                out.emit(key, FunctionResults.requireNonNull("flatMapGroups", result));
            }
        });
    }

    @Override
    public KeyedDataSet<K, V> sortByKey() {
        return partitionByRange().sortWithinPartitions();
    }

    @Override
    public KeyedDataSet<K, V> sortWithinPartitions() {
        return marked(
                hasOneValuePerKey,
                job.register(new PairDataSet<K, V>(job, sortedByKey(), keyType.sorted(), valueType)));
    }

    /** Marks this data set as used, and returns the node of its pairs after a shuffle. */
    Node sortedByKey() {
        job.use(this);
        return sortedNode();
    }

    /** Returns the options with a check that their combiner does not change the results of a reduction. */
    private GroupingOptions checkedBy(Replay reduction) {
        if (options.combiner().isEmpty()) {
            return options;
        }
        CombinerCheck check = new CombinerCheck(options.combiner().get(), reduction, job::allowsExtraCalls);
        return new GroupingOptions(options.partitioning(), options.isOrdered(), Optional.of(check));
    }

    /** Adds the check for remembered records to the function of a group or a join. */
    BiMapFunction<Object, Object, Object> checked(BiMapFunction<Object, Object, Object> function) {
        return StateCheck.around(function, job.isNextNodeExpensive());
    }

    GraphBuilder job() {
        return job;
    }

    LazyType valueType() {
        return valueType;
    }

    boolean hasErasedKeys() {
        options.requireDefault();
        return keyType.isErased();
    }

    boolean mayHaveMissingKeys() {
        return MissingValues.mayOccur(keyType.type());
    }

    PairDataSet<K, V> withoutMissingKeys() {
        options.requireDefault();
        return mayHaveMissingKeys() ? thenPairs(new Transform.Filter(KnownFunctions.HAS_KEY), valueType) : this;
    }

    <R> KeyedDataSet<K, R> joined(PairDataSet<K, ?> other, LazyType result, Join.GroupMatcher matcher, CallSite call) {
        options.requireDefault();
        other.options.requireDefault();
        RecordComparisons.check(keyType.isErased() ? other.keyType.type() : keyType.type(), false);
        if (!hasKeyForms() && (matcher instanceof ValueJoin || !other.hasKeyForms())) {
            return joinedByEncoding(other, result, matcher, call);
        }
        LazyType keys = hasKeyForms() ? keyType : other.keyType;
        Transform addKey = new Transform.Map(pair -> new Pair(((Pair) pair).key(), keyValue(pair)));
        Node joined = thenPairs(addKey, KeyForms.withKey(keys, valueType))
                .joinedByEncoding(
                        other.thenPairs(addKey, KeyForms.withKey(keys, other.valueType)),
                        KeyForms.withKey(keys, result),
                        KeyForms.joining(matcher),
                        call)
                .use();
        return job.register(new PairDataSet<>(job, new Node.Transformed(joined, KeyForms.RESTORE_KEY), keys, result));
    }

    private <R> PairDataSet<K, R> joinedByEncoding(
            PairDataSet<K, ?> other, LazyType result, Join.GroupMatcher matcher, CallSite call) {
        JoinKeys.Encodings both = JoinKeys.encodings(keyType.type(), other.keyType.type(), matcher);
        PairDataSet<K, ?> probe = withKeys(both.left());
        PairDataSet<K, ?> build = other.withKeys(both.right());
        if (!(matcher instanceof ValueJoin)) {
            build.keyType.passesTo(probe.keyType);
        }
        job.use(probe);
        job.use(build);
        LazyType keys = probe.keyType;
        Join join = new Join(keys.type(), valueType.type(), build.keyType.type(), build.valueType.type());
        Node joined = join.group(
                probe.node,
                build.node,
                Reduction.ByFunction.keyPreserving(
                        keys, result, new Join.JoinReducer(matcher, build.valueType.type())));
        job.nodes().add(joined, Optional.of(keys), result, call);
        return job.register(new PairDataSet<>(job, joined, keys, result));
    }

    @Override
    public <W> KeyedJoined<K, V, W> join(KeyedDataSet<K, W> other) {
        return new PairJoin<>(this, (PairDataSet<K, W>) other, PairJoin.Kind.INNER, true);
    }

    @Override
    public <W> KeyedJoined<K, V, Optional<W>> leftJoin(KeyedDataSet<K, W> other) {
        return new PairJoin<>(this, (PairDataSet<K, W>) other, PairJoin.Kind.LEFT, true);
    }

    @Override
    public <W> KeyedJoined<K, Optional<V>, Optional<W>> fullJoin(KeyedDataSet<K, W> other) {
        return new PairJoin<>(this, (PairDataSet<K, W>) other, PairJoin.Kind.FULL, true);
    }

    @Override
    public <W> KeyedJoined<K, Values<V>, List<W>> cogroup(KeyedDataSet<K, W> other) {
        return new PairJoin<>(this, (PairDataSet<K, W>) other, PairJoin.Kind.COGROUP, true);
    }

    @Override
    public <W> KeyedDataSet<K, V> semiJoin(KeyedDataSet<K, W> other) {
        return PairJoin.filtered(this, (PairDataSet<K, W>) other, ValueJoin.Kind.SEMI, true);
    }

    @Override
    public <W> KeyedDataSet<K, V> antiJoin(KeyedDataSet<K, W> other) {
        return PairJoin.filtered(this, (PairDataSet<K, W>) other, ValueJoin.Kind.ANTI, true);
    }

    @Override
    public KeyedDataSet<K, V> iterate(
            int maxIterations, BiMapFunction<KeyedDataSet<K, V>, Iteration, KeyedDataSet<K, V>> body) {
        IterationBuilder loop = new IterationBuilder(job, use(), maxIterations);
        PairDataSet<K, V> last = (PairDataSet<K, V>)
                loop.run(body, job.register(new PairDataSet<K, V>(job, loop.input(), keyType, valueType)));
        Type<Object> first = NullableKeyType.plain(keyType.type());
        Type<Object> end = NullableKeyType.plain(last.keyType.type());
        if (valueType.isErased() != last.valueType.isErased()
                || keyType.isErased() != last.keyType.isErased()
                || (first.asKey() == end.asKey() && first != end)) {
            last = last.returns(erase(first), erase(valueType.type()));
        }
        loop.requireSame(keyType, last.keyType);
        last.keyType.passesTo(keyType);
        loop.requireSame(valueType, last.valueType);
        return job.register(new PairDataSet<>(job, loop.end(last.use()), keyType, valueType));
    }

    @Override
    public Broadcast<Map<K, V>> broadcastMap() {
        RecordComparisons.check(keyType.type(), false);
        return job.addBroadcastValue(new BroadcastValue.Collected<>(use(), this::asMap, job.nodes()));
    }

    private Map<K, V> asMap(List<Object> pairs) {
        Type<Object> keys = keyType.type().asKey();
        List<Map.Entry<K, V>> entries = pairs.stream()
                .<Map.Entry<K, V>>map(
                        pair -> new AbstractMap.SimpleEntry<>(erase(((Pair) pair).key()), erase(((Pair) pair).value())))
                .toList();
        return new EncodedKeyMap<>(keys.name(), keys::encode, entries, key -> {
            throw new JobDefinitionException("broadcastMap() has two values for the key " + Encoding.quote(keys, key)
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
    public void write(WriteFormat<? super KeyValue<K, V>> format) {
        if ((Object) format == TextWriteFormat.LINES) {
            writeText();
        } else if ((Object) format instanceof StandardFormats.TextByName<?> byName) {
            MapFunction<Object, String> name = erase(byName.name());
            checkText();
            job.addDynamicSink(use(), pair -> name.map(keyValue(pair)), types());
        } else {
            asRecords(format).write(format);
        }
    }

    @Override
    public void write(WriteFormat<? super KeyValue<K, V>> format, String output) {
        if ((Object) format == TextWriteFormat.LINES) {
            writeText(output);
        } else {
            asRecords(format).write(format, output);
        }
    }

    private DataSet<KeyValue<K, V>> asRecords(Object format) {
        if (format == TextWriteFormat.RAW) {
            throw new JobDefinitionException(
                    "FixedLength.output() does not write pairs: call keys() or values() first");
        }
        return thenRecords(
                new Transform.Map(PairDataSet::keyValue),
                LazyType.of(new KeyValueType(keyType.type(), valueType.type())));
    }

    private static KeyValue<Object, Object> keyValue(Object pair) {
        return new KeyValue<>(((Pair) pair).key(), ((Pair) pair).value());
    }

    private void checkText() {
        keyType.checkText(false);
        valueType.checkText(true);
    }

    @Override
    public void discard() {
        job.addSink(SinkNode.of(use(), Optional.empty(), OutputSpec.NONE));
    }

    @Override
    public void save(String name) {
        save(new SaveTarget(name, false));
    }

    @Override
    public void append(String name) {
        save(new SaveTarget(name, true));
    }

    private void save(SaveTarget target) {
        Type<Object> keys = keyType.type();
        Transform check = new Transform.Filter(pair -> {
            Encoding.requireKeyForm(keys, ((Pair) pair).key(), "it is a key of a data set: keep it in the value");
            return true;
        });
        PairDataSet<K, V> pairs = (hasKeyForms() ? this.<V>thenPairs(check, valueType) : this).withKeys(keys.asKey());
        Node saved = pairs.use();
        job.save(saved, job.nodes().typesWithoutNull(saved), target);
    }
}
