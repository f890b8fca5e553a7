package dev.jangada.planner.shuffle;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;

/**
 * Arithmetic on exact sums that are stored in a fixed number of {@code long}s, for use in a hash table.
 *
 * <p>An integer component takes one {@code long}. A {@code double} component takes two: the rounded sum and its
 * rounding error. {@link #add} reports when a sum no longer fits this form, so no precision is lost. Owned by one
 * thread.
 */
public final class CompactSums implements FixedAggregate {
    private final boolean[] isDouble;
    private final long[] next;

    CompactSums(boolean[] isDouble) {
        this.isDouble = isDouble;
        int length = isDouble.length;
        for (boolean each : isDouble) {
            length += each ? 1 : 0;
        }
        this.next = new long[length];
    }

    @Override
    public int valueLength() {
        return isDouble.length;
    }

    @Override
    public int stateLength() {
        return next.length;
    }

    @Override
    public void begin(long[] sums, int at, long[] record, int from) {
        int place = at;
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                sums[place++] = Double.doubleToRawLongBits(decodeDouble(record[from + i]));
                sums[place++] = 0;
            } else {
                sums[place++] = record[from + i];
            }
        }
    }

    /**
     * Adds a record to a sum. Returns false and leaves the sum unchanged if the result overflows, is inexact or is not
     * finite.
     */
    @Override
    public boolean add(long[] sums, int at, long[] record, int from) {
        int place = 0;
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                double high = Double.longBitsToDouble(sums[at + place]);
                double low = Double.longBitsToDouble(sums[at + place + 1]);
                double number = decodeDouble(record[from + i]);
                double sum = high + number;
                double lost = roundingError(high, number, sum);
                double rest = low + lost;
                if (roundingError(low, lost, rest) != 0) { // Also true for NaN.
                    return false;
                }
                next[place++] = Double.doubleToRawLongBits(sum);
                next[place++] = Double.doubleToRawLongBits(rest);
            } else {
                long sum = sums[at + place];
                long number = record[from + i];
                long both = sum + number;
                if (((sum ^ both) & (number ^ both)) < 0) {
                    return false;
                }
                next[place++] = both;
            }
        }
        for (int i = 0; i < next.length; i++) { // Faster than System.arraycopy for so few elements.
            sums[at + i] = next[i];
        }
        return true;
    }

    /**
     * Returns the rounding error of {@code a + b}, or NaN if the sum is not finite (Knuth, vol. 2, 4.2.2, theorem B).
     */
    private static double roundingError(double a, double b, double sum) {
        double ofB = sum - a;
        return (a - (sum - ofB)) + (b - ofB);
    }

    /** Converts a {@code double} that was decoded as a {@code long}. */
    private static double decodeDouble(long value) {
        return Double.longBitsToDouble(value ^ ((value >> (Long.SIZE - 1)) >>> 1));
    }

    /** Encodes a sum in the format of {@link SumAccumulator}. */
    @Override
    public void encode(long[] sums, int at, ByteSink out) {
        int place = at;
        for (boolean each : isDouble) {
            if (each) {
                Type.DOUBLE.encode(Double.longBitsToDouble(sums[place]), out);
                place += 2;
            } else {
                Type.LONG.encodeLong(sums[place++], out);
            }
        }
        place = at;
        for (int i = 0; i < isDouble.length; i++) {
            if (isDouble[i]) {
                double low = Double.longBitsToDouble(sums[place + 1]);
                if (low != 0) {
                    out.write((byte) i);
                    Type.DOUBLE.encode(low, out);
                }
            }
            place += isDouble[i] ? 2 : 1;
        }
    }
}
