package dev.jangada.api.type;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.internal.codec.ExactAccumulator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that sums equal the BigDecimal sum rounded once, for any order and grouping of the numbers. */
class ExactSumTest {
    private static final long SEED = 1997;
    private static final double MAX = Double.MAX_VALUE;
    private static final double MIN = Double.MIN_VALUE;

    record Mixed(ExactSum first, String name, ExactSum last) {}

    private static double sum(List<Double> numbers) {
        ExactAccumulator sum = new ExactAccumulator();
        numbers.forEach(sum::add);
        return sum.value();
    }

    /** Adds the numbers in random groups, and encodes and decodes some partial sums. */
    private static ExactSum grouped(List<Double> numbers, Random random) {
        List<ExactSum> parts = new ArrayList<>(List.of(ExactSum.ZERO));
        for (double number : numbers) {
            int part = random.nextInt(parts.size() + 1);
            if (part == parts.size()) {
                parts.add(ExactSum.of(number));
            } else {
                parts.set(part, decoded(encoded(parts.get(part).plus(number))));
            }
        }
        Collections.shuffle(parts, random);
        return parts.stream().reduce(ExactSum.ZERO, ExactSum::plus);
    }

    private static byte[] encoded(ExactSum sum) {
        ByteSink sink = new ByteSink(16);
        Type.of(ExactSum.class).encode(sum, sink);
        return Arrays.copyOf(sink.bytes(), sink.length());
    }

    private static ExactSum decoded(byte[] bytes) {
        return Type.of(ExactSum.class).decoder().decode(bytes, 0, bytes.length);
    }

    private static BigDecimal exact(List<Double> numbers) {
        return numbers.stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns numbers of arbitrary magnitude, of a few magnitudes, or numbers that mostly cancel. */
    private static List<Double> numbers(Random random) {
        int kind = random.nextInt(4);
        List<Double> numbers = new ArrayList<>();
        for (int i = random.nextInt(12); i >= 0; i--) {
            double number = switch (kind) {
                case 0 -> Double.longBitsToDouble(random.nextLong());
                case 1 -> random.nextGaussian() * Math.pow(2, random.nextInt(120) - 60);
                case 2 -> Math.scalb(random.nextInt(5) - 2.0, random.nextInt(4) * 53 - 1074);
                default -> Math.scalb(1.0 - random.nextInt(3), 1023 - random.nextInt(3) * 53);
            };
            if (Double.isFinite(number)) {
                numbers.add(number);
                if (random.nextInt(3) == 0) {
                    numbers.add(-number);
                }
            }
        }
        Collections.shuffle(numbers, random);
        return numbers;
    }

    @Test
    void sumsAreExactAndRoundedOnce() {
        Random random = new Random(SEED);
        for (int i = 0; i < 5_000; i++) {
            List<Double> numbers = numbers(random);
            BigDecimal expected = exact(numbers);
            ExactSum sum = grouped(numbers, random);

            assertThat(sum(numbers)).as("%s", numbers).isEqualTo(expected.doubleValue());
            assertThat(sum.value()).as("%s", numbers).isEqualTo(expected.doubleValue());
            assertThat(sum).isEqualTo(grouped(numbers, random));
            assertThat(sum.dividedBy(7))
                    .isEqualTo(expected.divide(BigDecimal.valueOf(7), MathContext.DECIMAL128)
                            .doubleValue());
        }
    }

    @Test
    void sumsCompareByTheirExactValue() {
        Random random = new Random(SEED);
        for (int i = 0; i < 5_000; i++) {
            List<Double> less = numbers(random);
            List<Double> more = new ArrayList<>(less);
            more.addAll(random.nextBoolean() ? List.of(random.nextBoolean() ? MIN : -MIN) : numbers(random));
            int order = exact(less).compareTo(exact(more));
            ExactSum a = grouped(less, random);
            ExactSum b = grouped(more, random);

            assertThat(Integer.signum(a.compareTo(b))).isEqualTo(order);
            assertThat(Integer.signum(Arrays.compareUnsigned(encoded(a), encoded(b))))
                    .isEqualTo(order);
        }
    }

    @Test
    void infinitiesAndNaNPropagate() {
        double infinity = Double.POSITIVE_INFINITY;
        assertThat(sum(List.of(1.0, infinity, -MAX))).isEqualTo(infinity);
        assertThat(sum(List.of(infinity, -infinity, 1.0))).isNaN();
        assertThat(sum(List.of(Double.NaN, infinity))).isNaN();
        assertThat(sum(List.of(MAX, MAX))).isEqualTo(infinity);
        assertThat(sum(List.of(MAX, MAX, -MAX, MIN, -MAX))).isEqualTo(MIN);
        assertThat(sum(List.of(-0.0, -0.0))).isEqualTo(0.0);
        assertThat(sum(List.of())).isEqualTo(0.0);
        assertThat(ExactSum.of(infinity).plus(-infinity).value()).isNaN();
        assertThat(ExactSum.of(infinity).plus(1).dividedBy(2)).isEqualTo(infinity);
        assertThat(ExactSum.of(-0.0)).isEqualTo(ExactSum.ZERO);
        assertThat(ExactSum.ZERO.dividedBy(3)).isEqualTo(0.0);
    }

    @Test
    void digitsAreCarriedBeforeTheyOverflow() {
        ExactAccumulator sum = new ExactAccumulator();
        int count = 1 << 21;
        double tenth = 1.0 / 10;
        for (int i = 0; i < count; i++) {
            sum.add(tenth);
        }
        assertThat(sum.value())
                .isEqualTo(new BigDecimal(tenth)
                        .multiply(BigDecimal.valueOf(count))
                        .doubleValue());
    }

    @Test
    void sumsCanBeRecordComponents() {
        RecordType<Mixed> type = Type.record(Mixed.class);
        Mixed mixed = new Mixed(ExactSum.of(1e100).plus(0.1), "a", ExactSum.of(-0.25));
        ByteSink sink = new ByteSink(16);
        type.encode(mixed, sink);
        assertThat(type.decoder().decode(sink.bytes(), 0, sink.length())).isEqualTo(mixed);
        ByteSink line = new ByteSink(16);
        type.render(sink.bytes(), 0, sink.length(), line);
        Utf8 text = Utf8.wrap(line.bytes(), 0, line.length());
        assertThat(text).hasToString("1.0E100\ta\t-0.25");
        assertThat(type.parse(text)).isEqualTo(new Mixed(ExactSum.of(1e100), "a", ExactSum.of(-0.25)));
    }
}
