package dev.jangada.jdbc;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.RowFit;
import dev.jangada.tables.model.RowTarget;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a job in the text format of {@code COPY}, so that the tasks convert them, and the publisher only
 * sends bytes. The first line of a part has the indexes of its columns.
 *
 * @param name the location of the table
 */
record CopyRows(String name, PinnedTable table, LoadMode mode) implements RowTarget {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_KNOWN_DATES = 4096;
    private static final int NANOSECOND_DIGITS = 9;

    @Override
    public String extension() {
        return ".copy";
    }

    @Override
    public boolean isPartitioned(List<String> partitionedBy) {
        return false;
    }

    @Override
    public Encoding encoding(Shape.Struct given, List<String> partitionedBy) {
        Shape.Struct wanted = Shape.Struct.ofArrays(table.columns().stream()
                .map(column -> Shape.Field.of(
                        column.name(),
                        column.required()
                                ? column.type().shape()
                                : new Shape.Maybe(column.type().shape())))
                .toList());
        Shape.Struct rows = RowFit.of(given, wanted, name);
        List<String> written = rows.fields().stream().map(Shape.Field::column).toList();
        for (String column : Stream.concat(mode.matching().keySet().stream(), mode.keys().stream())
                .toList()) {
            if (!written.contains(column)) {
                throw new JobDefinitionException("the job finds the rows of " + name + " by the column "
                        + PrintableText.quoted(column) + ", so its own rows need that column");
            }
        }
        String firstLine = written.stream()
                .map(column -> String.valueOf(table.names().indexOf(column)))
                .collect(Collectors.joining(",", "", "\n"));
        boolean needsNoCheck = mode.matching().isEmpty()
                && RowFit.keepsAll(given, rows)
                && written.stream()
                        .noneMatch(column -> table.column(column).type().roundsTimes());
        return new Encoding() {
            @Override
            public WriteFormat.Writer<Object> open(OutputStream part) {
                return new PartWriter(part, rows, firstLine);
            }

            @Override
            public Optional<Layout> layout() {
                return needsNoCheck ? Optional.of(new Layout.CopyText(firstLine)) : Optional.empty();
            }
        };
    }

    /**
     * Returns a single value as PostgreSQL reads it.
     *
     * @throws IllegalArgumentException if the server would round it
     */
    static String text(ColumnType type, Object value) {
        return switch (value) {
            case String text -> TextValues.format(Shape.Scalar.of(Primitive.STRING), text);
            case byte[] bytes -> "\\x" + HexFormat.of().formatHex(bytes);
            case BigDecimal number when type.precision() == 0 -> number.toPlainString();
            case BigDecimal number ->
                Conversions.toDeclaredScale(number, type.scalar()).toPlainString();
            case LocalDate date -> withEra(date, "");
            case LocalTime time -> time(type, time);
            case LocalDateTime time -> withEra(time.toLocalDate(), " " + time(type, time.toLocalTime()));
            case Instant instant -> {
                LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
                yield withEra(time.toLocalDate(), " " + time(type, time.toLocalTime()) + "+00");
            }
            default -> value.toString();
        };
    }

    private static String time(ColumnType type, LocalTime time) {
        if (time.toNanoOfDay() % Math.powExact(10, NANOSECOND_DIGITS - type.scale()) != 0) {
            throw new IllegalArgumentException(
                    "would be rounded to " + type.scale() + " digits of a second (truncate it)");
        }
        return time.toString();
    }

    /** PostgreSQL has no year 0, and no sign before a year. */
    private static String withEra(LocalDate date, String time) {
        String iso = date.toString();
        if (date.getYear() > 0) {
            return (iso.charAt(0) == '+' ? iso.substring(1) : iso) + time;
        }
        return String.format(
                Locale.ROOT,
                "%04d-%02d-%02d%s BC",
                1 - date.getYear(),
                date.getMonthValue(),
                date.getDayOfMonth(),
                time);
    }

    /** Owned by one thread. */
    private final class PartWriter implements WriteFormat.Writer<Object> {
        private final OutputStream part;
        private final Shape.Struct rows;
        private final ColumnType[] types;
        private final @Nullable String[] required;
        private final Map<LocalDate, byte[]> dates = new HashMap<>();
        private final ByteSink out = new ByteSink(2 * BUFFER_BYTES);

        PartWriter(OutputStream part, Shape.Struct rows, String firstLine) {
            this.part = part;
            this.rows = rows;
            List<String> names = rows.fields().stream().map(Shape.Field::column).toList();
            this.types =
                    names.stream().map(column -> table.column(column).type()).toArray(ColumnType[]::new);
            this.required = names.stream().map(mode.matching()::get).toArray(String[]::new);
            out.writeAscii(firstLine);
        }

        @Override
        public void write(Object row) throws IOException {
            for (int i = 0; i < types.length; i++) {
                Shape.Field field = rows.fields().get(i);
                Object value = RowWriter.present(field.shape(), rows.get(row, i));
                try {
                    if (required[i] != null) {
                        checkMatches(i, value);
                    }
                    switch (value) {
                        case null -> out.writeAscii("\\N");
                        case Long number -> out.writeDecimal(number);
                        case Integer number -> out.writeDecimal(number);
                        case Double number -> out.writeAscii(number.toString());
                        case LocalDate date -> writeDate(date);
                        case List<?> list ->
                            writeEscaped(
                                    array(types[i], (Shape.ListOf) field.shape().content(), list));
                        default -> writeEscaped(text(types[i], value));
                    }
                } catch (IllegalArgumentException e) {
                    throw RowWriter.unwritable(field.column(), Objects.requireNonNullElse(value, "null"), e);
                }
                out.write((byte) (i == types.length - 1 ? '\n' : '\t'));
            }
            if (out.length() >= BUFFER_BYTES) {
                flush();
            }
        }

        /** A row outside the condition would be added again by each run. */
        private void checkMatches(int column, @Nullable Object value) {
            String wanted = Objects.requireNonNull(required[column]);
            boolean matches = value instanceof BigDecimal number
                    ? number.compareTo(new BigDecimal(wanted)) == 0
                    : value != null && text(types[column], value).equals(wanted);
            if (!matches) {
                throw new JobDefinitionException("the job replaces only the rows of " + name + " whose "
                        + rows.fields().get(column).column() + " is " + PrintableText.quoted(wanted)
                        + ", but one of its rows has "
                        + TextValues.quote(String.valueOf(value)) + ": filter it out");
            }
        }

        private static String array(ColumnType type, Shape.ListOf shape, List<?> elements) {
            return elements.stream()
                    .map(stored -> Optional.ofNullable(RowWriter.present(shape.element(), stored))
                            .map(value -> '"'
                                    + text(type, value).replace("\\", "\\\\").replace("\"", "\\\"")
                                    + '"')
                            .orElse("NULL"))
                    .collect(Collectors.joining(",", "{", "}"));
        }

        /** A table has few different dates. */
        private void writeDate(LocalDate date) {
            if (dates.size() == MAX_KNOWN_DATES) {
                dates.clear();
            }
            byte[] text = dates.computeIfAbsent(date, any -> withEra(any, "").getBytes(StandardCharsets.US_ASCII));
            out.write(text, 0, text.length);
        }

        private void writeEscaped(String text) {
            boolean isPlain = true;
            for (int i = 0; i < text.length(); i++) {
                isPlain &= text.charAt(i) >= ' ' && text.charAt(i) != '\\';
            }
            if (!isPlain && text.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("has a NUL character, which PostgreSQL cannot store (remove it)");
            }
            out.writeUtf8(
                    isPlain
                            ? text
                            : text.replace("\\", "\\\\")
                                    .replace("\n", "\\n")
                                    .replace("\r", "\\r")
                                    .replace("\t", "\\t"));
        }

        private void flush() throws IOException {
            part.write(out.bytes(), 0, out.length());
            out.clear();
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }
}
