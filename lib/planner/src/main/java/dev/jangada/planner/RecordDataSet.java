package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.Aggregates;
import dev.jangada.api.Broadcast;
import dev.jangada.api.Command;
import dev.jangada.api.DataSet;
import dev.jangada.api.Iteration;
import dev.jangada.api.Joined;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Order;
import dev.jangada.api.Resources;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.WritesRows;
import dev.jangada.formats.StandardFormats;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.check.StateCheck;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.GroupingOptions;
import dev.jangada.planner.graph.Lineage;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Reduction;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.shuffle.SortOrder;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.LimitOperator;
import dev.jangada.planner.transform.NamedOutputRecord;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.PartitionOperator;
import dev.jangada.planner.transform.PipeTransforms;
import dev.jangada.planner.transform.Requirement;
import dev.jangada.planner.transform.Sampler;
import dev.jangada.planner.transform.Transform;
import dev.jangada.usercode.CallSite;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link DataSet} by adding nodes to the job graph. */
final class RecordDataSet<T> implements DataSet<T> {
    /** The key under which all records form one group. */
    private static final Long ONLY_KEY = 0L;

    private final GraphBuilder job;
    private final LazyType type;

    /** Returns the node. The nodes of a sort are created on first use, because {@link #limit} does not need them. */
    private final Supplier<Node> node;

    /** Set if this data set is the result of {@link #orderBy}. */
    private final @Nullable PendingSort sort;

    /** The reads whose unchanged records make up this data set; empty if a function may have created them. */
    private List<Node.Read> origins = List.of();

    RecordDataSet(GraphBuilder job, Node node, LazyType type) {
        this.job = job;
        this.node = () -> node;
        this.type = type;
        this.sort = null;
        this.origins = node instanceof Node.Read read ? List.of(read) : origins;
        job.nodes().add(node, Optional.empty(), type);
    }

    private RecordDataSet(GraphBuilder job, PendingSort sort, LazyType type) {
        this.job = job;
        this.node = sort::sorted;
        this.type = type;
        this.sort = sort;
    }

    /** Marks this data set as used and returns its node. */
    Node use() {
        job.use(this);
        return node.get();
    }

    /** Notes that a result has only records of this data set, and returns it. */
    private DataSet<T> unchanged(DataSet<T> result) {
        ((RecordDataSet<T>) result).origins = origins;
        return result;
    }

    /** Notes that the API promises no order of a result, and returns it. */
    static <R> DataSet<R> unordered(DataSet<R> result) {
        RecordDataSet<R> records = (RecordDataSet<R>) result;
        records.job.nodes().promiseNoOrder(records.node.get());
        return result;
    }

    ElementTypes types() {
        return new ElementTypes(Optional.empty(), type.type());
    }

    private <R> RecordDataSet<R> then(Transform transform, LazyType next) {
        return job.register(new RecordDataSet<>(job, new Node.Transformed(use(), transform), next));
    }

    <K, V> PairDataSet<K, V> pairs(
            PairFlatMapFunction<Object, Object, Object> function, LazyType keys, LazyType valueType) {
        LazyType keyType = keys.asStoredKey();
        Node pairs = new Node.Transformed(use(), new Transform.ToPairs(function, keyType, valueType));
        return job.register(new PairDataSet<>(job, pairs, keyType, valueType));
    }

    /** Pairs each record with its key. If {@code sources} has functions, a key may be null as their results may. */
    <K, V> PairDataSet<K, V> keyed(MapFunction<?, ?> key, LazyType keys, Object... sources) {
        LazyType keyType = keys.asStoredKey().orNullFrom(sources);
        Node pairs = new Node.Transformed(use(), new Transform.KeyBy(erase(key), keyType));
        return job.register(new PairDataSet<>(job, pairs, keyType, type));
    }

    /** Gives all records the same key, and sends them to one reduce task. */
    private PairDataSet<Long, T> asOneGroup() {
        return this.<Long, T>keyed(new KnownFunctions.Constant(ONLY_KEY), LazyType.of(Type.LONG))
                .inSinglePartition();
    }

    @Override
    public DataSet<T> filter(FilterFunction<? super T> condition) {
        return unchanged(then(new Transform.Filter(erase(condition)), type));
    }

    @Override
    public <R> DataSet<R> map(MapFunction<? super T, ? extends R> function) {
        type.learnFrom(function);
        return then(new Transform.Map(erase(function)), LazyType.resultOf(function));
    }

    @Override
    public <R> DataSet<R> flatMap(MapFunction<? super T, ? extends Iterable<? extends R>> function) {
        type.learnFrom(function);
        return then(new Transform.Expand(erase(function)), LazyType.elementOf(function));
    }

    @Override
    public <R> DataSet<R> flatMap(Type<R> result, FlatMapFunction<? super T, R> function) {
        return then(new Transform.FlatMap(erase(function)), LazyType.of(result));
    }

    @Override
    public RecordDataSet<T> returns(Type<T> declared) {
        return type.trySet(declared) ? this : then(new Transform.Map(KnownFunctions.ITSELF), LazyType.of(declared));
    }

    LazyType type() {
        return type;
    }

    @Override
    public <R> DataSet<R> transform(Type<R> result, Supplier<? extends Operator<? super T, R>> factory) {
        return then(new Transform.UserDefined(erase(factory), CallSite.current().toString()), LazyType.of(result));
    }

    @Override
    public <R> DataSet<R> mapPartitions(MapFunction<Values<T>, ? extends Iterable<? extends R>> function) {
        return inGroupsOf(
                Long.MAX_VALUE,
                (records, out) -> function.map(records).forEach(out::emit),
                LazyType.elementOf(function));
    }

    @Override
    public <R> DataSet<R> mapPartitions(Type<R> result, FlatMapFunction<Values<T>, R> function) {
        return inGroupsOf(Long.MAX_VALUE, function, LazyType.of(result));
    }

    @Override
    public <R> DataSet<R> mapBatches(int size, MapFunction<List<T>, ? extends Iterable<? extends R>> function) {
        if (size < 1) {
            throw new JobDefinitionException("mapBatches(" + size + ", ...): the size must be at least 1");
        }
        return inGroupsOf(
                size,
                (records, out) -> function.map(records.toList()).forEach(out::emit),
                LazyType.elementOf(function));
    }

    private <R> DataSet<R> inGroupsOf(long size, FlatMapFunction<Values<T>, R> function, LazyType result) {
        Type<Object> records = type.type();
        return then(
                new Transform.UserDefined(
                        () -> new PartitionOperator(records, size, erase(function)),
                        CallSite.current().toString()),
                result);
    }

    /** The check is a result that no step reads. All of those are computed before the job publishes. */
    @Override
    public void require(String name, FilterFunction<? super T> condition) {
        RecordDataSet<T> none = then(new Transform.Filter(new Requirement(name, erase(condition))), type);
        job.nodes().materialized().add(none.use());
    }

    @Override
    public DataSet<T> named(String name) {
        job.nodes().setName(sort == null ? node.get() : sort.tagged(), name, sort != null);
        return this;
    }

    @Override
    public DataSet<T> cache() {
        job.cache(sort == null ? node.get() : sort.tagged(), "");
        return this;
    }

    @Override
    public DataSet<T> cache(String version) {
        job.cache(sort == null ? node.get() : sort.tagged(), GraphBuilder.checkVersion(version));
        return this;
    }

    @Override
    public DataSet<T> withResources(Resources resources) {
        if (sort != null || !(node.get() instanceof Node.Transformed)) {
            throw new JobDefinitionException("withResources must directly follow an operator such as map or transform");
        }
        // Otherwise a planner would run the operator on a sample, without its resources.
        job.markExpensive(node.get());
        job.nodes().resources().put(job.nodes().number(node.get()), resources);
        return this;
    }

    @Override
    public DataSet<String> pipe(String... words) {
        return pipe(Command.of(words));
    }

    @Override
    public DataSet<String> pipe(Command command) {
        type.checkText(true);
        return then(
                PipeTransforms.ofRecords(
                        command, type.type(), CallSite.current().toString()),
                LazyType.of(Type.STRING));
    }

    @Override
    public DataSet<T> union(DataSet<T> other) {
        RecordDataSet<T> second = (RecordDataSet<T>) other;
        RecordDataSet<T> both =
                new RecordDataSet<>(job, new Node.Union(use(), second.use()), type.unitedWith(second.type));
        if (!origins.isEmpty() && !second.origins.isEmpty()) {
            both.origins = Stream.concat(origins.stream(), second.origins.stream())
                    .distinct()
                    .toList();
        }
        return job.register(both);
    }

    @Override
    public <K> KeyedDataSet<K, T> keyBy(MapFunction<? super T, ? extends K> key) {
        type.learnFrom(key);
        return keyed(key, LazyType.resultOf(key), key);
    }

    @Override
    public <K, V> KeyedDataSet<K, V> flatMapToPairs(
            Type<K> keyType, Type<V> valueType, PairFlatMapFunction<? super T, K, V> function) {
        LazyType keys = LazyType.of(keyType);
        LazyType values = LazyType.of(valueType);
        return pairs(StateCheck.aroundPairs(erase(function), keys, values, job.isNextNodeExpensive()), keys, values);
    }

    @Override
    public KeyedDataSet<T, Long> countByValue() {
        return this.<T, Long>pairs(KnownFunctions.COUNT_ONCE, type, LazyType.of(Type.LONG))
                .count();
    }

    private record Total(long count) {}

    @Override
    public DataSet<Long> count() {
        return this.<Boolean>then(new Transform.Map(KnownFunctions.TRUE), LazyType.of(Type.of(Boolean.class)))
                .aggregate(Total.class, Aggregates::count)
                .map(Total::count);
    }

    @Override
    public DataSet<T> distinct() {
        if (type.type() instanceof DynamicType<Object> rows) {
            return unchanged(unordered(this.<byte[], T>keyed(rows::identity, LazyType.of(Type.BYTES))
                    .first()
                    .values()));
        }
        // Only a value keeps the class and the order of a collection. An erased record may also contain decimals.
        boolean hasCollections = EngineAccess.describe(type.type())
                .filter(values -> values.contains(part -> part instanceof Description.Sequence
                        || part instanceof Description.Mapping
                        || part instanceof Description.Any))
                .isPresent();
        return unchanged(unordered(
                type.isErased() || hasCollections
                        ? this.<T, T>keyed(record -> record, type.asKey())
                                .first()
                                .values()
                        : countByValue().keys()));
    }

    @Override
    public DataSet<T> repartition(int tasks) {
        Partitioning.RoundRobin turns = new Partitioning.RoundRobin(tasks);
        LazyType keys = LazyType.of(Type.LONG);
        Node pairs = new Node.Grouping(
                List.of(new Node.GroupingInput(use(), turns.keys(0))), // Each map task replaces this function.
                new ShuffleSpec(keys.type(), type.type(), turns, Optional.empty()),
                new Reduction.Identity());
        return unchanged(new PairDataSet<Long, T>(job, pairs, keys, type).values());
    }

    @Override
    public DataSet<T> orderBy(UnaryOperator<Order<T>> order) {
        Node input = use();
        SortOrder<T> keys = SortOrder.of(order);
        Node tagged = job.nodes().withSortKey(input, keys, keys.signature());
        return unchanged(job.register(new RecordDataSet<>(job, new PendingSort(job, tagged, type), type)));
    }

    @Override
    public DataSet<T> limit(long count) {
        if (count < 0) {
            throw new JobDefinitionException("limit(" + count + "): the count must be at least 0");
        } else if (sort == null || count == 0 || count > Aggregation.MAX_TOP) {
            PairDataSet<Long, T> first = (PairDataSet<Long, T>)
                    this.<T>then(LimitOperator.of(count), type).asOneGroup().firstValues(count);
            job.nodes().markLimit(first.use(), count);
            return unchanged(first.values());
        }
        job.use(this);
        LazyType tagged = LazyType.of(job.nodes().types(sort.tagged()).valueType());
        return unchanged(new RecordDataSet<>(job, sort.tagged(), tagged)
                .asOneGroup()
                .<T>firstOfTagged((int) count, type)
                .values());
    }

    @Override
    public KeyedDataSet<T, Long> zipWithIndex() {
        // A sort orders the records with equal sort keys by their content.
        DataSet<T> ordered = Lineage.hasNoOrder(job.nodes(), use()) ? orderBy(by -> by.asc(record -> true)) : this;
        LazyType numbers = LazyType.of(Type.LONG);
        Node pairs =
                ((RecordDataSet<T>) ordered).keyed(record -> ONLY_KEY, numbers).use();
        ReduceFunction<Object, Object, Object, Object> number = (key, records, out) -> {
            long index = 0;
            for (Object record : records) {
                out.emit(record, (Object) index++);
            }
        };
        Node numbered = GroupingOptions.DEFAULT
                .partitionedBy(new Partitioning.SinglePartition())
                .group(pairs, numbers.type(), type.type(), new Reduction.ByFunction(type, numbers, number, false));
        return job.register(new PairDataSet<>(job, numbered, type, numbers));
    }

    @Override
    public DataSet<T> sample(double fraction, long seed) {
        if (sort != null) {
            job.use(this);
            LazyType tagged = LazyType.of(job.nodes().types(sort.tagged()).valueType());
            Node sampled = new RecordDataSet<>(job, sort.tagged(), tagged)
                    .sampled(fraction, seed)
                    .use();
            return unchanged(job.register(new RecordDataSet<>(job, new PendingSort(job, sampled, type), type)));
        }
        return unchanged(sampled(fraction, seed));
    }

    private RecordDataSet<T> sampled(double fraction, long seed) {
        Sampler sampler = new Sampler(fraction, seed, Lineage.samples(use()));
        Transform sample = new Transform.Sample(sampler, Lineage.identity(use()));
        if (Lineage.identity(use()) != Sampler.Identity.CONTENT) {
            return then(sample, type);
        }
        Type<Object> records = type.type();
        Type.Decoder<Object> decoder = records.decoder();
        LazyType encodings = LazyType.of(Type.TEXT);
        KeyedDataSet<Object, Long> copies = pairs(
                        (record, out) -> out.emit((Object) Encoding.encode(records, record), 1),
                        encodings,
                        LazyType.of(Type.LONG))
                .count();
        return ((PairDataSet<Object, Long>) copies)
                .<Utf8>thenRecords(sample, encodings)
                .then(
                        new Transform.Map(
                                bytes -> decoder.decode(((Utf8) bytes).toByteArray(), 0, ((Utf8) bytes).length())),
                        type);
    }

    @Override
    public <R> DataSet<R> aggregate(Class<R> result, UnaryOperator<Aggregates<T>> aggregates) {
        return asOneGroup().aggregateAll(ONLY_KEY, result, aggregates);
    }

    @Override
    public <U, K> Joined<T, U> join(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey) {
        return new RecordJoin(this, key, (RecordDataSet<U>) other, otherKey).joined(PairJoin.Kind.INNER);
    }

    @Override
    public <U, K> Joined<T, Optional<U>> leftJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey) {
        return new RecordJoin(this, key, (RecordDataSet<U>) other, otherKey).joined(PairJoin.Kind.LEFT);
    }

    @Override
    public <U, K> Joined<Optional<T>, Optional<U>> fullJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey) {
        return new RecordJoin(this, key, (RecordDataSet<U>) other, otherKey).joined(PairJoin.Kind.FULL);
    }

    @Override
    public <U, K> DataSet<T> semiJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey) {
        return new RecordJoin(this, key, (RecordDataSet<U>) other, otherKey).filtered(ValueJoin.Kind.SEMI);
    }

    @Override
    public <U, K> DataSet<T> antiJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey) {
        return new RecordJoin(this, key, (RecordDataSet<U>) other, otherKey).filtered(ValueJoin.Kind.ANTI);
    }

    @Override
    public DataSet<T> iterate(int maxIterations, BiMapFunction<DataSet<T>, Iteration, DataSet<T>> body) {
        IterationBuilder loop = new IterationBuilder(job, use(), maxIterations);
        RecordDataSet<T> last =
                (RecordDataSet<T>) loop.run(body, job.register(new RecordDataSet<>(job, loop.input(), type)));
        if (type.isErased() != last.type.isErased()) {
            last = last.returns(erase(type.type()));
        }
        Node result = last.use();
        loop.requireSame(type, last.type);
        return job.register(new RecordDataSet<>(job, loop.end(result), type));
    }

    @Override
    public Broadcast<List<T>> broadcastList() {
        Node records = use();
        if (records instanceof Node.Transformed values && values.transform() == Pair.VALUES) {
            // Broadcast the pairs, which are usually materialized already. This avoids a step that copies the values.
            return job.addBroadcastValue(new BroadcastValue.Collected<>(
                    values.input(),
                    all -> all.stream()
                            .map(pair -> Erasure.<T>erase(((Pair) pair).value()))
                            .toList(),
                    job.nodes()));
        }
        return job.addBroadcastValue(new BroadcastValue.Collected<>(
                records, all -> Collections.unmodifiableList(Erasure.<List<T>>erase(all)), job.nodes()));
    }

    @Override
    public Broadcast<T> broadcastReduce(T none, MergeFunction<T> merge) {
        return ((PairDataSet<Long, T>) asOneGroup().reduce(merge)).onlyValue(none);
    }

    @Override
    public void writeText() {
        write(TextWriteFormat.LINES);
    }

    @Override
    public void writeText(String output) {
        write(TextWriteFormat.LINES, output);
    }

    @Override
    public void write(WriteFormat<? super T> format) {
        write(erase(format), Optional.empty());
    }

    @Override
    public void write(WriteFormat<? super T> format, String output) {
        write(erase(format), Optional.of(job.namedOutput(output)));
    }

    private void write(WriteFormat<Object> given, Optional<String> name) {
        WritesRows table = given.getClass().getAnnotation(WritesRows.class);
        WriteFormat<Object> format = job.outputTable()
                .filter(any -> table != null && name.isEmpty())
                .map(rows -> table.value().getEnumConstants()[0].into(given, rows))
                .orElse(given);
        if (format instanceof TextWriteFormat || format instanceof StandardFormats.TextByName) {
            if (format != TextWriteFormat.RAW) {
                type.checkText(true);
            }
            if (format instanceof StandardFormats.TextByName<Object> byName) {
                if (name.isPresent()) {
                    throw new JobDefinitionException("Text.outputBy(...) chooses the outputs itself: remove the name");
                }
                job.addDynamicSink(use(), erase(byName.name()), types());
                return;
            }
        }
        if (table != null) {
            DynamicType<?> rows = table.value().getEnumConstants()[0];
            UnaryOperator<Object> toRow = rows.from(type.type(), format).orElse(null);
            if (toRow != null) {
                then(new Transform.Map(record -> toRow.apply(FunctionResults.requireRecord(record))), LazyType.of(rows))
                        .write(format, name);
                return;
            }
        }
        if (type.type() instanceof DynamicType<Object> rows
                && rows.survey(format).isPresent()) {
            WriteFormat<Object> surveyed = surveyed(rows, rows.survey(format).get());
            // Only a later node can read a broadcast variable.
            then(new Transform.Map(row -> row), type).write(surveyed, name);
            return;
        }
        format.check(type.type());
        OutputSpec output = OutputSpec.directory(format);
        Optional<MapFunction<Object, String>> directories = format.directories(type.type());
        if (directories.isPresent()) {
            // A task then receives the records of a directory together, and keeps only one file open.
            String prefix = name.map(each -> each + "/").orElse("");
            PairDataSet<String, T> byDirectory = keyed(directories.get(), LazyType.of(Type.STRING));
            job.addSink(SinkNode.of(byDirectory.sortedByKey(), NamedOutputRecord.byKey(prefix), types(), output.named())
                    .below(name.orElse("")));
        } else if (name.isPresent()) {
            job.addSink(SinkNode.named(use(), name.get(), types(), output.named()));
        } else {
            job.addSink(SinkNode.of(use(), Optional.of(types()), output));
        }
    }

    /**
     * Adds the step that finds the columns of rows, and returns the output that has them. Headers serve even without
     * rows.
     */
    private WriteFormat<Object> surveyed(DynamicType<Object> rows, DynamicType.Survey<Object> survey) {
        List<Optional<ReadFormat<Object>>> headers = origins.stream()
                .map(read -> read.source() instanceof SourceKind.Files files
                        ? rows.headers(erase(files.format()))
                        : Optional.<ReadFormat<Object>>empty())
                .toList();
        DataSet<Object> all = erase(this);
        for (int i = 0; i < headers.size() && !headers.contains(Optional.empty()); i++) {
            DataSet<Object> next = job.read(
                    headers.get(i).orElseThrow(), origins.get(i).inputNames().toArray(String[]::new));
            all = i == 0 ? next : all.union(next);
        }
        return survey.output(
                all.transform(Type.BYTES, survey::operator).broadcastReduce(new byte[0], survey::merge)::get);
    }

    @Override
    public void discard() {
        job.addSink(SinkNode.of(use(), Optional.empty(), OutputSpec.NONE));
    }
}
