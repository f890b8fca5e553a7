package dev.jangada.api.plan;

import static dev.jangada.api.plan.PlanBuilder.erase;

import dev.jangada.api.CombineFunction;
import dev.jangada.api.DataSet;
import dev.jangada.api.EncodedKeyMap;
import dev.jangada.api.FlatMapFunction;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Keyed;
import dev.jangada.api.Mapper;
import dev.jangada.api.Merge;
import dev.jangada.api.PairMapper;
import dev.jangada.api.Partitioner;
import dev.jangada.api.ReduceFunction;
import dev.jangada.api.Rounds;
import dev.jangada.api.Shared;
import dev.jangada.api.Type;
import dev.jangada.api.Values;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A data set of pairs in the graph of a definition, with what it says about their next grouping. */
@SuppressWarnings("unchecked") // arrays of R..., which only tell their class
final class Pairs<K, V> implements Keyed<K, V> {
    private final PlanBuilder job;
    private final Node node;
    private final ElementType keyType;
    private final ElementType valueType;
    private final Shuffling next;
    /** All pairs grouped as was said, if somebody wants them so. */
    private @Nullable Node each;
    /** The loop in whose body {@link #each} was defined. It cannot be used outside that body. */
    private int loopOfEach = JobValue.NO_LOOP;

    Pairs(PlanBuilder job, Node node, ElementType keyType, ElementType valueType) {
        this(job, node, keyType, valueType, Shuffling.PLAIN);
    }

    private Pairs(PlanBuilder job, Node node, ElementType keyType, ElementType valueType, Shuffling next) {
        this.job = job;
        this.node = node;
        this.keyType = keyType;
        this.valueType = valueType;
        this.next = next;
        job.nodes().add(node, Optional.of(keyType), valueType);
    }

    private Written types() {
        return new Written(Optional.of(keyType.type()), valueType.type());
    }

    /** Uses the pairs as they are; what was said about a grouping is then said of all of them. */
    private Node use() {
        job.use(this);
        next.requireNothingHalfDone();
        return next.equals(Shuffling.PLAIN) ? node : each();
    }

    private Node each() {
        if (each == null || (loopOfEach != JobValue.NO_LOOP && loopOfEach != job.loop())) {
            loopOfEach = job.loop();
            Reduction asItIs = next.isOrdered()
                    ? Reduction.ByFunction.ofKeys(keyType, valueType, Reduction.ByFunction.EACH)
                    : new Reduction.Identity();
            each = next.group(node, keyType.type(), valueType.type(), asItIs);
            job.nodes().add(each, Optional.of(keyType), valueType);
        }
        return each;
    }

    private <R> Keyed<K, R> thenPairs(RecordStep step, ElementType result) {
        return job.made(new Pairs<>(job, new Node.Step(use(), step), keyType, result));
    }

    private <R> DataSet<R> thenRecords(RecordStep step, ElementType result) {
        return job.made(new Records<>(job, new Node.Step(use(), step), result));
    }

    @Override
    public Keyed<K, V> filter(PairMapper<? super K, ? super V, Boolean> condition) {
        PairMapper<Object, Object, Boolean> function = erase(condition);
        return thenPairs(
                new RecordStep.Filter(element -> {
                    Pair pair = (Pair) element;
                    return Returned.by("filter", function.map(pair.key(), pair.value()));
                }),
                valueType);
    }

    @Override
    public <W> Keyed<K, W> mapValues(Mapper<? super V, ? extends W> function, W... type) {
        return thenPairs(new RecordStep.Map(new Pair.ValueMapper(erase(function))), ElementType.inferred(type));
    }

    @Override
    public <R> DataSet<R> map(PairMapper<? super K, ? super V, ? extends R> function, R... type) {
        PairMapper<Object, Object, Object> both = erase(function);
        return thenRecords(
                new RecordStep.Map(element -> {
                    Pair pair = (Pair) element;
                    return both.map(pair.key(), pair.value());
                }),
                ElementType.inferred(type));
    }

    @Override
    public <R> DataSet<R> flatMap(
            PairMapper<? super K, ? super V, ? extends Iterable<? extends R>> function, R... type) {
        PairMapper<Object, Object, Iterable<Object>> both = erase(function);
        FlatMapFunction<Object, Object> each = (element, out) -> {
            Pair pair = (Pair) element;
            for (Object result : Returned.by("flatMap", both.map(pair.key(), pair.value()))) {
                out.emit(Returned.by("flatMap", result));
            }
        };
        return thenRecords(new RecordStep.FlatMap(each), ElementType.inferred(type));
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
    public Keyed<K, V> union(Keyed<K, V> other) {
        Pairs<K, V> second = (Pairs<K, V>) other;
        return job.made(new Pairs<>(job, new Node.Union(use(), second.use()), keyType, valueType));
    }

    private Pairs<K, V> with(Shuffling shuffling) {
        job.use(this);
        return job.made(new Pairs<>(job, node, keyType, valueType, shuffling));
    }

    @Override
    public Keyed<K, V> partitionBy(Partitioner<? super K> partitioner) {
        return with(next.partitionedBy(new Partitioning.ByFunction(erase(partitioner))));
    }

    /** Brings all pairs together in one partition, for those that have one key. */
    Pairs<K, V> inOne() {
        return with(next.partitionedBy(new Partitioning.InOne()));
    }

    @Override
    public Keyed<K, V> totalOrder() {
        return with(next.partitionedBy(new Partitioning.ByRange()));
    }

    @Override
    public <C> Keyed<K, V> sortedBy(Mapper<? super V, ? extends C> order, C... type) {
        Shuffling ordered = next.ordered();
        return job.made(
                new Pairs<>(job, tagged(erase(order), ElementType.inferred(type)), keyType, valueType, ordered));
    }

    /** Computes the order of each value in a node of its own, so that this happens once however the values are used. */
    private Node tagged(Mapper<Object, Object> order, ElementType orderType) {
        job.use(this);
        return job.nodes().tagged(node, Tagged.order(order, orderType.type()));
    }

    @Override
    public Keyed<K, V> combine(CombineFunction<K, V> function) {
        return with(next.combinedBy(erase(function)));
    }

    /** Groups the pairs; {@code values} is how they travel. */
    private <K2, V2> Pairs<K2, V2> grouped(
            Shuffling shuffling, Type<Object> values, Reduction reduction, ElementType resultKey, ElementType result) {
        job.use(this);
        return job.made(new Pairs<>(job, shuffling.group(node, keyType.type(), values, reduction), resultKey, result));
    }

    private <R> Keyed<K, R> reduced(
            Shuffling shuffling, ElementType result, ReduceFunction<Object, Object, Object, Object> function) {
        return grouped(
                shuffling, valueType.type(), Reduction.ByFunction.ofKeys(keyType, result, function), keyType, result);
    }

    private Keyed<K, Long> aggregate(Aggregator aggregator) {
        String name = aggregator.name().toLowerCase(Locale.ROOT);
        next.requireNoCombiner(name);
        next.requireNoOrder(name);
        if (aggregator != Aggregator.COUNT) {
            requireWhole(name, "LONG");
        }
        ElementType numbers = ElementType.of(Type.LONG);
        return grouped(next, numbers.type(), new Reduction.Aggregate(aggregator), keyType, numbers);
    }

    private void requireWhole(String name, String taken) {
        if ((Object) valueType.type() != Type.LONG) {
            throw new JobDefinitionException(name + "() needs values of type " + taken + ", not "
                    + valueType.type().name() + ": use reduce(...) for others");
        }
    }

    @Override
    public Keyed<K, V> sum() {
        if ((Object) valueType.type() == Type.LONG) {
            return erase(aggregate(Aggregator.SUM));
        }
        next.requireNoOrder("sum");
        SumType sums = SumType.of(valueType.type());
        return grouped(
                next.combining("sum", sums.combine()),
                sums,
                Reduction.ByFunction.ofKeys(keyType, valueType, sums.reduce()),
                keyType,
                valueType);
    }

    @Override
    public Keyed<K, Long> min() {
        return aggregate(Aggregator.MIN);
    }

    @Override
    public Keyed<K, Long> max() {
        return aggregate(Aggregator.MAX);
    }

    @Override
    public Keyed<K, Long> count() {
        return aggregate(Aggregator.COUNT);
    }

    @Override
    public Keyed<K, Double> average() {
        next.requireNoOrder("average");
        ElementType mean = ElementType.of(Type.DOUBLE);
        if ((Object) valueType.type() == Type.DOUBLE) {
            SumType sums = SumType.ofMeans();
            return grouped(
                    next.combining("average", sums.combine()),
                    sums,
                    Reduction.ByFunction.ofKeys(keyType, mean, SumType.means()),
                    keyType,
                    mean);
        }
        requireWhole("average", "LONG or DOUBLE");
        return grouped(
                next.combining("average", Mean.COMBINE),
                Mean.TYPE,
                Reduction.ByFunction.ofKeys(keyType, mean, Mean.REDUCE),
                keyType,
                mean);
    }

    @Override
    public Keyed<K, V> top(int most) {
        return top(most, node);
    }

    @Override
    public <C> Keyed<K, V> top(int most, Mapper<? super V, ? extends C> order, C... type) {
        return topBy(most, erase(order), ElementType.inferred(type));
    }

    Keyed<K, V> topBy(int most, Mapper<Object, Object> order, ElementType orderType) {
        return top(most, tagged(order, orderType));
    }

    private Keyed<K, V> top(int most, Node candidates) {
        next.requireNoOrder("top");
        job.use(this);
        Type<Object> values = job.nodes().types(candidates).valueType();
        TopValues greatest = new TopValues(most, values);
        Reduction reduction = Reduction.ByFunction.ofKeys(keyType, valueType, greatest.reduce());
        Node top = next.combining("top", greatest.combine()).group(candidates, keyType.type(), values, reduction);
        return job.made(new Pairs<>(job, top, keyType, valueType));
    }

    @Override
    public Keyed<K, V> first() {
        return reduced(
                next.combining(
                        "first",
                        (key, values, out) -> out.emit(values.iterator().next())),
                valueType,
                (key, values, out) -> out.emit(key, values.iterator().next()));
    }

    @Override
    public Keyed<K, V> reduce(Merge<V> merge) {
        Merge<Object> function = erase(merge);
        return reduced(
                next.combining("reduce", (key, values, out) -> out.emit(merged(values, function))),
                valueType,
                (key, values, out) -> out.emit(key, merged(values, function)));
    }

    private static Object merged(Values<Object> values, Merge<Object> merge) throws Exception {
        Iterator<Object> all = values.iterator();
        Object result = all.next();
        while (all.hasNext()) {
            result = Returned.by("merge", merge.merge(result, all.next()));
        }
        return result;
    }

    @Override
    public <K2, V2> Keyed<K2, V2> reduce(Type<K2> resultKey, Type<V2> result, ReduceFunction<K, V, K2, V2> function) {
        ElementType key = ElementType.of(resultKey);
        ElementType value = ElementType.of(result);
        return grouped(
                next, valueType.type(), new Reduction.ByFunction(key, value, erase(function), false), key, value);
    }

    @Override
    public <R> Keyed<K, R> mapGroups(PairMapper<? super K, Values<V>, ? extends R> function, R... type) {
        PairMapper<Object, Values<Object>, Object> group = erase(function);
        return reduced(
                next,
                ElementType.inferred(type),
                (key, values, out) -> out.emit(key, Returned.by("mapGroups", group.map(key, values))));
    }

    @Override
    public <R> Keyed<K, R> flatMapGroups(
            PairMapper<? super K, Values<V>, ? extends Iterable<? extends R>> function, R... type) {
        PairMapper<Object, Values<Object>, Iterable<Object>> group = erase(function);
        return reduced(next, ElementType.inferred(type), (key, values, out) -> {
            for (Object result : Returned.by("flatMapGroups", group.map(key, values))) {
                out.emit(key, Returned.by("flatMapGroups", result));
            }
        });
    }

    @Override
    public Keyed<K, V> sorted() {
        job.use(this);
        return job.made(new Pairs<>(job, each(), keyType, valueType));
    }

    private <W, R> Keyed<K, R> joined(Keyed<K, W> other, ElementType result, Join.Matching matching) {
        Pairs<K, W> held = (Pairs<K, W>) other;
        next.requirePlain();
        held.next.requirePlain();
        job.use(this);
        job.use(held);
        Join join = new Join(keyType.type(), valueType.type(), held.keyType.type(), held.valueType.type());
        Node joined =
                join.group(node, held.node, Reduction.ByFunction.ofKeys(keyType, result, new Join.Joining(matching)));
        return job.made(new Pairs<>(job, joined, keyType, result));
    }

    @Override
    public <W, R> Keyed<K, R> join(
            Keyed<K, W> other, PairMapper<? super V, ? super W, ? extends R> function, R... type) {
        PairMapper<Object, Object, Object> both = erase(function);
        return joined(
                other,
                ElementType.inferred(type),
                Join.inner((mine, its) -> Collections.singletonList(both.map(mine, its))));
    }

    @Override
    public <W, R> Keyed<K, R> flatJoin(
            Keyed<K, W> other, PairMapper<? super V, ? super W, ? extends Iterable<? extends R>> function, R... type) {
        return joined(other, ElementType.inferred(type), Join.inner(erase(function)));
    }

    @Override
    public <W, R> Keyed<K, R> leftJoin(
            Keyed<K, W> other, PairMapper<? super V, Optional<W>, ? extends R> function, R... type) {
        return joined(other, ElementType.inferred(type), Join.left(erase(function)));
    }

    @Override
    public <W, R> Keyed<K, R> cogroup(
            Keyed<K, W> other, PairMapper<Values<V>, List<W>, ? extends R> function, R... type) {
        PairMapper<Values<Object>, List<Object>, Object> groups = erase(function);
        return joined(other, ElementType.inferred(type), (mine, its, out) -> out.accept(groups.map(mine, its)));
    }

    @Override
    public Keyed<K, V> rounds(int most, PairMapper<Keyed<K, V>, Rounds, Keyed<K, V>> body) {
        Looping loop = new Looping(job, use(), most);
        Pairs<K, V> last =
                (Pairs<K, V>) loop.run(body, job.made(new Pairs<K, V>(job, loop.input(), keyType, valueType)));
        loop.requireSame(keyType, last.keyType);
        loop.requireSame(valueType, last.valueType);
        return job.made(new Pairs<>(job, loop.end(last.use()), keyType, valueType));
    }

    @Override
    public Shared<Map<K, V>> toMap() {
        return job.value(new JobValue.Collected<>(use(), this::asMap, job.nodes()));
    }

    private Map<K, V> asMap(List<Object> pairs) {
        Type<Object> keys = keyType.type();
        List<Map.Entry<K, V>> entries = pairs.stream()
                .map(pair -> Map.<K, V>entry(erase(((Pair) pair).key()), erase(((Pair) pair).value())))
                .toList();
        return new EncodedKeyMap<>(keys.name(), keys::encode, entries, key -> {
            throw new JobDefinitionException(
                    "toMap() has two values for the key " + Encoding.shown(keys, key) + ": reduce them to one before");
        });
    }

    /** The value of the only key, for functions; {@code none} if there is no key. */
    Shared<V> onlyValue(V none) {
        return job.value(new JobValue.Collected<>(
                use(), all -> all.isEmpty() ? none : erase(((Pair) all.get(0)).value()), job.nodes()));
    }

    @Override
    public void writeText() {
        checkText();
        job.end(Ending.of(use(), Optional.of(types()), OutputFormat.TEXT));
    }

    @Override
    public void writeText(String output) {
        checkText();
        job.end(Ending.of(use(), job.output(output), types()));
    }

    @Override
    public void writeTextBy(PairMapper<? super K, ? super V, String> name) {
        PairMapper<Object, Object, String> function = erase(name);
        checkText();
        Mapper<Object, String> ofPair = element -> {
            Pair pair = (Pair) element;
            return function.map(pair.key(), pair.value());
        };
        job.endBy(use(), ofPair, types());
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
        job.end(Ending.of(use(), Optional.empty(), OutputFormat.DISCARD));
    }

    @Override
    public void save(String name) {
        job.save(use(), types(), new Saving(name, false));
    }

    @Override
    public void append(String name) {
        job.save(use(), types(), new Saving(name, true));
    }
}
