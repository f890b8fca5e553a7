package dev.jangada.planner.shuffle;

import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.ByteBuffer;

/**
 * The partial mean of {@code long} values: a 128-bit sum and a count. The sum is exact, so the mean does not depend on
 * the order of the values.
 *
 * @param high the upper 64 bits of the sum
 * @param low the lower 64 bits of the sum, unsigned
 * @param count the number of values
 */
public record LongMean(long high, long low, long count) {
    public static final Type<Object> TYPE = new MeanType();

    public static final CombineFunction<Object, Object> COMBINE = (key, means, out) -> out.emit(sum(means));

    public static final ReduceFunction<Object, Object, Object, Object> REDUCE =
            (key, means, out) -> out.emit(key, sum(means).value());

    static LongMean of(long number) {
        return new LongMean(number >> 63, number, 1);
    }

    LongMean plus(LongMean other) {
        long sum = low + other.low;
        long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
        return new LongMean(high + other.high + carry, sum, count + other.count);
    }

    private static LongMean sum(Values<Object> means) {
        LongMean sum = new LongMean(0, 0, 0);
        for (Object mean : means) {
            sum = sum.plus((LongMean) mean);
        }
        return sum;
    }

    /** Returns the mean, rounded to 34 decimal digits and then to a double. */
    Double value() {
        BigInteger sum = BigInteger.valueOf(high).shiftLeft(Long.SIZE).add(new BigInteger(Long.toUnsignedString(low)));
        return new BigDecimal(sum)
                .divide(BigDecimal.valueOf(count), MathContext.DECIMAL128)
                .doubleValue();
    }

    /**
     * Encodes a partial mean, or a single number as a mean of one value. The encoding has no useful order and is not
     * for keys.
     */
    private static final class MeanType implements Type<Object> {
        @Override
        public String name() {
            return "MEAN";
        }

        @Override
        public void encode(Object value, ByteSink out) {
            LongMean mean = value instanceof LongMean known ? known : of((Long) value);
            out.writeLong(mean.high);
            out.writeLong(mean.low);
            out.writeLong(mean.count);
        }

        @Override
        public void encodeLong(long value, ByteSink out) {
            encode(of(value), out);
        }

        @Override
        public Decoder<Object> decoder() {
            return (bytes, offset, length) -> {
                ByteBuffer three = ByteBuffer.wrap(bytes, offset, length);
                return new LongMean(three.getLong(), three.getLong(), three.getLong());
            };
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.writeAscii(String.valueOf(((LongMean) decoder().decode(bytes, offset, length)).value()));
        }
    }
}
