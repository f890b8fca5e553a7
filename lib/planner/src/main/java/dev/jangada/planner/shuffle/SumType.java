package dev.jangada.planner.shuffle;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.planner.transform.Erasure;
import java.lang.reflect.RecordComponent;
import java.util.Set;

/**
 * The shuffle encoding of the values of {@code sum()}, which are numbers or records of numbers.
 *
 * <p>A single value keeps its own encoding of 8 bytes for each component. A partial sum has the encoding of
 * {@link SumAccumulator}. The encoding has no useful order and is not for keys.
 */
public final class SumType implements Type<Object> {
    private static final Set<Class<?>> INTEGRAL = Set.of(long.class, int.class);

    private final Type<Object> type;
    /** Whether each component is a {@code double}. */
    private final boolean[] isDouble;

    private SumType(Type<Object> type, boolean... isDouble) {
        this.type = type;
        this.isDouble = isDouble;
    }

    /**
     * Returns the type for sums of values of the given type.
     *
     * @throws JobDefinitionException if the values are neither numbers nor records of numbers
     */
    public static SumType of(Type<Object> type) {
        Object known = type;
        if (known == Type.DOUBLE || known == Type.LONG || known == Type.of(Integer.class)) {
            return new SumType(type, known == Type.DOUBLE);
        } else if (known instanceof RecordType<?> records) {
            RecordComponent[] components = records.recordClass().getRecordComponents();
            boolean[] isDouble = new boolean[components.length];
            for (int i = 0; i < components.length; i++) {
                Class<?> component = components[i].getType();
                isDouble[i] = component == double.class;
                if (!isDouble[i] && !INTEGRAL.contains(component)) {
                    throw new JobDefinitionException(
                            "sum() adds numbers, and component " + components[i].getName() + " of " + type.name()
                                    + " is not a number: use reduce(...), or select the numbers with mapValues first");
                }
            }
            return new SumType(type, isDouble);
        }
        throw new JobDefinitionException(
                "sum() needs numbers, or records of numbers, not " + type.name() + ": use reduce(...) for other types");
    }

    /** Returns the type for means of {@link Type#DOUBLE}, which consists of a sum and a count. */
    public static SumType ofMeans() {
        return new SumType(Erasure.erase(new DoubleWithCount()), true, false);
    }

    /** Returns a new accumulator for values of this type. */
    public SumAccumulator accumulator() {
        return new SumAccumulator(isDouble);
    }

    /** Returns the arithmetic for fixed-size sums of this type. */
    public CompactSums compactSums() {
        return new CompactSums(isDouble);
    }

    /** A view of an encoded partial sum. */
    private static final class PartialSum {
        private final byte[] bytes;
        private final int offset;
        private final int length;

        PartialSum(byte[] bytes, int offset, int length) {
            this.bytes = bytes;
            this.offset = offset;
            this.length = length;
        }
    }

    private static void add(Values<Object> parts, SumAccumulator sums) {
        sums.clear();
        for (Object part : parts) {
            PartialSum sum = (PartialSum) part;
            sums.add(sum.bytes, sum.offset, sum.length);
        }
    }

    public CombineFunction<Object, Object> combine() {
        SumAccumulator sums = accumulator();
        ByteSink sink = new ByteSink(64);
        return (key, parts, out) -> {
            add(parts, sums);
            sink.clear();
            sums.take(sink);
            out.emit(new PartialSum(sink.bytes(), 0, sink.length()));
        };
    }

    public ReduceFunction<Object, Object, Object, Object> reduce() {
        SumAccumulator sums = accumulator();
        Decoder<Object> decoder = type.decoder();
        ByteSink sink = new ByteSink(64);
        return (key, parts, out) -> {
            add(parts, sums);
            sink.clear();
            sums.round(sink);
            out.emit(key, decoder.decode(sink.bytes(), 0, sink.length()));
        };
    }

    public static ReduceFunction<Object, Object, Object, Object> means() {
        SumAccumulator sums = ofMeans().accumulator();
        return (key, parts, out) -> {
            add(parts, sums);
            out.emit(key, sums.mean());
        };
    }

    @Override
    public String name() {
        return type.name();
    }

    @Override
    public void encode(Object value, ByteSink out) {
        if (value instanceof PartialSum part) {
            out.write(part.bytes, part.offset, part.length);
        } else {
            type.encode(value, out);
        }
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        type.encodeLong(value, out);
    }

    /** Returns a decoder of views. A view is valid until the next value is read, and is always added before that. */
    @Override
    public Decoder<Object> decoder() {
        return PartialSum::new;
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        type.render(bytes, offset, Math.min(length, isDouble.length * Long.BYTES), out);
    }

    /** Encodes a number followed by a count of 1. */
    private static final class DoubleWithCount implements Type<Double> {
        @Override
        public String name() {
            return DOUBLE.name();
        }

        @Override
        public void encode(Double value, ByteSink out) {
            DOUBLE.encode(value, out);
            LONG.encodeLong(1, out);
        }

        @Override
        public void encodeLong(long value, ByteSink out) {
            encode((double) value, out);
        }

        @Override
        public Decoder<Double> decoder() {
            return (bytes, offset, length) -> DOUBLE.decoder().decode(bytes, offset, Double.BYTES);
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            DOUBLE.render(bytes, offset, Double.BYTES, out);
        }
    }
}
