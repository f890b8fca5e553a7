package dev.jangada.api.type;

import dev.jangada.api.internal.codec.OrderedNumbers;
import dev.jangada.api.internal.codec.TimeParser;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;

/**
 * The types of dates and times without a time zone. A date is encoded as its epoch day, and a time as its nanosecond of
 * the day, each like {@link Type#LONG}. The text form is that of ISO 8601, always with seconds.
 *
 * @param <T> the class of the values
 */
abstract class LocalType<T extends TemporalAccessor> extends ScalarType<T> {

    private final String example;

    private LocalType(String name, int words, String example) {
        super(name, words * Long.BYTES);
        this.example = example;
    }

    /** Decodes a value whose length has been checked. */
    abstract T read(byte[] bytes, int offset);

    /** Returns the text form. It is a method, so that a job without text does not load the formatters. */
    abstract DateTimeFormatter formatter();

    abstract T parseText(Utf8 column);

    @Override
    public final Decoder<T> decoder() {
        return this::checkedRead;
    }

    private T checkedRead(byte[] bytes, int offset, int length) {
        checkLength(length);
        try {
            return read(bytes, offset);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("the bytes are not an encoded " + name(), e);
        }
    }

    @Override
    public final void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(formatter().format(checkedRead(bytes, offset, length)));
    }

    @Override
    final T parse(Utf8 column) {
        try {
            return parseText(column);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("is not " + example, e);
        }
    }

    /** The type of {@link LocalDate}. */
    static final class OfDate extends LocalType<LocalDate> {

        private static final int USUAL_LENGTH = "2026-01-31".length();

        OfDate() {
            super("DATE", 1, "a date like 2026-01-31");
        }

        @Override
        public void encode(LocalDate value, ByteSink out) {
            OrderedNumbers.writeLong(value.toEpochDay(), out);
        }

        @Override
        LocalDate read(byte[] bytes, int offset) {
            return LocalDate.ofEpochDay(OrderedNumbers.readLong(bytes, offset));
        }

        @Override
        DateTimeFormatter formatter() {
            return DateTimeFormatter.ISO_LOCAL_DATE;
        }

        /** Reads the usual form directly, which is ten times as fast as the JDK's parser. */
        @Override
        LocalDate parseText(Utf8 column) {
            byte[] bytes = column.bytes();
            int at = column.offset();
            if (column.length() == USUAL_LENGTH && bytes[at + 4] == '-' && bytes[at + 7] == '-') {
                return LocalDate.of(digits(bytes, at, 4), digits(bytes, at + 5, 2), digits(bytes, at + 8, 2));
            }
            return LocalDate.parse(column.toString());
        }

        private static int digits(byte[] bytes, int from, int count) {
            int number = 0;
            for (int i = from; i < from + count; i++) {
                if (bytes[i] < '0' || bytes[i] > '9') {
                    throw new DateTimeException("expected a digit");
                }
                number = 10 * number + bytes[i] - '0';
            }
            return number;
        }
    }

    /** The type of {@link LocalTime}. */
    static final class OfTime extends LocalType<LocalTime> {

        OfTime() {
            super("TIME", 1, "a time of day like 23:59:59");
        }

        @Override
        public void encode(LocalTime value, ByteSink out) {
            OrderedNumbers.writeLong(value.toNanoOfDay(), out);
        }

        @Override
        LocalTime read(byte[] bytes, int offset) {
            return LocalTime.ofNanoOfDay(OrderedNumbers.readLong(bytes, offset));
        }

        @Override
        DateTimeFormatter formatter() {
            return DateTimeFormatter.ISO_LOCAL_TIME;
        }

        @Override
        LocalTime parseText(Utf8 column) {
            return LocalTime.parse(column.toString());
        }
    }

    /** The type of {@link LocalDateTime}. In text, a space may replace the {@code T}. */
    static final class OfDateTime extends LocalType<LocalDateTime> {

        OfDateTime() {
            super("DATE_TIME", 2, "a date and time without a zone, like 2026-01-31T23:59:59");
        }

        @Override
        public void encode(LocalDateTime value, ByteSink out) {
            OrderedNumbers.writeLong(value.toLocalDate().toEpochDay(), out);
            OrderedNumbers.writeLong(value.toLocalTime().toNanoOfDay(), out);
        }

        @Override
        LocalDateTime read(byte[] bytes, int offset) {
            return LocalDate.ofEpochDay(OrderedNumbers.readLong(bytes, offset))
                    .atTime(LocalTime.ofNanoOfDay(OrderedNumbers.readLong(bytes, offset + Long.BYTES)));
        }

        @Override
        DateTimeFormatter formatter() {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME;
        }

        @Override
        LocalDateTime parseText(Utf8 column) {
            return TimeParser.dateTime(column);
        }
    }
}
