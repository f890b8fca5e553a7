package dev.jangada.api.plan;

import static dev.jangada.api.plan.PlanBuilder.erase;

import dev.jangada.api.Condition;
import dev.jangada.api.DataSet;
import dev.jangada.api.FlatMapFunction;
import dev.jangada.api.Keyed;
import dev.jangada.api.MapFunction;
import dev.jangada.api.Mapper;
import dev.jangada.api.Merge;
import dev.jangada.api.PairMapper;
import dev.jangada.api.Rounds;
import dev.jangada.api.Shared;
import dev.jangada.api.Type;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A data set of single records in the graph of a definition. */
@SuppressWarnings("unchecked") // arrays of R..., which only tell their class
final class Records<T> implements DataSet<T> {
    private final PlanBuilder job;
    private final Node node;
    private final ElementType type;

    Records(PlanBuilder job, Node node, ElementType type) {
        this.job = job;
        this.node = node;
        this.type = type;
        job.nodes().add(node, Optional.empty(), type);
    }

    private Written types() {
        return new Written(Optional.empty(), type.type());
    }

    private <R> DataSet<R> then(RecordStep step, ElementType next) {
        job.use(this);
        return job.made(new Records<>(job, new Node.Step(node, step), next));
    }

    private <K, V> Pairs<K, V> pairs(
            MapFunction<Object, Object, Object> function, ElementType keyType, ElementType valueType) {
        job.use(this);
        Node pairs = new Node.Step(node, new RecordStep.ToPairs(function, keyType, valueType));
        return job.made(new Pairs<>(job, pairs, keyType, valueType));
    }

    @Override
    public DataSet<T> filter(Condition<? super T> condition) {
        return then(new RecordStep.Filter(erase(condition)), type);
    }

    @Override
    public <R> DataSet<R> map(Mapper<? super T, ? extends R> function, R... result) {
        return then(new RecordStep.Map(erase(function)), ElementType.inferred(result));
    }

    @Override
    public <R> DataSet<R> flatMap(Mapper<? super T, ? extends Iterable<? extends R>> function, R... result) {
        Mapper<Object, Iterable<Object>> all = erase(function);
        FlatMapFunction<Object, Object> each = (record, out) -> {
            for (Object next : Returned.by("flatMap", all.map(record))) {
                out.emit(Returned.by("flatMap", next));
            }
        };
        return then(new RecordStep.FlatMap(each), ElementType.inferred(result));
    }

    @Override
    public <R> DataSet<R> flatMap(Type<R> result, FlatMapFunction<? super T, R> function) {
        return then(new RecordStep.FlatMap(erase(function)), ElementType.of(result));
    }

    @Override
    public DataSet<T> union(DataSet<T> other) {
        Records<T> second = (Records<T>) other;
        job.use(this);
        job.use(second);
        return job.made(new Records<>(job, new Node.Union(node, second.node), type));
    }

    @Override
    public <K> Keyed<K, T> keyBy(Mapper<? super T, ? extends K> key, K... result) {
        Mapper<Object, Object> function = erase(key);
        return pairs(
                (record, out) -> out.emit(Returned.by("key", function.map(record)), record),
                ElementType.inferred(result),
                type);
    }

    @Override
    public <K, V> Keyed<K, V> map(Type<K> keyType, Type<V> valueType, MapFunction<? super T, K, V> function) {
        return pairs(erase(function), ElementType.of(keyType), ElementType.of(valueType));
    }

    @Override
    public Keyed<T, Long> count() {
        Pairs<T, Long> ones = pairs((record, out) -> out.emit(record, 1), type, ElementType.of(Type.LONG));
        return ones.count();
    }

    @Override
    public DataSet<T> distinct() {
        return count().keys();
    }

    @Override
    public <C> DataSet<T> sortedBy(Mapper<? super T, ? extends C> order, C... result) {
        Mapper<Object, Object> function = erase(order);
        Pairs<C, T> pairs = pairs(
                (record, out) -> out.emit(Returned.by("order", function.map(record)), record),
                ElementType.inferred(result),
                type);
        return pairs.totalOrder().sorted().values();
    }

    @Override
    public <C> DataSet<T> top(int most, Mapper<? super T, ? extends C> order, C... result) {
        ElementType orderType = ElementType.inferred(result);
        Object all = 0L;
        Pairs<Long, T> pairs = pairs((record, out) -> out.emit(all, record), ElementType.of(Type.LONG), type);
        return pairs.inOne().topBy(most, erase(order), orderType).values();
    }

    @Override
    public DataSet<T> rounds(int most, PairMapper<DataSet<T>, Rounds, DataSet<T>> body) {
        job.use(this);
        Looping loop = new Looping(job, node, most);
        Records<T> last = (Records<T>) loop.run(body, job.made(new Records<>(job, loop.input(), type)));
        job.use(last);
        loop.requireSame(type, last.type);
        return job.made(new Records<>(job, loop.end(last.node), type));
    }

    @Override
    public Shared<List<T>> toList() {
        job.use(this);
        if (node instanceof Node.Step values && values.step() == Pair.VALUES) {
            // Pairs are mostly kept, and need no step that makes a copy of their values.
            return job.value(new JobValue.Collected<>(
                    values.before(),
                    all -> all.stream()
                            .map(pair -> PlanBuilder.<T>erase(((Pair) pair).value()))
                            .toList(),
                    job.nodes()));
        }
        return job.value(new JobValue.Collected<>(
                node, all -> Collections.unmodifiableList(PlanBuilder.<List<T>>erase(all)), job.nodes()));
    }

    @Override
    public Shared<T> fold(T none, Merge<T> merge) {
        Object all = 0L;
        Pairs<Long, T> one =
                this.<Long, T>pairs((record, out) -> out.emit(all, record), ElementType.of(Type.LONG), type);
        return ((Pairs<Long, T>) one.inOne().reduce(merge)).onlyValue(none);
    }

    @Override
    public void writeText() {
        type.checkText(true);
        write(OutputFormat.TEXT);
    }

    @Override
    public void writeTextBy(Mapper<? super T, String> name) {
        type.checkText(true);
        job.use(this);
        job.endBy(node, erase(name), types());
    }

    @Override
    public void writeText(String output) {
        type.checkText(true);
        job.use(this);
        job.end(Ending.of(node, job.output(output), types()));
    }

    @Override
    public void writeRaw() {
        write(OutputFormat.RAW);
    }

    private void write(OutputFormat format) {
        job.use(this);
        job.end(Ending.of(node, Optional.of(types()), format));
    }

    @Override
    public void discard() {
        job.use(this);
        job.end(Ending.of(node, Optional.empty(), OutputFormat.DISCARD));
    }
}
