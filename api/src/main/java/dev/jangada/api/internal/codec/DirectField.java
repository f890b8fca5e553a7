package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The common kinds of component, which generated code encodes and decodes without boxes and without their {@link
 * FieldCodec}. The bytes are the same. Each kind has the static methods {@code writeX} and {@code readX}.
 */
public enum DirectField {
    LONG(long.class, "Long"),
    INT(int.class, "Int"),
    DOUBLE(double.class, "Double"),
    /** A {@code double} in a key, where -0.0 is 0.0. */
    DOUBLE_KEY(double.class, "DoubleKey"),
    /** A {@code String} or null, which other data follows. */
    STRING(String.class, "String"),
    /** A {@code String} or null at the end of the encoding. */
    LAST_STRING(String.class, "LastString");

    private final Class<?> type;
    private final String suffix;

    DirectField(Class<?> type, String suffix) {
        this.type = type;
        this.suffix = suffix;
    }

    Class<?> type() {
        return type;
    }

    /** Returns a handle that takes a value and a {@link ByteSink}. */
    MethodHandle writer() throws ReflectiveOperationException {
        return MethodHandles.lookup()
                .findStatic(
                        DirectField.class, "write" + suffix, MethodType.methodType(void.class, type, ByteSink.class));
    }

    /** Returns a handle that takes a {@link FieldReader}, and returns a value. */
    MethodHandle reader() throws ReflectiveOperationException {
        return MethodHandles.lookup()
                .findStatic(DirectField.class, "read" + suffix, MethodType.methodType(type, FieldReader.class));
    }

    /** Appends a component of this kind that is in a vector. */
    void write(ColumnVectors vectors, int column, int row, ByteSink out) {
        if (this == LONG || this == INT) {
            writeLong(vectors.getLong(column, row), out);
        } else if (this == DOUBLE) {
            writeDouble(vectors.getDouble(column, row), out);
        } else if (this == DOUBLE_KEY) {
            writeDoubleKey(vectors.getDouble(column, row), out);
        } else {
            int start = out.length() + 1;
            out.write(FieldCodec.PRESENT);
            if (!vectors.writeText(column, row, out)) {
                out.bytes()[start - 1] = FieldCodec.ABSENT;
            } else if (this == STRING) {
                EscapedBytes.escape(out, start);
            }
        }
    }

    static void writeLong(long value, ByteSink out) {
        OrderedNumbers.writeLong(value, out);
    }

    static long readLong(FieldReader in) {
        return OrderedNumbers.readLong(in.bytes(), in.advanceTo(in.position() + Long.BYTES));
    }

    static void writeInt(int value, ByteSink out) {
        OrderedNumbers.writeLong(value, out);
    }

    static int readInt(FieldReader in) {
        long value = readLong(in);
        if ((int) value != value) {
            throw new IllegalArgumentException(value + " is beyond the range of an int");
        }
        return (int) value;
    }

    static void writeDouble(double value, ByteSink out) {
        OrderedNumbers.writeDouble(value, out);
    }

    static double readDouble(FieldReader in) {
        return OrderedNumbers.readDouble(in.bytes(), in.advanceTo(in.position() + Double.BYTES));
    }

    static void writeDoubleKey(double value, ByteSink out) {
        OrderedNumbers.writeDouble(value + 0.0, out);
    }

    static double readDoubleKey(FieldReader in) {
        return readDouble(in);
    }

    static void writeString(@Nullable String value, ByteSink out) {
        int start = out.length() + 1;
        writeLastString(value, out);
        if (value != null) {
            EscapedBytes.escape(out, start);
        }
    }

    static @Nullable String readString(FieldReader in) {
        if (in.readMarker() == FieldCodec.ABSENT) {
            return null;
        }
        byte[] bytes = in.bytes();
        int plainEnd = EscapedBytes.endWithoutEscapes(bytes, in.position(), in.end());
        if (plainEnd >= 0) {
            int from = in.advanceTo(plainEnd + EscapedBytes.END_BYTES);
            return new String(bytes, from, plainEnd - from, StandardCharsets.UTF_8);
        }
        int from = in.advanceTo(EscapedBytes.end(bytes, in.position(), in.end()));
        return new String(EscapedBytes.unescape(bytes, from, in.position()), StandardCharsets.UTF_8);
    }

    static void writeLastString(@Nullable String value, ByteSink out) {
        out.write(value == null ? FieldCodec.ABSENT : FieldCodec.PRESENT);
        if (value != null) {
            out.writeUtf8(value);
        }
    }

    static @Nullable String readLastString(FieldReader in) {
        if (in.readMarker() == FieldCodec.ABSENT) {
            return null;
        }
        int from = in.advanceTo(in.end());
        return new String(in.bytes(), from, in.end() - from, StandardCharsets.UTF_8);
    }
}
