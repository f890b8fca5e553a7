package dev.jangada.api.type;

import dev.jangada.api.internal.text.ShortNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;

/**
 * The type of {@link BigDecimal}. A value keeps its scale. A key loses its trailing zeros, so that 1.0 and 1.00 are one
 * key.
 *
 * <p>The encoding starts with a byte for the sign. A number other than zero continues with its magnitude: the position
 * of the decimal point in two bytes, the significant digits in pairs, and a terminator. The bytes of the magnitude are
 * inverted for a negative number. The last two bytes are the scale. Offsets keep 0x00 out of usual encodings, so that
 * records need not escape them.
 */
final class DecimalType extends ScalarType<BigDecimal> {

    /** The limit on the digits and on the scale. Without it, adding 1 to {@code 1e999999999} would take gigabytes. */
    private static final int MAX_DIGITS = 1000;

    private static final String TOO_LONG = "has more than " + MAX_DIGITS + " digits";

    /** The number of digits that always fit in a {@code long}. */
    private static final int LONG_DIGITS = 18;

    private static final int ZERO_SIGN = 2;
    private static final int SHORT_OFFSET = 0x4040;
    private static final int END_OF_DIGITS = 1;
    private static final int PAIR_OFFSET = 2;
    private static final int DIGITS_START = 1 + Short.BYTES;

    private final DecimalType keyType;

    DecimalType() {
        super("DECIMAL", VARIABLE_LENGTH);
        this.keyType = new DecimalType(name());
    }

    /** Creates the type of keys. */
    private DecimalType(String name) {
        super(name, VARIABLE_LENGTH);
        this.keyType = this;
    }

    @Override
    public DecimalType asKey() {
        return keyType;
    }

    @Override
    public void encode(BigDecimal value, ByteSink out) {
        if (isTooLong(value)) {
            throw new IllegalArgumentException("a decimal number " + TOO_LONG + ": round it first");
        }
        int sign = value.signum();
        out.write((byte) (ZERO_SIGN + sign));
        int minScale = 0;
        if (sign != 0) {
            int start = out.length();
            int point = value.precision() - value.scale();
            writeShort(point, out);
            minScale = Math.max(0, writeDigits(value, out) - point);
            for (int i = start; sign < 0 && i < out.length(); i++) {
                out.bytes()[i] = (byte) ~out.bytes()[i];
            }
        }
        writeShort(keyType == this ? minScale : value.scale(), out);
    }

    private static boolean isTooLong(BigDecimal value) {
        return value.scale() > MAX_DIGITS || (long) value.precision() - Math.min(0, value.scale()) > MAX_DIGITS;
    }

    /** Appends the digits without trailing zeros, and returns their number. */
    private static int writeDigits(BigDecimal value, ByteSink out) {
        int start = out.length();
        if (value.precision() <= LONG_DIGITS) {
            out.writeDecimal(Math.abs(value.scaleByPowerOfTen(value.scale()).longValue()));
        } else {
            out.writeAscii(value.unscaledValue().abs().toString());
        }
        byte[] bytes = out.bytes();
        int end = out.length();
        while (bytes[end - 1] == '0') {
            end--;
        }
        int packed = start;
        for (int at = start; at < end; at += 2) {
            int second = at + 1 < end ? bytes[at + 1] - '0' : 0;
            bytes[packed++] = (byte) (PAIR_OFFSET + 10 * (bytes[at] - '0') + second);
        }
        out.truncate(packed);
        out.write((byte) END_OF_DIGITS);
        return end - start;
    }

    private static void writeShort(int value, ByteSink out) {
        out.write((byte) ((value + SHORT_OFFSET) >> Byte.SIZE));
        out.write((byte) (value + SHORT_OFFSET));
    }

    private static int readShort(byte[] bytes, int at, int mask) {
        int value = ((((bytes[at] ^ mask) & 0xff) << Byte.SIZE) | ((bytes[at + 1] ^ mask) & 0xff)) - SHORT_OFFSET;
        if (Math.abs(value) > MAX_DIGITS) {
            throw malformed();
        }
        return value;
    }

    private static IllegalArgumentException malformed() {
        return new IllegalArgumentException("the bytes are not an encoded DECIMAL");
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        encode(BigDecimal.valueOf(value), out);
    }

    @Override
    public Decoder<BigDecimal> decoder() {
        return DecimalType::read;
    }

    private static BigDecimal read(byte[] bytes, int offset, int length) {
        if (length < DIGITS_START || length > MAX_DIGITS) {
            throw malformed();
        }
        int scale = readShort(bytes, offset + length - Short.BYTES, 0);
        int sign = Integer.signum(bytes[offset] - ZERO_SIGN);
        if (sign == 0) {
            return BigDecimal.valueOf(0, scale);
        }
        int mask = sign < 0 ? -1 : 0;
        int pairs = length - DIGITS_START - 1 - Short.BYTES;
        int from = offset + DIGITS_START;
        int digitsScale = 2 * pairs - readShort(bytes, offset + 1, mask);
        BigDecimal number = BigDecimal.ZERO;
        for (int done = 0; done < pairs; done += LONG_DIGITS / 2) {
            int upTo = Math.min(pairs, done + LONG_DIGITS / 2);
            long digits = 0;
            for (int i = done; i < upTo; i++) {
                digits = 100 * digits + (bytes[from + i] ^ mask) - PAIR_OFFSET;
            }
            BigDecimal piece = BigDecimal.valueOf(sign * digits, digitsScale - 2 * (pairs - upTo));
            number = done == 0 ? piece : number.add(piece);
        }
        return number.setScale(scale, RoundingMode.DOWN); // Only zeros are dropped.
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(read(bytes, offset, length).toPlainString());
    }

    @Override
    BigDecimal parse(Utf8 column) {
        return parseDecimal(column);
    }

    static BigDecimal parseDecimal(Utf8 column) {
        BigDecimal number = ShortNumbers.decimal(column.bytes(), column.offset(), column.length());
        return number != null ? number : parseDigitByDigit(column);
    }

    /** Reads plain numbers whose digits fit in a {@code long}, and leaves all others to the JDK. */
    private static BigDecimal parseDigitByDigit(Utf8 column) {
        byte[] bytes = column.bytes();
        int end = column.offset() + column.length();
        boolean isNegative = column.length() > 0 && bytes[column.offset()] == '-';
        long digits = 0;
        int count = 0;
        int point = -1;
        for (int at = column.offset() + (isNegative ? 1 : 0); at < end; at++) {
            if (bytes[at] >= '0' && bytes[at] <= '9' && count < LONG_DIGITS) {
                digits = 10 * digits + bytes[at] - '0';
                count++;
            } else if (bytes[at] == '.' && point < 0) {
                point = count;
            } else {
                return parseGeneral(column);
            }
        }
        return count == 0
                ? parseGeneral(column)
                : BigDecimal.valueOf(isNegative ? -digits : digits, point < 0 ? 0 : count - point);
    }

    private static BigDecimal parseGeneral(Utf8 column) {
        if (column.length() > 2 * MAX_DIGITS) {
            throw new IllegalArgumentException("is too long for a decimal number");
        }
        BigDecimal number;
        try {
            number = new BigDecimal(column.toString(StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("is not a decimal number", e);
        }
        if (isTooLong(number)) {
            throw new IllegalArgumentException(TOO_LONG);
        }
        return number;
    }
}
