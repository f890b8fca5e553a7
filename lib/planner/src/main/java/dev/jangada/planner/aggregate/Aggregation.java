package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Description.Component;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.planner.check.CheckedMerge;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Throwables;
import dev.jangada.planner.transform.TypeSignature;
import dev.jangada.usercode.loader.Signatures;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The aggregates of a grouping. Owned by one attempt.
 *
 * <p>A task adds its values to a hash table of {@link GroupStates}, and shuffles the partial results of the keys. This
 * class is the type of the partial results. It also encodes a value, as the partial result of that value alone. The
 * encoding has no useful order.
 */
public final class Aggregation implements Type<Object> {
    /** The largest limit of {@link #ofTop}, whose values are held in memory. */
    public static final int MAX_TOP = 100_000;

    private final List<AggregateColumn> columns;
    private final Finisher finisher;
    private final boolean takesLongs;
    private final boolean keepsKeyForms;
    private @Nullable OneGroup group;

    /** Computes the result of a group. */
    interface Finisher {
        Object finish(Object key, OneGroup all) throws Exception;
    }

    private Aggregation(List<AggregateColumn> columns, Finisher finisher, boolean takesLongs, boolean keepsKeyForms) {
        this.columns = columns;
        this.finisher = finisher;
        this.takesLongs = takesLongs;
        this.keepsKeyForms = keepsKeyForms;
    }

    private static Aggregation of(AggregateColumn column, Class<?> result, boolean takesLongs) {
        return new Aggregation(
                List.of(column), (key, all) -> Objects.requireNonNull(all.result(0, result)), takesLongs, false);
    }

    /** Returns an aggregation that counts values without looking at them. */
    public static Aggregation ofCount() {
        return of(
                AggregateColumn.of(AggregateColumn.Kind.COUNT, KnownFunctions.TRUE, Erasure.erase(Type.LONG)),
                Long.class,
                true);
    }

    /** Returns an aggregation of plain values whose result has their class. An average is a {@code Double}. */
    public static Aggregation ofValues(AggregateColumn.Kind kind, Type<Object> type) {
        AggregateColumn column = AggregateColumn.of(kind, KnownFunctions.REQUIRED, type);
        if (kind == AggregateColumn.Kind.AVERAGE) {
            Finisher average = (key, all) -> Optional.ofNullable(all.result(0, Double.class))
                    .orElseThrow(() -> new JobDefinitionException("all values are missing, so there is no average:"
                            + " use aggregate(...) with a component Optional<Double>, or filter the values first"));
            return new Aggregation(List.of(column), average, false, false);
        }
        Class<?> result = AggregateColumn.classOf(column.type());
        if (!(type instanceof ErasedType)) {
            return of(column, result, (Object) type == Type.LONG);
        }
        AggregateColumn optionals = AggregateColumn.of(AggregateColumn.Kind.COUNT, KnownFunctions.TRUE, type)
                .where(Optional.class::isInstance);
        Finisher finisher = (key, all) -> {
            Optional<Object> value =
                    Optional.ofNullable(all.states.hasValues(all.state, 0) ? all.result(0, result) : null);
            return Long.valueOf(0).equals(all.result(1, Long.class)) ? value.orElseThrow() : value;
        };
        return new Aggregation(List.of(column, optionals), finisher, false, false);
    }

    /**
     * Returns an aggregation whose result is that of a user's function. It is checked if {@code isChecked} holds later.
     */
    public static Aggregation of(
            AggregateFunction<Object, Object, Object> function, LazyType values, BooleanSupplier isChecked) {
        return of(AggregateColumn.of(function, KnownFunctions.ITSELF, values, isChecked), Object.class, false);
    }

    /** Returns an aggregation whose result is the first value. */
    public static Aggregation ofFirst(Type<Object> values) {
        return of(
                new AggregateColumn(
                        AggregateColumn.Kind.FIRST, KnownFunctions.ITSELF, values, KnownFunctions.ALWAYS, false, null),
                Object.class,
                false);
    }

    /** Returns an aggregation that has several results: the largest or the smallest values, without their tags. */
    public static Aggregation ofTop(int limit, Type<Object> values, boolean keepsLargest) {
        if (limit < 1 || limit > MAX_TOP) {
            throw new JobDefinitionException("top(" + limit + "): the limit must be from 1 to " + MAX_TOP);
        }
        return of(AggregateColumn.top(limit, values, keepsLargest), Object.class, false);
    }

    /** Returns an aggregation that merges the values with a user's function. */
    public static Aggregation of(CheckedMerge merge, Type<Object> values) {
        return of(AggregateColumn.of(merge, values), Object.class, false);
    }

    /**
     * Returns this aggregation for keys that are equal although they are written differently, such as the decimals 19.9
     * and 19.90. Its values are whole {@link Pair pairs}, and a result gets the key of the first of them.
     */
    public Aggregation keepingKeyForms(Type<Object> keys) {
        List<AggregateColumn> longer = new ArrayList<>();
        columns.forEach(column -> longer.add(column.ofPairs()));
        // The key of a marker has lost its form, and null has none.
        FilterFunction<Object> hasForm =
                pair -> ((Pair) pair).key() != null && !(((Pair) pair).value() instanceof DistinctMarker);
        longer.add(new AggregateColumn(
                AggregateColumn.Kind.FIRST, pair -> ((Pair) pair).key(), keys, hasForm, false, null));
        return new Aggregation(longer, finisher, false, true);
    }

    /** Returns this aggregation for an input that has the {@link DistinctMarker markers} of its distinct counts. */
    public Aggregation countingMarkers() {
        if (columns.stream().noneMatch(column -> column.kind() == AggregateColumn.Kind.COUNT_DISTINCT)) {
            return this;
        }
        List<AggregateColumn> changed = IntStream.range(0, columns.size())
                .mapToObj(i -> columns.get(i).amongMarkers(i))
                .toList();
        return new Aggregation(changed, finisher, takesLongs, keepsKeyForms);
    }

    /** Returns an aggregation of all records, of which there may be none. */
    public static Aggregation ofAll(List<AggregateColumn> columns, RecordType<?> result) {
        return ofRecords(
                Optional.empty(), columns.stream().map(AggregateColumn::orEmpty).toList(), result);
    }

    /** Returns an aggregation that adds records of numbers, component by component. */
    @SuppressWarnings("NullAway") // A sum skips a component that is null.
    public static Aggregation ofComponentSums(RecordType<Object> type) {
        List<AggregateColumn> columns = new ArrayList<>();
        for (Component component : EngineAccess.describe(type).components()) {
            Description part = component.description();
            if (!(part instanceof Description.Scalar) || !AggregateColumn.isNumeric(Type.of(part.type()))) {
                throw new JobDefinitionException(
                        "sum() adds numbers, and component " + component.name() + " of " + type.name()
                                + " is not a number: use reduce(...), or select the numbers with mapValues first");
            }
            columns.add(
                    AggregateColumn.of(AggregateColumn.Kind.SUM, component::get, Erasure.erase(Type.of(part.type()))));
        }
        return ofRecords(Optional.empty(), columns, type);
    }

    /**
     * Returns an aggregation whose result is a record with the key, if there is one, and then the aggregates. A key
     * that is a record may be one component or be spread over several.
     *
     * @throws JobDefinitionException if the components do not match
     */
    public static Aggregation ofRecords(Optional<Type<Object>> key, List<AggregateColumn> given, RecordType<?> result) {
        Component[] components = components(result);
        int keys = components.length - given.size();
        List<AggregateColumn> columns = new ArrayList<>(given);
        BiConsumer<Object, Object[]> keyValues = keyValues(key, result, keys, columns.size());
        Class<?>[] classes = new Class<?>[columns.size()];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = valueClass(components[keys + i]);
            if (components[keys + i].description() instanceof Description.Maybe
                    || ResultComponent.isBoxed(components[keys + i])) {
                columns.set(i, columns.get(i).orEmpty()); // All values may be null.
            }
            if (!columns.get(i).fits(classes[i])) {
                throw new JobDefinitionException("aggregate " + (i + 1) + " is the "
                        + columns.get(i).kind()
                        + ", which does not fit the component " + components[keys + i].name() + " of "
                        + result.name()
                        + ": declare it as " + columns.get(i).resultName() + ", or change the order of the aggregates");
            }
        }
        ComponentNames.rejectSwapped(columns, List.of(components).subList(keys, components.length));
        List<OptionalInt> scales = DeclaredScales.ofAverages(columns, components);
        ResultComponent[] aggregates = IntStream.range(0, classes.length)
                .mapToObj(i -> ResultComponent.of(i, components[keys + i], scales.get(i)))
                .toArray(ResultComponent[]::new);
        Function<Object[], Object> constructor = EngineAccess.compiledConstructor(EngineAccess.describe(result))
                .filter(unchecked -> columns.stream().noneMatch(AggregateColumn::mayHaveAnyClass)
                        && key.filter(ErasedType.class::isInstance).isEmpty())
                .orElse(result::construct);
        Finisher finisher = (group, all) -> {
            Object[] values = new Object[components.length];
            keyValues.accept(group, values);
            for (int i = 0; i < aggregates.length; i++) {
                values[keys + i] = aggregates[i].value(all);
            }
            return group == null ? result.construct(values) : constructor.apply(values);
        };
        return new Aggregation(columns, finisher, false, false);
    }

    private static Component[] components(RecordType<?> type) {
        return EngineAccess.describe(type).components().toArray(Component[]::new);
    }

    /** Returns the boxed class of a component, or of its content if it is an {@code Optional}. */
    static Class<?> valueClass(Component component) {
        Description values = component.description();
        return (values instanceof Description.Maybe maybe ? maybe.content() : values).boxed();
    }

    /** Returns a function that stores a key as the first {@code count} components of the result. */
    private static BiConsumer<Object, Object[]> keyValues(
            Optional<Type<Object>> key, RecordType<?> result, int count, int aggregates) {
        Component[] components = components(result);
        if (key.isEmpty() && count == 0) {
            return (group, values) -> {};
        } else if (key.isPresent()
                && count == 1
                && mayHold(components[0].description().type(), key.get())) {
            return (group, values) -> values[0] = group;
        } else if ((Object) key.orElse(null) instanceof RecordType<?> record && count == components(record).length) {
            Component[] parts = components(record);
            int[] sources = ComponentNames.sources(parts, components, result);
            if (IntStream.range(0, count)
                    .allMatch(i ->
                            ComponentNames.typeOf(parts[sources[i]]).equals(ComponentNames.typeOf(components[i])))) {
                Function<Object, @Nullable Object[]> split = EngineAccess.components(record);
                return (group, values) -> {
                    @Nullable Object[] all = split.apply(group);
                    for (int i = 0; i < count; i++) {
                        values[i] = all[sources[i]];
                    }
                };
            }
        }
        throw new JobDefinitionException("the result " + result.name() + " must have "
                + key.map(type -> "the key " + nameOf(type) + " first, and then ")
                        .orElse("")
                + "one component for each of the " + aggregates + " aggregates");
    }

    private static String nameOf(Type<?> key) {
        return key instanceof ErasedType erased
                ? Signatures.raw(erased.declared()).getSimpleName()
                : key.name();
    }

    private static boolean mayHold(Class<?> component, Type<Object> key) {
        if (key instanceof ErasedType erased) {
            return Signatures.raw(erased.declared())
                    .isAssignableFrom(MethodType.methodType(component).wrap().returnType());
        }
        return isTypeOf(key, component);
    }

    /** Returns whether a type is that of a class. */
    static boolean isTypeOf(Type<?> type, Class<?> values) {
        try {
            return Type.of(values).name().equals(type.name());
        } catch (JobDefinitionException hasNoType) {
            return false;
        }
    }

    /** Returns new accumulators, for the hash table of a task. */
    public GroupStates newStates() {
        return new GroupStates(columns, false);
    }

    /** Returns new accumulators for groups that each get one value, which a user's function may leave as it is. */
    public GroupStates newSingleStates() {
        return new GroupStates(columns, true);
    }

    /** Returns the state in which a reduce task merges the partial results of one key after another. */
    public OneGroup newGroup() {
        return new OneGroup(newSingleStates(), finisher, keepsKeyForms, columns);
    }

    /**
     * Returns whether a value may be staged as a number in {@link GroupStates#longs}. Any number will do for a count.
     */
    public boolean takesLongs() {
        return takesLongs;
    }

    /** Returns whether this is a count that ignores its values. */
    public boolean ignoresValues() {
        return takesLongs && columns.get(0).kind() == AggregateColumn.Kind.COUNT;
    }

    /** Returns whether no function of the user merges partial results. Their size is then known, and nothing rounds. */
    public boolean isExact() {
        return columns.stream().noneMatch(AggregateColumn::isUserDefined);
    }

    /** Returns the aggregates. */
    public List<AggregateColumn> columns() {
        return columns;
    }

    /** Returns the number of aggregates. */
    public int size() {
        return columns.size();
    }

    /** Describes the encoding of the partial results, so that two versions of a job can be compared. */
    public String signature() {
        return columns.stream()
                .map(column -> column.kind() + " " + column.isCounted() + " " + TypeSignature.of(column.type()))
                .collect(Collectors.joining(", "));
    }

    /** Returns the partial result of no records. */
    public Object empty() throws Exception {
        ByteSink encoded = new ByteSink(16);
        emptyGroup().write(encoded);
        return new PartialResult(encoded.bytes(), 0, encoded.length());
    }

    /** Returns whether an object is a partial result, and not a value. */
    public static boolean isPartial(Object value) {
        return value instanceof PartialResult;
    }

    private OneGroup emptyGroup() {
        if (group == null) {
            group = newGroup();
        }
        group.clear();
        return group;
    }

    private OneGroup merged(Values<Object> partials) throws Exception {
        OneGroup all = emptyGroup();
        for (Object partial : partials) {
            if (partial instanceof OneGroup complete) {
                return complete; // A task has merged all partial results of the key.
            }
            all.states.merge(all.state, (PartialResult) partial);
        }
        return all;
    }

    /** Returns the function with which {@code LocalRun} varies how the values of a key are combined. */
    public CombineFunction<Object, Object> combine() {
        return (key, partials, out) -> {
            OneGroup all = merged(partials);
            for (boolean hasMore = true; hasMore; ) {
                ByteSink encoded = new ByteSink(16);
                hasMore = all.write(encoded);
                out.emit(new PartialResult(encoded.bytes(), 0, encoded.length()));
            }
        };
    }

    /** Returns the function that merges the decoded partial results of a key, and emits its results. */
    public ReduceFunction<Object, Object, Object, Object> reduce() {
        return (key, partials, out) -> {
            OneGroup all = merged(partials);
            Object form = all.form(key);
            Object result = all.finish(form);
            if (all.hasSeveralResults()) {
                ((List<?>) result).forEach(value -> out.emit(form, value));
            } else {
                out.emit(form, result);
            }
        };
    }

    @Override
    public String name() {
        return columns.stream().map(column -> column.kind().toString()).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Encodes a partial result or a value. The exceptions of a user's function pass through unchanged. */
    @Override
    public void encode(Object value, ByteSink out) {
        if (value instanceof PartialResult partial) {
            partial.copyTo(out);
            return;
        }
        OneGroup one = emptyGroup();
        try {
            one.states.stage(value, 0);
            one.states.update(one.state, new int[1], 0, 1);
            one.states.write(one.state, 0, out);
        } catch (Exception e) {
            throw Throwables.rethrow(e);
        }
    }

    /** Returns a decoder of views. A view is valid until the next value is read, and is always merged before that. */
    @Override
    public Decoder<Object> decoder() {
        return PartialResult::new;
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(name());
    }
}
