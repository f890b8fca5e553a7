package dev.jangada.tables.model;

import dev.jangada.api.type.Schema.Primitive;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.function.LongFunction;

/** Converts dates and times to and from the numbers that Parquet and Avro store. */
public final class Times {

    public static final long MILLIS = 1_000;
    public static final long MICROS = 1_000_000;
    public static final long NANOS = 1_000_000_000;

    /** The start of the form of a {@code long} that counts nanoseconds. The nanoseconds in a stored unit follow. */
    public static final String DURATION = "duration ";

    /** The form of a {@code long} that the user has declared to count nanoseconds. */
    public static final String NANOSECONDS = "nanoseconds";

    private static final long SECONDS_PER_DAY = 86_400;

    private Times() {}

    /**
     * Returns the function that converts a stored number.
     *
     * @param kind {@code DATE}, {@code TIME}, {@code DATE_TIME} or {@code INSTANT}
     * @param perSecond the units in a second; unused for dates, which count days
     * @param limit the earliest second that may be read, from {@link OldCalendar}
     */
    public static LongFunction<Object> reader(Primitive kind, long perSecond, long limit) {
        return number -> {
            if (kind == Primitive.DATE) {
                LocalDate date = LocalDate.ofEpochDay(number);
                checkCalendar(number * SECONDS_PER_DAY < limit);
                return date;
            } else if (kind == Primitive.TIME) {
                return LocalTime.ofNanoOfDay(Math.multiplyExact(number, NANOS / perSecond));
            }
            Instant instant = instant(
                    Math.floorDiv(number, perSecond), Math.floorMod(number, perSecond) * (NANOS / perSecond), limit);
            return kind == Primitive.INSTANT ? instant : LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        };
    }

    /** Returns an instant, unless it is so old that its file's calendar differs from Java's. */
    public static Instant instant(long seconds, long nanos, long limit) {
        checkCalendar(seconds < limit);
        return Instant.ofEpochSecond(seconds, nanos);
    }

    private static void checkCalendar(boolean isAmbiguous) {
        if (isAmbiguous) {
            throw new IllegalArgumentException(
                    "is an old date in the Julian calendar of Spark or Hive (write the file again, with Spark in"
                            + " rebase mode CORRECTED, or with Hive's proleptic.gregorian setting)");
        }
    }

    /** Returns whether the values of a shape are the nanoseconds of durations. */
    public static boolean isDuration(Shape shape) {
        return shape instanceof Shape.Scalar scalar && scalar.form().startsWith(DURATION);
    }

    /** Returns the nanoseconds in the unit in which durations are stored, or 1 for any other shape. */
    public static long nanosOfUnit(Shape.Scalar shape) {
        return isDuration(shape) ? Long.parseLong(shape.form().substring(DURATION.length())) : 1;
    }

    /** Returns the days since 1970. */
    public static int days(LocalDate date) {
        if (date.toEpochDay() != (int) date.toEpochDay()) {
            throw new IllegalArgumentException("is too far in the past or in the future");
        }
        return (int) date.toEpochDay();
    }

    /** Returns the units in a second with which the times of a shape are stored. */
    public static long perSecond(Shape.Scalar shape) {
        return shape.form().endsWith("millis") ? MILLIS : shape.form().endsWith("nanos") ? NANOS : MICROS;
    }

    /** Returns an {@code Instant}, a {@code LocalDateTime} or a {@code LocalTime} as a number of units. */
    public static long count(Object time, long perSecond) {
        if (time instanceof LocalTime ofDay) {
            return count(Instant.ofEpochSecond(0, ofDay.toNanoOfDay()), perSecond);
        }
        Instant instant = time instanceof LocalDateTime local ? local.toInstant(ZoneOffset.UTC) : (Instant) time;
        long nanosPerUnit = NANOS / perSecond;
        if (instant.getNano() % nanosPerUnit != 0) {
            throw new IllegalArgumentException(
                    "is finer than the microseconds that the format stores (call truncatedTo(ChronoUnit.MICROS),"
                            + " or declare the component with @Nanoseconds)");
        }
        try {
            long borrowed =
                    instant.getEpochSecond() < 0 ? 1 : 0; // The product must not overflow for the earliest time.
            return Math.addExact(
                    Math.multiplyExact(instant.getEpochSecond() + borrowed, perSecond),
                    instant.getNano() / nanosPerUnit - borrowed * perSecond);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("is too far in the past or in the future", e);
        }
    }
}
