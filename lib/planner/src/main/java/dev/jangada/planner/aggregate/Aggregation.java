package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.StageClasses;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The functions of a grouping that computes aggregates. The shuffled value is a partial result: an array with one
 * {@link Accumulator} for each aggregate. This class is also the type of these values; its encoding has no useful order.
 * Owned by one attempt.
 */
public final class Aggregation implements Type<Object> {

    private final List<AggregateColumn> columns;
    private final List<Supplier<Accumulator>> factories;
    private final Finisher finisher;

    /** Computes the result of a group. */
    private interface Finisher {
        Object finish(Object key, Accumulator[] all);
    }

    private Aggregation(List<AggregateColumn> columns, Finisher finisher) {
        this.columns = columns;
        this.factories = columns.stream().map(AggregateColumn::accumulators).toList();
        this.finisher = finisher;
    }

    /** Returns an aggregation of plain values whose result is one value of the given class. */
    public static Aggregation ofValues(AggregateColumn.Kind kind, Type<Object> type, Class<?> result) {
        AggregateColumn column = AggregateColumn.of(kind, value -> value, type);
        return new Aggregation(
                List.of(column), (key, all) -> column.result(all[0], result).orElseThrow());
    }

    /** Returns an aggregation that adds records of numbers, component by component. */
    public static Aggregation ofComponentSums(RecordType<Record> type) {
        List<AggregateColumn> columns = new ArrayList<>();
        for (Schema.Field field : type.schema().fields()) {
            if (!(field.schema() instanceof Schema.Primitive primitive)
                    || !AggregateColumn.isNumeric(primitive.type())) {
                throw new JobDefinitionException(
                        "sum() adds numbers, and component " + field.name() + " of " + type.name()
                                + " is not a number: use reduce(...), or select the numbers with mapValues first");
            }
            int index = columns.size();
            columns.add(AggregateColumn.of(
                    AggregateColumn.Kind.SUM,
                    record -> type.component((Record) record, index),
                    Erasure.erase(primitive.type())));
        }
        return ofRecords(Optional.empty(), columns, type);
    }

    /**
     * Returns an aggregation whose result is a record with the key, if there is one, and then the aggregates. A key that is
     * a record may be one component or be spread over several.
     *
     * @throws JobDefinitionException if the components do not match
     */
    public static Aggregation ofRecords(
            Optional<Type<Object>> key, List<AggregateColumn> columns, RecordType<?> result) {
        RecordComponent[] components = result.recordClass().getRecordComponents();
        int keys = components.length - columns.size();
        Function<Object, Object[]> keyValues = keyValues(key, result, keys, columns.size());
        Class<?>[] classes = new Class<?>[columns.size()];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = valueClass(components[keys + i]);
            if (!columns.get(i).fits(classes[i])) {
                throw new JobDefinitionException("aggregate " + (i + 1) + " is a "
                        + columns.get(i).kind()
                        + ", which does not fit the component " + components[keys + i].getName() + " of "
                        + result.name()
                        + ": declare it as " + columns.get(i).resultName() + ", or change the order of the aggregates");
            }
        }
        return new Aggregation(columns, (group, all) -> {
            Object[] values = Arrays.copyOf(keyValues.apply(group), components.length);
            for (int i = 0; i < classes.length; i++) {
                values[keys + i] = stored(columns.get(i).result(all[i], classes[i]), components[keys + i]);
            }
            return result.construct(values);
        });
    }

    private static Object stored(Optional<Object> value, RecordComponent component) {
        return component.getType() == Optional.class
                ? value
                : value.orElseThrow(() -> new JobDefinitionException("there are no records to compute "
                        + component.getName() + " from: declare that component as an Optional"));
    }

    /** Returns the boxed class of a component, or of its content if it is an {@code Optional}. */
    private static Class<?> valueClass(RecordComponent component) {
        return component.getType() == Optional.class
                        && ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0]
                                instanceof Class<?> content
                ? content
                : MethodType.methodType(component.getType()).wrap().returnType();
    }

    /** Returns a function that converts a key into the first {@code count} components of the result. */
    private static Function<Object, Object[]> keyValues(
            Optional<Type<Object>> key, RecordType<?> result, int count, int aggregates) {
        RecordComponent[] components = result.recordClass().getRecordComponents();
        if (key.isEmpty() && count == 0) {
            return group -> new Object[0];
        } else if (key.isPresent() && count == 1 && isTypeOf(key.get(), components[0].getType())) {
            return group -> new Object[] {group};
        } else if ((Object) key.orElse(null) instanceof RecordType<?> record
                && count > 0
                && types(record.recordClass().getRecordComponents())
                        .equals(types(components).subList(0, count))) {
            RecordType<Record> keyType = Erasure.erase(record);
            return group -> IntStream.range(0, count)
                    .mapToObj(i -> keyType.component((Record) group, i))
                    .toArray();
        }
        throw new JobDefinitionException("the result " + result.name() + " must have "
                + key.map(type -> "the key " + type.name() + " first, and then ")
                        .orElse("")
                + "one component for each of the " + aggregates + " aggregates");
    }

    private static List<String> types(RecordComponent[] components) {
        return Stream.of(components)
                .map(each -> each.getGenericType().getTypeName())
                .toList();
    }

    /** Returns whether a type is that of a class. */
    static boolean isTypeOf(Type<?> type, Class<?> values) {
        try {
            return Type.of(values).name().equals(type.name());
        } catch (JobDefinitionException hasNoType) {
            return false;
        }
    }

    /** Returns the partial result of no records. */
    public Object empty() {
        Accumulator[] all = new Accumulator[factories.size()];
        for (int i = 0; i < all.length; i++) {
            all[i] = factories.get(i).get();
        }
        return all;
    }

    /** Returns what adds a record to each accumulator of a partial result. */
    AccumulatorInput input() {
        AccumulatorInput chain = AccumulatorInput.NONE;
        for (int i = columns.size() - 1; i >= 0; i--) {
            AggregateColumn column = columns.get(i);
            chain = StageClasses.create(AccumulateStage.class, column.condition(), column.value(), i, chain);
        }
        return chain;
    }

    /** Returns the number of aggregates. */
    int size() {
        return columns.size();
    }

    private static Accumulator[] merged(Values<Object> partials) {
        Iterator<Object> each = partials.iterator();
        Accumulator[] all = (Accumulator[]) each.next();
        while (each.hasNext()) {
            Accumulator[] other = (Accumulator[]) each.next();
            for (int i = 0; i < all.length; i++) {
                all[i].merge(other[i]);
                all[i].count += other[i].count;
            }
        }
        return all;
    }

    public CombineFunction<Object, Object> combine() {
        return (key, partials, out) -> out.emit(merged(partials));
    }

    public ReduceFunction<Object, Object, Object, Object> reduce() {
        return (key, partials, out) -> out.emit(key, finisher.finish(key, merged(partials)));
    }

    @Override
    public String name() {
        return columns.stream().map(column -> column.kind().toString()).collect(Collectors.joining(", ", "[", "]"));
    }

    @Override
    public void encode(Object partial, ByteSink out) {
        for (Accumulator each : (Accumulator[]) partial) {
            Accumulator.writeVarint(each.count, out);
            each.write(out);
        }
    }

    @Override
    public Decoder<Object> decoder() {
        return (bytes, offset, length) -> {
            ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
            Accumulator[] all = (Accumulator[]) empty();
            for (Accumulator each : all) {
                each.count = Accumulator.readVarint(in);
                each.read(in);
            }
            return all;
        };
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(name());
    }
}
