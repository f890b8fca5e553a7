package dev.jangada.tables.model;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.jangada.api.internal.codec.TimeParser;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Converts the typed values of a file into the classes of a record, if nothing is lost. A value that cannot be
 * converted causes an {@link IllegalArgumentException} whose message has no subject, as in "is not a whole number".
 */
public final class Conversions {

    private static final Set<Primitive> NUMBERS = EnumSet.of(
            Primitive.LONG,
            Primitive.INT,
            Primitive.SHORT,
            Primitive.BYTE,
            Primitive.DOUBLE,
            Primitive.FLOAT,
            Primitive.DECIMAL,
            Primitive.EXACT_SUM);

    private static final int UUID_BYTES = 16;

    private Conversions() {}

    public static boolean isNumber(Primitive kind) {
        return NUMBERS.contains(kind);
    }

    public static boolean isWhole(Primitive kind) {
        return kind == Primitive.LONG || kind == Primitive.INT || kind == Primitive.SHORT || kind == Primitive.BYTE;
    }

    /**
     * Returns the conversion of stored values, or empty if no value of that kind can be converted. A stored
     * {@code STRING} or {@code JSON} is passed as the array of its bytes, which the result may keep.
     */
    public static Optional<UnaryOperator<Object>> between(
            Primitive stored, Shape.Scalar target, Optional<ZoneId> zone) {
        Primitive wanted = target.kind();
        if (stored == Primitive.STRING || stored == Primitive.JSON || stored == Primitive.BYTES) {
            return fromBytes(stored, target, zone);
        } else if (stored == wanted) {
            return Optional.of(UnaryOperator.identity());
        } else if (isNumber(stored) && isNumber(wanted)) {
            return Optional.of(value -> number(value, wanted));
        } else if (stored == Primitive.UUID && wanted == Primitive.STRING && target.isText()) {
            return Optional.of(Object::toString);
        } else if (stored == Primitive.DATE_TIME && wanted == Primitive.INSTANT) {
            return zone.map(given -> value -> TimeParser.inZone((LocalDateTime) value, given));
        } else if (stored == Primitive.INSTANT && wanted == Primitive.DATE_TIME) {
            return zone.map(given -> value -> LocalDateTime.ofInstant((Instant) value, given));
        } else if (wanted == Primitive.DATE && (stored == Primitive.DATE_TIME || stored == Primitive.INSTANT)) {
            return between(stored, Shape.Scalar.of(Primitive.DATE_TIME), zone)
                    .map(local -> value -> date((LocalDateTime) local.apply(value)));
        }
        return Optional.empty();
    }

    private static LocalDate date(LocalDateTime time) {
        if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            throw new IllegalArgumentException("is not at midnight, so a LocalDate would lose its time");
        }
        return time.toLocalDate();
    }

    private static Optional<UnaryOperator<Object>> fromBytes(
            Primitive stored, Shape.Scalar target, Optional<ZoneId> zone) {
        if (target.kind() == Primitive.BYTES) {
            return Optional.of(UnaryOperator.identity());
        } else if (stored == Primitive.BYTES && target.kind() == Primitive.UUID) {
            return Optional.of(value -> uuid((byte[]) value));
        } else if (stored == Primitive.BYTES && target.kind() != Primitive.STRING && target.kind() != Primitive.TEXT) {
            return Optional.empty();
        }
        Function<Utf8, Object> parser = TextValues.parser(target, zone);
        return Optional.of(value -> parser.apply(Utf8.wrap((byte[]) value)));
    }

    /** Converts 16 big-endian bytes. */
    public static UUID uuid(byte[] bytes) {
        if (bytes.length != UUID_BYTES) {
            throw new IllegalArgumentException("does not have the 16 bytes of a UUID");
        }
        ByteBuffer halves = ByteBuffer.wrap(bytes);
        return new UUID(halves.getLong(), halves.getLong());
    }

    /** Converts a number to another kind. A floating-point number and a decimal are equal if they print the same. */
    public static Object number(Object value, Primitive wanted) {
        boolean isFloating = value instanceof Double || value instanceof Float;
        return switch (wanted) {
            case DOUBLE, FLOAT, EXACT_SUM -> floating((Number) value, isFloating, wanted);
            case DECIMAL -> decimal((Number) value);
            default -> {
                if (!isFloating && !(value instanceof BigDecimal)) {
                    yield whole(((Number) value).longValue(), wanted);
                }
                BigDecimal exact = decimal((Number) value);
                if (exact.stripTrailingZeros().scale() > 0) {
                    throw new IllegalArgumentException("is not a whole number");
                }
                BigInteger whole = (isFloating ? new BigDecimal(((Number) value).doubleValue()) : exact).toBigInteger();
                if (whole.bitLength() >= Long.SIZE) {
                    throw outOfRange(wanted);
                }
                yield whole(whole.longValue(), wanted);
            }
        };
    }

    private static Object floating(Number value, boolean isFloating, Primitive wanted) {
        Number converted = wanted == Primitive.FLOAT ? (Number) value.floatValue() : (Number) value.doubleValue();
        double result = converted.doubleValue();
        boolean isSame = isFloating
                ? Double.compare(result, value.doubleValue()) == 0
                : Double.isFinite(result)
                        && (decimal(converted).compareTo(decimal(value)) == 0
                                || new BigDecimal(result).compareTo(decimal(value)) == 0);
        if (!isSame) {
            throw new IllegalArgumentException(
                    "would be rounded in a " + Shape.Scalar.of(wanted).typeName());
        }
        return wanted == Primitive.EXACT_SUM ? ExactSum.of(result) : converted;
    }

    private static BigDecimal decimal(Number value) {
        if (value instanceof BigDecimal decimal) {
            return decimal;
        } else if (!(value instanceof Double || value instanceof Float)) {
            return BigDecimal.valueOf(value.longValue());
        } else if (!Double.isFinite(value.doubleValue())) {
            throw new IllegalArgumentException("is not a finite number");
        }
        return new BigDecimal(
                value instanceof Float single
                        ? NumberOutput.toString(single, true)
                        : NumberOutput.toString(value.doubleValue(), true));
    }

    private static Object whole(long value, Primitive wanted) {
        Number narrowed = switch (wanted) {
            case INT -> Integer.valueOf((int) value);
            case SHORT -> Short.valueOf((short) value);
            case BYTE -> Byte.valueOf((byte) value);
            default -> Long.valueOf(value);
        };
        if (narrowed.longValue() != value) {
            throw outOfRange(wanted);
        }
        return narrowed;
    }

    private static IllegalArgumentException outOfRange(Primitive wanted) {
        return new IllegalArgumentException(
                "is beyond the range of the type " + Shape.Scalar.of(wanted).typeName());
    }

    /** Converts the two's complement of a stored decimal. */
    public static BigDecimal storedDecimal(byte[] unscaled, int scale) {
        if (unscaled.length == 0
                || unscaled.length > 400) { // 400 bytes stay below the 1,000 digits of a record's decimal.
            throw new IllegalArgumentException("is not a decimal number of a supported size");
        }
        return new BigDecimal(new BigInteger(unscaled), scale);
    }

    /** Returns a decimal with the scale that its shape declares, if it declares one. */
    public static BigDecimal toDeclaredScale(BigDecimal value, Shape.Scalar shape) {
        if (shape.precision() == 0) {
            return value;
        }
        BigDecimal scaled = value.setScale(shape.scale(), RoundingMode.DOWN);
        if (scaled.precision() > shape.precision()
                || (scaled.scale() < value.scale() && scaled.compareTo(value) != 0)) {
            throw new IllegalArgumentException(
                    "does not fit into " + shape.precision() + " digits with " + shape.scale()
                            + " after the point (round it, or give the column another size; in Java, use setScale or @Decimal)");
        }
        return scaled;
    }
}
