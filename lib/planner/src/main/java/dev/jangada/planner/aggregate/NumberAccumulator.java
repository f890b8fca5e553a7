package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.ExactAccumulator;
import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An accumulator of numbers. Its result is exact, so it does not depend on the order or the grouping of the values. */
abstract class NumberAccumulator extends Accumulator {
    /** The staged values, in a form that each subclass defines. A whole number is staged as it is. */
    final long[] words = new long[GroupStates.BATCH];

    /** How a word of {@link ColumnVectors} becomes one of {@link #words}. */
    enum WordForm {
        SAME,
        ONE,
        ORDERED_DOUBLE
    }

    NumberAccumulator(int width) {
        super(width);
    }

    /** Stages the words of some rows of a vector, from the row {@code at} of the batch on. */
    final void stage(WordForm form, long[] vector, int[] rows, int from, int count, int at) {
        if (form == WordForm.ONE) {
            Arrays.fill(words, at, at + count, 1);
            return;
        } else if (rows[from + count - 1] - rows[from] == count - 1) {
            System.arraycopy(vector, rows[from], words, at, count);
        } else {
            for (int i = 0; i < count; i++) {
                words[at + i] = vector[rows[from + i]];
            }
        }
        for (int row = at; form == WordForm.ORDERED_DOUBLE && row < at + count; row++) {
            words[row] = OrderedNumbers.asLong(Double.longBitsToDouble(words[row]));
        }
    }

    private static boolean isWhole(Class<?> primitive) {
        return primitive == long.class || primitive == int.class || primitive == short.class || primitive == byte.class;
    }

    private static Object narrow(long number, Class<?> component) {
        return component == Long.class ? (Object) number : narrow(BigDecimal.valueOf(number), 0, component);
    }

    private static Object narrow(BigDecimal sum, long divisor, Class<?> component) {
        BigDecimal number = divisor == 0 ? sum : sum.divide(BigDecimal.valueOf(divisor), MathContext.DECIMAL128);
        try {
            if (component == Long.class) {
                return number.longValueExact();
            } else if (component == Integer.class) {
                return number.intValueExact();
            } else if (component == Short.class) {
                return number.shortValueExact();
            } else if (component == Byte.class) {
                return number.byteValueExact();
            } else if (component == Float.class) {
                return number.floatValue();
            }
            return component == Double.class ? (Object) number.doubleValue() : number;
        } catch (ArithmeticException e) {
            throw new JobDefinitionException(
                    "the result " + number + " overflows the type " + component.getSimpleName()
                            + ": use a larger type, such as BigDecimal",
                    e);
        }
    }

    /** The overflow test of {@link Math#addExact(long, long)}. */
    private static boolean overflows(long a, long b, long sum) {
        return ((a ^ sum) & (b ^ sum)) < 0;
    }

    /** Counts values. Until a row is staged, it counts as 1. */
    static final class Count extends NumberAccumulator {
        Count() {
            super(1);
            Arrays.fill(words, 1);
        }

        @Override
        void stage(int row, @Nullable Object value) {
            words[row] = value == null ? 0 : 1;
        }

        @Override
        Optional<WordForm> wordForm(Class<?> primitive) {
            return Optional.of(WordForm.ONE);
        }

        @Override
        void update(long[] states, int[] groups, int offset, int rows) {
            for (int row = 0; row < rows; row++) {
                states[groups[row] + offset] += words[row];
            }
        }

        @Override
        void write(long[] states, int at, ByteSink out) {
            PartialResult.writeNumber(states[at], out);
        }

        @Override
        void merge(long[] states, int at, PartialResult in) {
            states[at] += in.readNumber();
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) {
            return narrow(states[at], component);
        }
    }

    /**
     * Adds whole numbers. The state is the sum modulo 2<sup>64</sup>, and the number of times that it wrapped around.
     */
    static final class WholeSum extends NumberAccumulator {
        /** Smaller magnitudes are exact as a {@code double}. */
        private static final long EXACT = 1L << 53;

        WholeSum() {
            super(2);
        }

        @Override
        void stage(int row, @Nullable Object value) {
            words[row] = value == null ? 0 : ((Number) value).longValue();
        }

        @Override
        Optional<WordForm> wordForm(Class<?> primitive) {
            return Optional.of(WordForm.SAME).filter(form -> isWhole(primitive));
        }

        @Override
        void update(long[] states, int[] groups, int offset, int rows) {
            for (int row = 0; row < rows; row++) {
                add(states, groups[row] + offset, words[row]);
            }
        }

        private static void add(long[] states, int at, long number) {
            long sum = states[at] + number;
            if (overflows(states[at], number, sum)) {
                states[at + 1] += Long.signum(number);
            }
            states[at] = sum;
        }

        @Override
        void write(long[] states, int at, ByteSink out) {
            PartialResult.writeNumber(states[at], out);
            PartialResult.writeNumber(states[at + 1], out);
        }

        @Override
        void merge(long[] states, int at, PartialResult in) {
            add(states, at, in.readNumber());
            states[at + 1] += in.readNumber();
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) {
            long low = states[at];
            if (states[at + 1] == 0 && divisor == 0) {
                return narrow(low, component);
            } else if (states[at + 1] == 0 && component == Double.class && -EXACT < low && low < EXACT) {
                return (double) low / divisor;
            }
            BigInteger high = BigInteger.valueOf(states[at + 1]).shiftLeft(Long.SIZE);
            return narrow(new BigDecimal(high.add(BigInteger.valueOf(low))), divisor, component);
        }
    }

    /**
     * Adds decimals. The state is the unscaled sum and its scale, or for a larger sum a reference and {@link #LARGE}.
     */
    static final class DecimalSum extends NumberAccumulator {
        private static final int LARGE = -1;
        private static final int LONG_DIGITS = 18;
        private static final int LARGE_BYTES = 128;

        private final @Nullable BigDecimal[] values = new BigDecimal[GroupStates.BATCH];

        DecimalSum() {
            super(2);
        }

        @Override
        void stage(int row, @Nullable Object value) {
            values[row] = (BigDecimal) value;
        }

        @Override
        void update(long[] states, int[] groups, int offset, int rows) {
            for (int row = 0; row < rows; row++) {
                BigDecimal value = values[row];
                if (value != null) {
                    add(states, groups[row] + offset, value);
                }
            }
        }

        private void add(long[] states, int at, BigDecimal value) {
            boolean isLarge = states[at + 1] == LARGE;
            if (!isLarge && value.scale() == states[at + 1] && value.precision() <= LONG_DIGITS) {
                long digits = unscaled(value);
                if (!overflows(states[at], digits, states[at] + digits)) {
                    states[at] += digits;
                    return;
                }
            }
            BigDecimal sum = sum(states, at).add(value);
            if (isLarge || sum.precision() > LONG_DIGITS) {
                states[at] = put(isLarge ? states[at] : 0, sum, LARGE_BYTES);
                states[at + 1] = LARGE;
            } else {
                states[at] = unscaled(sum);
                states[at + 1] = sum.scale();
            }
        }

        private static long unscaled(BigDecimal number) {
            return number.scaleByPowerOfTen(number.scale()).longValue();
        }

        private BigDecimal sum(long[] states, int at) {
            return states[at + 1] == LARGE
                    ? (BigDecimal) get(states[at])
                    : BigDecimal.valueOf(states[at], (int) states[at + 1]);
        }

        /** Writes the scale, which is inverted for a large sum, and then the digits. */
        @Override
        void write(long[] states, int at, ByteSink out) {
            BigDecimal sum = sum(states, at);
            if (sum.precision() > LONG_DIGITS) {
                PartialResult.writeNumber(~sum.scale(), out);
                PartialResult.writeBytes(sum.unscaledValue().toByteArray(), out);
            } else {
                PartialResult.writeNumber(sum.scale(), out);
                PartialResult.writeNumber(unscaled(sum), out);
            }
        }

        @Override
        void merge(long[] states, int at, PartialResult in) {
            int scale = (int) in.readNumber();
            add(
                    states,
                    at,
                    scale < 0
                            ? new BigDecimal(new BigInteger(in.readBytes()), ~scale)
                            : BigDecimal.valueOf(in.readNumber(), scale));
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) {
            return narrow(sum(states, at), divisor, component);
        }
    }

    /**
     * Adds floating-point numbers without rounding. The state is the rounded sum and its rounding error. If these
     * cannot hold the exact sum, it is NaN and a reference to an {@link ExactAccumulator}.
     */
    static final class FloatingSum extends NumberAccumulator {
        private static final long LARGE = Double.doubleToRawLongBits(Double.NaN);
        private static final int LARGE_BYTES = 640;

        FloatingSum() {
            super(2);
        }

        @Override
        void stage(int row, @Nullable Object value) {
            words[row] = value == null ? 0 : Double.doubleToRawLongBits(((Number) value).doubleValue());
        }

        @Override
        Optional<WordForm> wordForm(Class<?> primitive) {
            return Optional.of(WordForm.SAME).filter(form -> primitive == double.class || primitive == float.class);
        }

        @Override
        void update(long[] states, int[] groups, int offset, int rows) {
            for (int row = 0; row < rows; row++) {
                add(states, groups[row] + offset, Double.longBitsToDouble(words[row]));
            }
        }

        private void add(long[] states, int at, double number) {
            double high = Double.longBitsToDouble(states[at]);
            double low = Double.longBitsToDouble(states[at + 1]);
            double sum = high + number;
            double lost = roundingError(high, number, sum);
            double rest = low + lost;
            if (roundingError(low, lost, rest) == 0) {
                states[at] = Double.doubleToRawLongBits(sum);
                states[at + 1] = Double.doubleToRawLongBits(rest);
            } else {
                large(states, at).add(number);
            }
        }

        /**
         * Returns the rounding error of {@code a + b}, or NaN if the sum is not finite (Knuth, vol. 2, 4.2.2, theorem
         * B).
         */
        private static double roundingError(double a, double b, double sum) {
            double ofB = sum - a;
            return (a - (sum - ofB)) + (b - ofB);
        }

        private ExactAccumulator large(long[] states, int at) {
            if (states[at] != LARGE) {
                ExactAccumulator sum = new ExactAccumulator();
                sum.add(Double.longBitsToDouble(states[at]));
                sum.add(Double.longBitsToDouble(states[at + 1]));
                states[at] = LARGE;
                states[at + 1] = put(0, sum, LARGE_BYTES);
            }
            return (ExactAccumulator) get(states[at + 1]);
        }

        /** Returns the sum as {@link ExactAccumulator#takeTerms} does. The state cannot be used afterwards. */
        private double[] takeTerms(long[] states, int at) {
            double high = Double.longBitsToDouble(states[at]);
            double low = Double.longBitsToDouble(states[at + 1]);
            double sum = high + low;
            double rest = roundingError(high, low, sum);
            if (Double.isNaN(rest)) {
                return large(states, at).takeTerms();
            }
            return rest != 0 ? new double[] {sum, rest} : sum != 0 ? new double[] {sum} : new double[0];
        }

        @Override
        void write(long[] states, int at, ByteSink out) {
            if (states[at + 1] == 0 && states[at] != 0) { // The sum is exact, as that of one value is.
                PartialResult.writeNumber(1, out);
                out.writeLong(states[at]);
                return;
            }
            double[] terms = takeTerms(states, at);
            PartialResult.writeNumber(terms.length, out);
            for (double term : terms) {
                out.writeLong(Double.doubleToLongBits(term));
            }
        }

        @Override
        void merge(long[] states, int at, PartialResult in) {
            for (long terms = in.readNumber(); terms > 0; terms--) {
                add(states, at, Double.longBitsToDouble(in.readWord()));
            }
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) {
            if (component != Double.class && component != Float.class) {
                throw new JobDefinitionException("a sum or an average of floating-point numbers does not fit a "
                        + component.getSimpleName() + ": make the component a double");
            }
            if (divisor == 0 && states[at + 1] == 0 && component == Double.class) {
                return Double.longBitsToDouble(states[at]); // The sum is exact.
            }
            double[] terms = takeTerms(states, at);
            double number = divisor == 0 ? ExactAccumulator.round(terms) : ExactAccumulator.divide(terms, divisor);
            return component == Float.class ? (Object) (float) number : (Object) number;
        }
    }

    /**
     * Adds numbers whose class is known only when the first of them arrives. The state is the position of the class in
     * {@link #CLASSES}, and then the state of one of the two sums.
     */
    static final class AnySum extends NumberAccumulator {
        /** A sum has the last of these classes that occurs in it. */
        private static final List<Class<?>> CLASSES = List.of(
                Void.class,
                Byte.class,
                Short.class,
                Integer.class,
                Long.class,
                BigDecimal.class,
                Float.class,
                Double.class);

        private static final int FIRST_FLOATING = CLASSES.indexOf(Float.class);

        private final AggregateColumn.Kind kind;
        private final @Nullable Number[] values = new Number[GroupStates.BATCH];
        private final DecimalSum exact = new DecimalSum();
        private final FloatingSum floating = new FloatingSum();

        AnySum(AggregateColumn.Kind kind) {
            super(3);
            this.kind = kind;
        }

        @Override
        void stage(int row, @Nullable Object value) {
            words[row] = value == null ? 0 : CLASSES.indexOf(value.getClass());
            if (value != null && words[row] < 0) {
                throw AggregateColumn.notNumbers(kind, value.getClass().getSimpleName());
            }
            values[row] = (Number) value;
        }

        @Override
        void update(long[] states, int[] groups, int offset, int rows) {
            for (int row = 0; row < rows; row++) {
                int at = groups[row] + offset;
                Number value = values[row];
                if (value != null && include(states, at, words[row]) == floating) {
                    floating.add(states, at + 1, value.doubleValue());
                } else if (value != null) {
                    exact.add(
                            states,
                            at + 1,
                            value instanceof BigDecimal decimal ? decimal : BigDecimal.valueOf(value.longValue()));
                }
            }
            objectBytes = exact.objectBytes + floating.objectBytes;
        }

        /** Notes that a group has numbers of a class, and returns the sum for them. */
        private Accumulator include(long[] states, int at, long numbers) {
            if (states[at] != 0 && numbers != 0 && sumOf(numbers) != sumOf(states[at])) {
                throw AggregateColumn.notNumbers(kind, "a mix of exact and floating-point numbers");
            }
            states[at] = Math.max(states[at], numbers);
            return sumOf(numbers);
        }

        private Accumulator sumOf(long numbers) {
            return numbers >= FIRST_FLOATING ? floating : exact;
        }

        @Override
        void write(long[] states, int at, ByteSink out) throws Exception {
            PartialResult.writeNumber(states[at], out);
            if (states[at] != 0) {
                sumOf(states[at]).write(states, at + 1, out);
            }
        }

        @Override
        void merge(long[] states, int at, PartialResult in) throws Exception {
            long numbers = in.readNumber();
            if (numbers != 0) {
                include(states, at, numbers).merge(states, at + 1, in);
            }
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) throws Exception {
            Class<?> result = component == Object.class ? CLASSES.get((int) states[at]) : component;
            return sumOf(states[at]).result(states, at + 1, divisor, result);
        }

        @Override
        void clear() {
            exact.clear();
            floating.clear();
            objectBytes = 0;
        }
    }

    /**
     * Keeps the smallest or the largest value of a type whose encoding is one word. The state is that word, inverted
     * for the smallest value, so that it only grows as an unsigned number.
     */
    static final class WordExtreme extends NumberAccumulator {
        private final Type<Object> type;
        private final Type.Decoder<Object> decoder;
        private final long inversion;
        private final ByteSink scratch = new ByteSink(Long.BYTES);

        WordExtreme(Type<Object> type, boolean isLargest) {
            super(1);
            this.type = type;
            this.decoder = type.decoder();
            this.inversion = isLargest ? 0 : -1;
        }

        @Override
        void stage(int row, @Nullable Object value) {
            long word = inversion;
            if (value != null) {
                scratch.clear();
                type.encode(value, scratch);
                word = KeyBytes.fullWord(scratch.bytes(), 0);
            }
            words[row] = word ^ Long.MIN_VALUE;
        }

        @Override
        Optional<WordForm> wordForm(Class<?> primitive) {
            return (Object) type == Type.DOUBLE
                    ? Optional.of(WordForm.ORDERED_DOUBLE).filter(form -> primitive == double.class)
                    : Optional.of(WordForm.SAME).filter(form -> isWhole(primitive));
        }

        @Override
        void update(long[] states, int[] groups, int offset, int rows) {
            for (int row = 0; row < rows; row++) {
                offer(states, groups[row] + offset, words[row] ^ Long.MIN_VALUE ^ inversion);
            }
        }

        private static void offer(long[] states, int at, long word) {
            states[at] = Math.max(states[at] ^ Long.MIN_VALUE, word ^ Long.MIN_VALUE) ^ Long.MIN_VALUE;
        }

        @Override
        void write(long[] states, int at, ByteSink out) {
            out.writeLong(states[at]);
        }

        @Override
        void merge(long[] states, int at, PartialResult in) {
            offer(states, at, in.readWord());
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) {
            scratch.clear();
            scratch.writeLong(states[at] ^ inversion);
            return decoder.decode(scratch.bytes(), 0, Long.BYTES);
        }
    }
}
