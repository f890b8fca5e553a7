package dev.jangada.api.type;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.SchemaCodec;
import dev.jangada.api.internal.codec.DoubleParser;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.SurrogateEscapes;
import dev.jangada.api.text.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The types behind the constants of {@link Type} and behind {@link Type#of}. */
public final class PrimitiveTypes {

    private static final VarHandle LONG_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private PrimitiveTypes() {}

    static Type<Utf8> text() {
        return new Text();
    }

    static Type<String> string() {
        return new Strings();
    }

    static Type<Long> longs() {
        return new Longs();
    }

    static Type<Double> doubles() {
        return new Doubles();
    }

    static Type<byte[]> bytes() {
        return new Bytes();
    }

    /** The type of a class. */
    @SuppressWarnings("unchecked")
    static <T> Type<T> of(Class<T> values) {
        Type<?> single = single(values);
        if (single != null) {
            return (Type<T>) single;
        } else if (values.isRecord()) {
            return (Type<T>) RecordType.of(values.asSubclass(Record.class));
        }
        throw new JobDefinitionException("there is no type for " + values.getTypeName()
                + ": make it a record, whose components may also be Lists, Maps and Optionals");
    }

    /** The type of a class whose values are one column in text; null if they are not. */
    public static @Nullable ScalarType<?> single(Class<?> values) {
        return values.isEnum() ? EnumType.of(values) : ByClass.TYPES.get(values);
    }

    /** The type of single values that a {@link SchemaCodec} has a word for. */
    public static Optional<ScalarType<?>> named(String word) {
        return ByClass.TYPES.values().stream()
                .filter(type -> type.schema().equals(word))
                .findFirst();
    }

    /** Made when it is first asked for: by then the constants of {@link Type} are there. */
    private static final class ByClass {
        static final Map<Class<?>, ScalarType<?>> TYPES = types();

        private static Map<Class<?>, ScalarType<?>> types() {
            Map<Class<?>, ScalarType<?>> types = new HashMap<>();
            types.put(String.class, (ScalarType<?>) Type.STRING);
            types.put(Utf8.class, (ScalarType<?>) Type.TEXT);
            types.put(byte[].class, (ScalarType<?>) Type.BYTES);
            types.put(long.class, (ScalarType<?>) Type.LONG);
            types.put(Long.class, (ScalarType<?>) Type.LONG);
            types.put(double.class, (ScalarType<?>) Type.DOUBLE);
            types.put(Double.class, (ScalarType<?>) Type.DOUBLE);
            Ints ints = new Ints();
            types.put(int.class, ints);
            types.put(Integer.class, ints);
            Booleans booleans = new Booleans();
            types.put(boolean.class, booleans);
            types.put(Boolean.class, booleans);
            types.put(Instant.class, new Instants());
            types.put(ExactSum.class, new ExactSumType());
            return types;
        }
    }

    /** The encoding of a {@link Type#DOUBLE}: positive numbers get the sign bit flipped, negative ones all bits. */
    static long encoded(double value) {
        long bits = Double.doubleToLongBits(value + 0.0); // which makes 0.0 of -0.0
        return bits ^ ((bits >> 63) | Long.MIN_VALUE);
    }

    static long readWord(byte[] bytes, int offset) {
        return (long) LONG_BYTES.get(bytes, offset);
    }

    public static double readDouble(byte[] bytes, int offset) {
        long encoded = readWord(bytes, offset);
        return Double.longBitsToDouble(encoded ^ (~(encoded >> 63) | Long.MIN_VALUE));
    }

    private static long readLong(byte[] bytes, int offset, int length, String type) {
        checkLength(length, type);
        return readWord(bytes, offset);
    }

    private static void checkLength(int length, String type) {
        if (length != Long.BYTES) {
            throw new IllegalArgumentException("a " + type + " is 8 bytes long, not " + length);
        }
    }

    private static final class Text extends ScalarType<Utf8> {
        Text() {
            super("TEXT", ANY_LENGTH);
        }

        @Override
        public void encode(Utf8 value, ByteSink out) {
            out.write(value.bytes(), value.offset(), value.length());
        }

        @Override
        public Decoder<Utf8> decoder() {
            return Utf8::wrap;
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.write(bytes, offset, length);
        }

        @Override
        public Utf8 parse(Utf8 column) {
            return column.copy();
        }
    }

    private static final class Strings extends ScalarType<String> {
        Strings() {
            super("STRING", ANY_LENGTH);
        }

        @Override
        public void encode(String value, ByteSink out) {
            out.writeUtf8(value);
        }

        @Override
        public Decoder<String> decoder() {
            return (bytes, offset, length) -> new String(bytes, offset, length, StandardCharsets.UTF_8);
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.write(bytes, offset, length);
        }

        /** Names that differ in what is not UTF-8 would become one. */
        @Override
        public String parse(Utf8 column) {
            String text = column.toString(StandardCharsets.UTF_8);
            if (text.indexOf(SurrogateEscapes.REPLACEMENT) >= 0
                    && !Utf8.of(text).equals(column)) {
                throw new IllegalArgumentException(
                        "is not UTF-8 (convert the file, or make the component a Utf8, which takes any bytes)");
            }
            return text;
        }
    }

    private static final class Longs extends ScalarType<Long> {
        Longs() {
            super("LONG", Long.BYTES);
        }

        @Override
        public void encode(Long value, ByteSink out) {
            encodeLong(value, out);
        }

        @Override
        public void encodeLong(long value, ByteSink out) {
            out.writeLong(value ^ Long.MIN_VALUE);
        }

        @Override
        public Decoder<Long> decoder() {
            return (bytes, offset, length) -> readLong(bytes, offset, length, "LONG") ^ Long.MIN_VALUE;
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.writeDecimal(readLong(bytes, offset, length, "LONG") ^ Long.MIN_VALUE);
        }

        @Override
        public Long parse(Utf8 column) {
            return parseLong(column);
        }

        static long parseLong(Utf8 column) {
            try {
                return column.parseLong();
            } catch (NumberFormatException e) {
                boolean isTooLarge = column.toString().matches("[+-]?[0-9]+");
                throw new IllegalArgumentException(
                        isTooLarge ? "is beyond the range of a long" : "is not a whole number", e);
            }
        }
    }

    /** Encoded so that unsigned order is numeric order. */
    private static final class Doubles extends ScalarType<Double> {
        /** Java also takes blanks, and what only its source code has: {@code 1d}, {@code 0x1p3}. */
        private static final Pattern DECIMAL =
                Pattern.compile("[+-]?(NaN|Infinity|([0-9]++(\\.[0-9]*+)?|\\.[0-9]++)([eE][+-]?[0-9]++)?)");

        Doubles() {
            super("DOUBLE", Double.BYTES);
        }

        @Override
        public void encode(Double value, ByteSink out) {
            out.writeLong(encoded(value));
        }

        @Override
        public void encodeLong(long value, ByteSink out) {
            encode((double) value, out);
        }

        @Override
        public Decoder<Double> decoder() {
            return Doubles::read;
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.writeAscii(Double.toString(read(bytes, offset, length)));
        }

        private static double read(byte[] bytes, int offset, int length) {
            checkLength(length, "DOUBLE");
            return readDouble(bytes, offset);
        }

        @Override
        public Double parse(Utf8 column) {
            double number = DoubleParser.parse(column.bytes(), column.offset(), column.length());
            if (!Double.isNaN(number)) {
                return number;
            }
            String text = column.toString();
            if (!DECIMAL.matcher(text).matches()) {
                throw new IllegalArgumentException("is not a number");
            }
            number = Double.parseDouble(text);
            if (Double.isInfinite(number) && !text.endsWith("Infinity")) {
                throw new IllegalArgumentException("is too large for a double");
            }
            return number;
        }
    }

    private static final class Bytes extends ScalarType<byte[]> {
        Bytes() {
            super("BYTES", ANY_LENGTH);
        }

        @Override
        public void encode(byte[] value, ByteSink out) {
            out.write(value, 0, value.length);
        }

        @Override
        public Decoder<byte[]> decoder() {
            return (bytes, offset, length) -> Arrays.copyOfRange(bytes, offset, offset + length);
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.write(bytes, offset, length);
        }

        @Override
        public byte[] parse(Utf8 column) {
            return column.toByteArray();
        }
    }

    /** As {@link Type#LONG}. */
    private static final class Ints extends ScalarType<Integer> {
        Ints() {
            super("INT", Long.BYTES);
        }

        @Override
        public void encode(Integer value, ByteSink out) {
            LONG.encodeLong(value, out);
        }

        @Override
        public void encodeLong(long value, ByteSink out) {
            LONG.encodeLong(checked(value), out);
        }

        @Override
        public Decoder<Integer> decoder() {
            return (bytes, offset, length) -> checked(readLong(bytes, offset, length, "INT") ^ Long.MIN_VALUE);
        }

        private static int checked(long value) {
            if (value != (int) value) {
                throw new IllegalArgumentException(value + " is no int");
            }
            return (int) value;
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            LONG.render(bytes, offset, length, out);
        }

        @Override
        public Integer parse(Utf8 column) {
            long value = Longs.parseLong(column);
            if (value != (int) value) {
                throw new IllegalArgumentException("is beyond the range of an int");
            }
            return (int) value;
        }
    }

    private static final class Booleans extends ScalarType<Boolean> {
        Booleans() {
            super("BOOLEAN", 1);
        }

        @Override
        public void encode(Boolean value, ByteSink out) {
            out.write((byte) (value ? 1 : 0));
        }

        @Override
        public Decoder<Boolean> decoder() {
            return (bytes, offset, length) -> bytes[offset] != 0;
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.writeAscii(String.valueOf(bytes[offset] != 0));
        }

        /** As Java does, except that what is neither is not false. */
        @Override
        public Boolean parse(Utf8 column) {
            String text = column.toString();
            boolean isTrue = text.equalsIgnoreCase("true");
            if (!isTrue && !text.equalsIgnoreCase("false")) {
                throw new IllegalArgumentException("is neither true nor false");
            }
            return isTrue;
        }
    }

    /** Seconds as {@link Type#LONG}, and the nanoseconds after them, which are never negative. */
    private static final class Instants extends ScalarType<Instant> {
        private static final int NANOS_BYTES = 4;

        Instants() {
            super("INSTANT", Long.BYTES + NANOS_BYTES);
        }

        @Override
        public void encode(Instant value, ByteSink out) {
            LONG.encodeLong(value.getEpochSecond(), out);
            int nanos = value.getNano();
            for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
                out.write((byte) (nanos >> shift));
            }
        }

        @Override
        public Decoder<Instant> decoder() {
            return Instants::read;
        }

        private static Instant read(byte[] bytes, int offset, int length) {
            long seconds = readLong(bytes, offset, length - NANOS_BYTES, "INSTANT") ^ Long.MIN_VALUE;
            long nanos = 0;
            for (int i = offset + Long.BYTES; i < offset + length; i++) {
                nanos = (nanos << Byte.SIZE) | (bytes[i] & 0xff);
            }
            try {
                return Instant.ofEpochSecond(seconds, nanos);
            } catch (DateTimeException | ArithmeticException e) {
                throw new IllegalArgumentException("there is no second " + seconds, e);
            }
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            out.writeAscii(read(bytes, offset, length).toString());
        }

        @Override
        public Instant parse(Utf8 column) {
            try {
                return Instant.parse(column.toString());
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException("is not a time as 2026-01-31T23:59:59Z", e);
            }
        }
    }
}
