package dev.jangada.tables.model;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.TimeParser;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema.Primitive;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Parses dates and times with a pattern of {@link DateTimeFormatter}, and drops no part of them. Immutable. */
public final class TimePattern {

    /** The kinds of values that a pattern can give. */
    public static final Set<Primitive> KINDS =
            Set.of(Primitive.DATE, Primitive.TIME, Primitive.DATE_TIME, Primitive.INSTANT);

    private final String pattern;
    private final DateTimeFormatter formatter;

    /** Throws {@link JobDefinitionException} if the pattern is invalid. */
    public TimePattern(String pattern) {
        this.pattern = pattern;
        try {
            DateTimeFormatterBuilder builder =
                    new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(pattern);
            if (pattern.contains("M") && pattern.chars().noneMatch(letter -> "dDEew".indexOf(letter) >= 0)) {
                builder.parseDefaulting(ChronoField.DAY_OF_MONTH, 1);
            }
            // The strict style refuses February 30, but it needs an era for yyyy.
            this.formatter = (pattern.contains("y") ? builder.parseDefaulting(ChronoField.ERA, 1) : builder)
                    .toFormatter(Locale.US)
                    .withResolverStyle(ResolverStyle.STRICT);
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException(
                    PrintableText.quoted(pattern) + " is not a pattern such as M/d/yyyy H:mm: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a value of one of the {@link #KINDS}, or throws an {@link IllegalArgumentException} without a subject.
     */
    public Object parse(String text, Primitive kind, Optional<ZoneId> zone) {
        try {
            TemporalAccessor parts = formatter.parse(text);
            LocalTime time = parts.query(TemporalQueries.localTime());
            boolean hasZone = parts.query(TemporalQueries.zone()) != null;
            if ((hasZone && kind != Primitive.INSTANT)
                    || (kind == Primitive.DATE && time != null && !time.equals(LocalTime.MIDNIGHT))
                    || (kind == Primitive.TIME && parts.query(TemporalQueries.localDate()) != null)) {
                throw new IllegalArgumentException(
                        "has more parts than a " + kind.valueClass().getSimpleName());
            }
            return switch (kind) {
                case DATE -> LocalDate.from(parts);
                case TIME -> LocalTime.from(parts);
                case DATE_TIME -> LocalDateTime.from(parts);
                default ->
                    hasZone
                            ? Instant.from(parts)
                            : TimeParser.inZone(
                                    LocalDateTime.from(parts),
                                    zone.orElseThrow(() -> new IllegalArgumentException(
                                            "has no time zone (use a LocalDateTime, or call zone(...))")));
            };
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "is not a " + kind.valueClass().getSimpleName() + " with the pattern " + pattern, e);
        }
    }

    /** Returns whether this pattern starts with the day or with the month. */
    public TimeText.Order order() {
        return pattern.startsWith("d")
                ? TimeText.Order.DAY_FIRST
                : pattern.matches("MM?[^M].*") ? TimeText.Order.MONTH_FIRST : TimeText.Order.UNKNOWN;
    }

    @Override
    public String toString() {
        return pattern;
    }
}
