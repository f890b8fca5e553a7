package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.Iteration;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.internal.ElementTypes;
import dev.jangada.api.type.Type;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Transform;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements {@link DataSet} by adding nodes to the job graph. */
@SuppressWarnings("unchecked") // The R... arrays only carry the class of R.
final class RecordDataSet<T> implements DataSet<T> {
    private final GraphBuilder job;
    private final Node node;
    private final LazyType type;

    RecordDataSet(GraphBuilder job, Node node, LazyType type) {
        this.job = job;
        this.node = node;
        this.type = type;
        job.nodes().add(node, Optional.empty(), type);
    }

    private ElementTypes types() {
        return new ElementTypes(Optional.empty(), type.type());
    }

    private <R> DataSet<R> then(Transform transform, LazyType next) {
        job.use(this);
        return job.register(new RecordDataSet<>(job, new Node.Transformed(node, transform), next));
    }

    private <K, V> PairDataSet<K, V> pairs(
            PairFlatMapFunction<Object, Object, Object> function, LazyType keyType, LazyType valueType) {
        job.use(this);
        Node pairs = new Node.Transformed(node, new Transform.ToPairs(function, keyType, valueType));
        return job.register(new PairDataSet<>(job, pairs, keyType, valueType));
    }

    @Override
    public DataSet<T> filter(FilterFunction<? super T> condition) {
        return then(new Transform.Filter(erase(condition)), type);
    }

    @Override
    public <R> DataSet<R> map(MapFunction<? super T, ? extends R> function, R... result) {
        return then(new Transform.Map(erase(function)), LazyType.inferred(result));
    }

    @Override
    public <R> DataSet<R> flatMap(MapFunction<? super T, ? extends Iterable<? extends R>> function, R... result) {
        MapFunction<Object, Iterable<Object>> all = erase(function);
        FlatMapFunction<Object, Object> each = (record, out) -> {
            for (Object next : FunctionResults.requireNonNull("flatMap", all.map(record))) {
                out.emit(FunctionResults.requireNonNull("flatMap", next));
            }
        };
        return then(new Transform.FlatMap(each), LazyType.inferred(result));
    }

    @Override
    public <R> DataSet<R> flatMap(Type<R> result, FlatMapFunction<? super T, R> function) {
        return then(new Transform.FlatMap(erase(function)), LazyType.of(result));
    }

    @Override
    public <R> DataSet<R> transform(Type<R> result, Supplier<? extends Operator<? super T, R>> factory) {
        return then(new Transform.UserDefined(erase(factory), CallSite.current().toString()), LazyType.of(result));
    }

    @Override
    public DataSet<T> union(DataSet<T> other) {
        RecordDataSet<T> second = (RecordDataSet<T>) other;
        job.use(this);
        job.use(second);
        return job.register(new RecordDataSet<>(job, new Node.Union(node, second.node), type));
    }

    @Override
    public <K> KeyedDataSet<K, T> keyBy(MapFunction<? super T, ? extends K> key, K... result) {
        MapFunction<Object, Object> function = erase(key);
        return pairs(
                (record, out) -> out.emit(FunctionResults.requireNonNull("key", function.map(record)), record),
                LazyType.inferred(result),
                type);
    }

    @Override
    public <K, V> KeyedDataSet<K, V> map(
            Type<K> keyType, Type<V> valueType, PairFlatMapFunction<? super T, K, V> function) {
        return pairs(erase(function), LazyType.of(keyType), LazyType.of(valueType));
    }

    @Override
    public KeyedDataSet<T, Long> count() {
        PairDataSet<T, Long> ones = pairs((record, out) -> out.emit(record, 1), type, LazyType.of(Type.LONG));
        return ones.count();
    }

    @Override
    public DataSet<T> distinct() {
        return count().keys();
    }

    @Override
    public <C> DataSet<T> sortedBy(MapFunction<? super T, ? extends C> order, C... result) {
        MapFunction<Object, Object> function = erase(order);
        PairDataSet<C, T> pairs = pairs(
                (record, out) -> out.emit(FunctionResults.requireNonNull("order", function.map(record)), record),
                LazyType.inferred(result),
                type);
        return pairs.totalOrder().sorted().values();
    }

    @Override
    public <C> DataSet<T> top(int limit, MapFunction<? super T, ? extends C> order, C... result) {
        LazyType orderType = LazyType.inferred(result);
        Object all = 0L;
        PairDataSet<Long, T> pairs = pairs((record, out) -> out.emit(all, record), LazyType.of(Type.LONG), type);
        return pairs.inSinglePartition().topBy(limit, erase(order), orderType).values();
    }

    @Override
    public DataSet<T> iterate(int maxIterations, BiMapFunction<DataSet<T>, Iteration, DataSet<T>> body) {
        job.use(this);
        IterationBuilder loop = new IterationBuilder(job, node, maxIterations);
        RecordDataSet<T> last =
                (RecordDataSet<T>) loop.run(body, job.register(new RecordDataSet<>(job, loop.input(), type)));
        job.use(last);
        loop.requireSame(type, last.type);
        return job.register(new RecordDataSet<>(job, loop.end(last.node), type));
    }

    @Override
    public Broadcast<List<T>> toList() {
        job.use(this);
        if (node instanceof Node.Transformed values && values.transform() == Pair.VALUES) {
            // Broadcast the pairs, which are usually materialized already. This avoids a step that copies the values.
            return job.addBroadcastValue(new BroadcastValue.Collected<>(
                    values.input(),
                    all -> all.stream()
                            .map(pair -> Erasure.<T>erase(((Pair) pair).value()))
                            .toList(),
                    job.nodes()));
        }
        return job.addBroadcastValue(new BroadcastValue.Collected<>(
                node, all -> Collections.unmodifiableList(Erasure.<List<T>>erase(all)), job.nodes()));
    }

    @Override
    public Broadcast<T> fold(T none, MergeFunction<T> merge) {
        Object all = 0L;
        PairDataSet<Long, T> one =
                this.<Long, T>pairs((record, out) -> out.emit(all, record), LazyType.of(Type.LONG), type);
        return ((PairDataSet<Long, T>) one.inSinglePartition().reduce(merge)).onlyValue(none);
    }

    @Override
    public void writeText() {
        type.checkText(true);
        write(OutputSpec.TEXT);
    }

    @Override
    public void writeTextBy(MapFunction<? super T, String> name) {
        type.checkText(true);
        job.use(this);
        job.addDynamicSink(node, erase(name), types());
    }

    @Override
    public void writeText(String output) {
        type.checkText(true);
        job.use(this);
        job.addSink(SinkNode.of(node, job.namedOutput(output), types()));
    }

    @Override
    public void writeRaw() {
        write(OutputSpec.directory(TextWriteFormat.RAW));
    }

    @Override
    public void write(WriteFormat<T> format) {
        write(OutputSpec.directory(erase(format)));
    }

    private void write(OutputSpec output) {
        job.use(this);
        job.addSink(SinkNode.of(node, Optional.of(types()), output));
    }

    @Override
    public void discard() {
        job.use(this);
        job.addSink(SinkNode.of(node, Optional.empty(), OutputSpec.NONE));
    }
}
