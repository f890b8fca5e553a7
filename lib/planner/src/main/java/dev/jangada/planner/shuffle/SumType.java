package dev.jangada.planner.shuffle;

import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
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
     * Returns the type for sums of values of the given type, or empty unless they are {@code long}, {@code int} or
     * {@code double} numbers or records of these.
     */
    public static Optional<SumType> of(Type<Object> type) {
        Object known = type;
        if (known == Type.DOUBLE || known == Type.LONG || known == Type.of(Integer.class)) {
            return Optional.of(new SumType(type, known == Type.DOUBLE));
        } else if (known instanceof RecordType<?> records) {
            RecordComponent[] components = records.recordClass().getRecordComponents();
            boolean[] isDouble = new boolean[components.length];
            for (int i = 0; i < components.length; i++) {
                isDouble[i] = components[i].getType() == double.class;
                if (!isDouble[i] && !INTEGRAL.contains(components[i].getType())) {
                    return Optional.empty();
                }
            }
            return Optional.of(new SumType(type, isDouble));
        }
        return Optional.empty();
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
}
