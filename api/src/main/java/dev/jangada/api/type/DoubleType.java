package dev.jangada.api.type;

import dev.jangada.api.internal.codec.DoubleParser;
import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.regex.Pattern;

/** Implements {@link Type#DOUBLE}. */
final class DoubleType extends ScalarType<Double> {
    /**
     * Stricter than {@link Double#parseDouble}, which also accepts spaces and Java literals such as {@code 1d} and
     * {@code 0x1p3}.
     */
    private static final Pattern DECIMAL = Pattern.compile("[+-]?([0-9]++(\\.[0-9]*+)?|\\.[0-9]++)([eE][+-]?[0-9]++)?");

    private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]++");

    private final DoubleType keyType;

    DoubleType() {
        super("DOUBLE", Double.BYTES);
        this.keyType = new DoubleType(name());
    }

    /** Creates the type of keys, in which -0.0 is 0.0. */
    private DoubleType(String name) {
        super(name, Double.BYTES);
        this.keyType = this;
    }

    @Override
    public DoubleType asKey() {
        return keyType;
    }

    @Override
    public void encode(Double value, ByteSink out) {
        OrderedNumbers.writeDouble(keyType == this ? value + 0.0 : value, out);
    }

    @Override
    public void encodeLong(long value, ByteSink out) {
        OrderedNumbers.writeDouble((double) value, out);
    }

    @Override
    public Decoder<Double> decoder() {
        return this::read;
    }

    private double read(byte[] bytes, int offset, int length) {
        checkLength(length);
        return OrderedNumbers.readDouble(bytes, offset);
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(Double.toString(read(bytes, offset, length)));
    }

    @Override
    Double parse(Utf8 column) {
        double number = parseDouble(column);
        if (Math.abs(number) >= DoubleParser.EXACT_LIMIT) {
            checkWhole(column, number, "double");
        }
        return number;
    }

    /**
     * Refuses a text of digits alone that its nearest floating-point number does not print as. Two long identifiers
     * would otherwise become one. A fraction or an exponent marks a measurement, which may be rounded.
     */
    static void checkWhole(Utf8 column, double nearest, String type) {
        String text = column.toString();
        if (WHOLE.matcher(text).matches()) {
            BigDecimal exact = new BigDecimal(text).stripTrailingZeros();
            if (new BigDecimal(nearest)
                            .round(new MathContext(exact.precision()))
                            .compareTo(exact)
                    != 0) {
                throw new IllegalArgumentException("would be rounded in a " + type + " (use a long or a BigDecimal)");
            }
        }
    }

    static double parseDouble(Utf8 column) {
        double number = DoubleParser.parse(column.bytes(), column.offset(), column.length());
        if (!Double.isNaN(number)) {
            return number;
        }
        String text = column.toString();
        if (!DECIMAL.matcher(text).matches()) {
            return parseWord(text);
        }
        number = Double.parseDouble(text);
        if (Double.isInfinite(number)) {
            throw new IllegalArgumentException("is too large for a double");
        }
        return number;
    }

    /** Accepts the spellings of NaN and infinity that Java, C and Python use. */
    private static double parseWord(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "nan", "+nan", "-nan" -> Double.NaN;
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> throw new IllegalArgumentException("is not a number");
        };
    }
}
