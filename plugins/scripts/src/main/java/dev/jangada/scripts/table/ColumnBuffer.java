package dev.jangada.scripts.table;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the values of one column of a block. The common types have the memory layout of Apache Arrow, and any other
 * is typed JSON. Owned by one thread.
 */
final class ColumnBuffer {
    private enum Layout {
        LONG,
        DOUBLE,
        DATE,
        DATE_TIME,
        STRING,
        JSON
    }

    private final Shape.Field field;
    private final Layout layout;
    private final BitSet present = new BitSet();

    /** The values of a fixed size, or the offsets of strings. */
    private final ByteSink numbers = new ByteSink(16);

    private final ByteSink strings = new ByteSink(16);
    private final ByteArrayOutputStream json = new ByteArrayOutputStream(0);

    /** Only the layout JSON has one, because a table may have thousands of columns, and each has a buffer. */
    private final @Nullable JsonGenerator typed;

    ColumnBuffer(Shape.Field field) throws IOException {
        this.field = field;
        this.layout = layoutOf(field.shape().content());
        this.typed = layout == Layout.JSON ? new JsonRowWriter.Typed(JsonFormat.FACTORY.createGenerator(json)) : null;
    }

    private static Layout layoutOf(Shape shape) {
        if (!(shape instanceof Shape.Scalar scalar)
                || Times.isDuration(scalar)
                || scalar.form().equals(DetectedValues.WITH_OFFSET)) {
            return Layout.JSON;
        }
        return switch (scalar.kind()) {
            case LONG -> Layout.LONG;
            case DOUBLE -> Layout.DOUBLE;
            case DATE -> Layout.DATE;
            case DATE_TIME -> Layout.DATE_TIME;
            case STRING -> Layout.STRING;
            default -> Layout.JSON;
        };
    }

    void clear() {
        present.clear();
        numbers.clear();
        strings.clear();
        json.reset();
        if (layout == Layout.STRING) {
            writeInt(0);
        }
    }

    /** Adds the value of a row, and returns the size of all values. */
    int add(int row, Object stored) throws IOException {
        Object value = RowWriter.present(field.shape(), stored);
        present.set(row, value != null);
        try {
            switch (layout) {
                case LONG -> writeLong(value == null ? 0 : (Long) value);
                case DOUBLE -> writeLong(value == null ? 0 : Double.doubleToLongBits((Double) value));
                case DATE -> writeInt(value == null ? 0 : Math.toIntExact(((LocalDate) value).toEpochDay()));
                case DATE_TIME -> writeLong(value == null ? 0 : micros((LocalDateTime) value));
                case STRING -> {
                    strings.writeUtf8(
                            value == null
                                    ? ""
                                    : TextValues.format(
                                            (Shape.Scalar) field.shape().content(), value));
                    writeInt(strings.length());
                }
                case JSON -> writeJson(row, stored);
            }
        } catch (IllegalArgumentException e) {
            throw RowWriter.unwritable(field.column(), String.valueOf(value), e);
        } catch (ArithmeticException e) {
            throw RowWriter.unwritable(
                    field.column(), String.valueOf(value), new IllegalArgumentException("is out of range", e));
        }
        return typed == null ? numbers.length() + strings.length() : json.size() + typed.getOutputBuffered();
    }

    /** Follows the last row of a block. */
    void finish() throws IOException {
        if (typed != null) {
            typed.flush();
        }
    }

    private static long micros(LocalDateTime time) {
        int nanos = time.get(ChronoField.NANO_OF_SECOND);
        if (nanos % 1_000 != 0) {
            throw new IllegalArgumentException(
                    "has nanoseconds, which Python lacks (read the file with pyarrow and pandas)");
        }
        return Math.addExact(Math.multiplyExact(time.toEpochSecond(ZoneOffset.UTC), 1_000_000), nanos / 1_000);
    }

    private void writeJson(int row, Object stored) throws IOException {
        JsonGenerator out = Objects.requireNonNull(typed);
        if (row > 0) {
            out.writeRaw(',');
        }
        JsonRowWriter.write(out, field.shape(), field.column(), stored);
    }

    private void writeLong(long value) {
        numbers.writeLong(Long.reverseBytes(value));
    }

    private void writeInt(int value) {
        writeLong(value);
        numbers.truncate(numbers.length() - Integer.BYTES);
    }

    /**
     * Writes five parts, each after its length in eight bytes: the name, the layout, the bits of the present values,
     * the numbers, and the strings or the JSON values with commas between them.
     */
    void writeTo(ByteSink block, int rows) {
        write(block, field.column().getBytes(StandardCharsets.UTF_8));
        write(block, layout.name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
        write(block, Arrays.copyOf(present.toByteArray(), Math.ceilDiv(rows, Byte.SIZE)));
        write(block, numbers.bytes(), numbers.length());
        if (layout == Layout.JSON) {
            write(block, json.toByteArray());
        } else {
            write(block, strings.bytes(), strings.length());
        }
    }

    private static void write(ByteSink block, byte[] part) {
        write(block, part, part.length);
    }

    static void write(ByteSink block, byte[] part, int length) {
        block.writeLong(length);
        block.write(part, 0, length);
    }
}
