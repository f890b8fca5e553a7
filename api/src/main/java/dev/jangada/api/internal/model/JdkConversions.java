package dev.jangada.api.internal.model;

import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.BitSet;
import java.util.Currency;
import java.util.Date;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The conversions of the JDK's value classes. A stored form sorts as {@code compareTo} does. They are looked up by
 * name, so that a job links only the lambdas that it needs. Thread-safe.
 */
@SuppressWarnings({"JavaUtilDate", "JavaDurationGetSecondsGetNano"}) // Users bring these classes.
final class JdkConversions {
    private record Span(long seconds, int nanos) {}

    private record Zoned(Instant instant, int offset, String zone) {}

    private record Clock(long utcNanos, LocalTime time, int offset) {}

    /** A {@code Date} may be one of its subclasses in {@code java.sql}. */
    private record Moment(Instant instant, String subclass) {}

    private record Regex(String pattern, int flags) {}

    private record Whole(long count, long min, long max, long sum) {}

    private record Floating(long count, double min, double max, double sum) {}

    private record MaybeInt(@Nullable Integer value) {}

    private record MaybeLong(@Nullable Long value) {}

    private record MaybeDouble(@Nullable Double value) {}

    private JdkConversions() {}

    /** Returns the conversion of exactly this class, or null. */
    static @Nullable Conversion find(Class<?> type) {
        return switch (type.getPackageName()) {
            case "java.time" -> time(type.getSimpleName());
            case "java.sql" -> sql(type.getSimpleName());
            case "java.util" -> util(type.getSimpleName());
            default -> other(type.getName());
        };
    }

    private static @Nullable Conversion time(String name) {
        return switch (name) {
            case "Year" -> Conversion.of(Year.class, Integer.class, Year::getValue, Year::of);
            case "YearMonth" ->
                text(
                        Conversion.of(YearMonth.class, LocalDate.class, month -> month.atDay(1), YearMonth::from),
                        YearMonth::parse);
            case "MonthDay" -> text(MonthDay.class, MonthDay::parse);
            case "Period" -> text(Period.class, Period::parse);
            case "ZoneId" -> text(ZoneId.class, ZoneId::of);
            case "ZoneOffset" ->
                text(
                        Conversion.of(
                                ZoneOffset.class,
                                Integer.class,
                                offset -> -offset.getTotalSeconds(),
                                seconds -> ZoneOffset.ofTotalSeconds(-seconds)),
                        ZoneOffset::of);
            case "Duration" ->
                text(
                        Conversion.of(
                                Duration.class,
                                Span.class,
                                time -> new Span(time.getSeconds(), time.getNano()),
                                span -> Duration.ofSeconds(span.seconds(), span.nanos())),
                        Duration::parse);
            case "ZonedDateTime" ->
                text(
                        Conversion.of(ZonedDateTime.class, Zoned.class, JdkConversions::zoned, JdkConversions::time),
                        ZonedDateTime::parse);
            case "OffsetDateTime" ->
                text(
                        Conversion.of(
                                OffsetDateTime.class,
                                Zoned.class,
                                time -> zoned(time.toZonedDateTime()),
                                zoned -> time(zoned).toOffsetDateTime()),
                        OffsetDateTime::parse);
            case "OffsetTime" ->
                text(
                        Conversion.of(
                                OffsetTime.class,
                                Clock.class,
                                JdkConversions::clock,
                                clock -> clock.time().atOffset(ZoneOffset.ofTotalSeconds(clock.offset()))),
                        OffsetTime::parse);
            default -> null;
        };
    }

    private static Zoned zoned(ZonedDateTime time) {
        return new Zoned(
                time.toInstant(),
                time.getOffset().getTotalSeconds(),
                time.getZone().getId());
    }

    private static ZonedDateTime time(Zoned zoned) {
        return zoned.instant().atZone(ZoneId.of(zoned.zone()));
    }

    private static Clock clock(OffsetTime time) {
        int offset = time.getOffset().getTotalSeconds();
        return new Clock(
                time.toLocalTime().toNanoOfDay() - Duration.ofSeconds(offset).toNanos(), time.toLocalTime(), offset);
    }

    private static @Nullable Conversion sql(String name) {
        return switch (name) {
            case "Timestamp" -> Conversion.of(Timestamp.class, Instant.class, Timestamp::toInstant, Timestamp::from);
            case "Date" ->
                Conversion.of(java.sql.Date.class, Long.class, Date::getTime, java.sql.Date::new)
                        .withColumn(LocalDate.class, java.sql.Date::toLocalDate, java.sql.Date::valueOf);
            case "Time" ->
                Conversion.of(Time.class, Long.class, Date::getTime, Time::new)
                        .<Time, LocalTime>withColumn(
                                LocalTime.class,
                                time -> time.toLocalTime().plus(Duration.ofMillis(Math.floorMod(time.getTime(), 1000))),
                                time -> new Time(Time.valueOf(time).getTime() + time.get(ChronoField.MILLI_OF_SECOND)));
            default -> null;
        };
    }

    private static @Nullable Conversion util(String name) {
        return switch (name) {
            case "Date" ->
                Conversion.of(Date.class, Moment.class, JdkConversions::moment, JdkConversions::date)
                        .withColumn(Instant.class, date -> moment(date).instant(), Date::from)
                        .<Date>withCanonicalKeys(date -> date instanceof Timestamp ? date : new Date(date.getTime()));
            case "Locale" -> Conversion.of(Locale.class, String.class, JdkConversions::tag, JdkConversions::locale);
            case "Currency" -> text(Currency.class, Currency::getInstance);
            case "BitSet" -> Conversion.of(BitSet.class, byte[].class, BitSet::toByteArray, BitSet::valueOf);
            case "OptionalInt" ->
                Conversion.of(
                        OptionalInt.class,
                        MaybeInt.class,
                        it -> new MaybeInt(it.isPresent() ? it.getAsInt() : null),
                        it -> it.value() == null ? OptionalInt.empty() : OptionalInt.of(it.value()));
            case "OptionalLong" ->
                Conversion.of(
                        OptionalLong.class,
                        MaybeLong.class,
                        it -> new MaybeLong(it.isPresent() ? it.getAsLong() : null),
                        it -> it.value() == null ? OptionalLong.empty() : OptionalLong.of(it.value()));
            case "OptionalDouble" ->
                Conversion.of(
                        OptionalDouble.class,
                        MaybeDouble.class,
                        it -> new MaybeDouble(it.isPresent() ? it.getAsDouble() : null),
                        it -> it.value() == null ? OptionalDouble.empty() : OptionalDouble.of(it.value()));
            default -> statistics(name);
        };
    }

    private static @Nullable Conversion statistics(String name) {
        return switch (name) {
            case "IntSummaryStatistics" ->
                Conversion.of(
                        IntSummaryStatistics.class,
                        Whole.class,
                        it -> new Whole(it.getCount(), it.getMin(), it.getMax(), it.getSum()),
                        it -> new IntSummaryStatistics(it.count(), (int) it.min(), (int) it.max(), it.sum()));
            case "LongSummaryStatistics" ->
                Conversion.of(
                        LongSummaryStatistics.class,
                        Whole.class,
                        it -> new Whole(it.getCount(), it.getMin(), it.getMax(), it.getSum()),
                        it -> new LongSummaryStatistics(it.count(), it.min(), it.max(), it.sum()));
            case "DoubleSummaryStatistics" ->
                Conversion.of(
                        DoubleSummaryStatistics.class,
                        Floating.class,
                        it -> new Floating(it.getCount(), it.getMin(), it.getMax(), it.getSum()),
                        JdkConversions::doubles);
            default -> null;
        };
    }

    /** The constructor refuses the sum of both infinities, which is NaN although neither extreme is. */
    private static DoubleSummaryStatistics doubles(Floating all) {
        if (!Double.isNaN(all.sum()) || Double.isNaN(all.min())) {
            return new DoubleSummaryStatistics(all.count(), all.min(), all.max(), all.sum());
        }
        DoubleSummaryStatistics both = new DoubleSummaryStatistics(1, all.min(), all.min(), Double.NEGATIVE_INFINITY);
        both.combine(new DoubleSummaryStatistics(all.count() - 1, all.max(), all.max(), Double.POSITIVE_INFINITY));
        return both;
    }

    /** A locale such as {@code new Locale("pt_BR")} has no tag, so its parts are separated by slashes. */
    private static String tag(Locale locale) {
        String tag = locale.toLanguageTag();
        return Locale.forLanguageTag(tag).equals(locale)
                ? tag
                : String.join("/", locale.getLanguage(), locale.getCountry(), locale.getVariant());
    }

    @SuppressWarnings("deprecation") // Java 17 has no Locale.of.
    private static Locale locale(String tag) {
        String[] parts = tag.split("/", 3);
        return parts.length == 3 ? new Locale(parts[0], parts[1], parts[2]) : Locale.forLanguageTag(tag);
    }

    /** {@link URI#equals} ignores the case of the scheme, of the host and of escapes. */
    private static URI canonical(URI uri) {
        StringBuilder text = new StringBuilder(uri.toString());
        if (uri.getScheme() != null) {
            text.replace(0, uri.getScheme().length(), uri.getScheme().toLowerCase(Locale.ROOT));
        }
        if (uri.getHost() != null) {
            int host = text.indexOf("//")
                    + 2
                    + (uri.getRawUserInfo() == null ? 0 : uri.getRawUserInfo().length() + 1);
            text.replace(host, host + uri.getHost().length(), uri.getHost().toLowerCase(Locale.ROOT));
        }
        for (int at = text.indexOf("%"); at >= 0 && at + 3 <= text.length(); at = text.indexOf("%", at + 1)) {
            text.replace(at, at + 3, text.substring(at, at + 3).toUpperCase(Locale.ROOT));
        }
        return URI.create(text.toString());
    }

    private static Moment moment(Date date) {
        return new Moment(
                date instanceof Timestamp exact ? exact.toInstant() : Instant.ofEpochMilli(date.getTime()),
                date.getClass() == Date.class ? "" : date.getClass().getName());
    }

    private static Date date(Moment moment) {
        return switch (moment.subclass()) {
            case "java.sql.Timestamp" -> Timestamp.from(moment.instant());
            case "java.sql.Date" -> new java.sql.Date(moment.instant().toEpochMilli());
            case "java.sql.Time" -> new Time(moment.instant().toEpochMilli());
            default -> Date.from(moment.instant());
        };
    }

    private static @Nullable Conversion other(String name) {
        return switch (name) {
            case "java.lang.Character" ->
                text(
                        Conversion.of(Character.class, Integer.class, it -> (int) it, it -> (char) (int) it),
                        JdkConversions::only);
            case "java.lang.StringBuilder" -> text(StringBuilder.class, StringBuilder::new);
            case "java.math.BigInteger" ->
                Conversion.of(BigInteger.class, BigDecimal.class, BigDecimal::new, BigDecimal::toBigIntegerExact);
            case "java.net.URI" -> text(URI.class, URI::create).<URI>withCanonicalKeys(JdkConversions::canonical);
            case "java.io.File" -> text(File.class, File::new);
            case "java.util.regex.Pattern" ->
                Conversion.of(
                        Pattern.class,
                        Regex.class,
                        it -> new Regex(it.pattern(), it.flags()),
                        it -> Pattern.compile(it.pattern(), it.flags()));
            case "java.util.concurrent.atomic.AtomicLong" ->
                Conversion.of(AtomicLong.class, Long.class, AtomicLong::get, AtomicLong::new);
            case "java.util.concurrent.atomic.AtomicInteger" ->
                Conversion.of(AtomicInteger.class, Integer.class, AtomicInteger::get, AtomicInteger::new);
            case "java.util.concurrent.atomic.AtomicBoolean" ->
                Conversion.of(AtomicBoolean.class, Boolean.class, AtomicBoolean::get, AtomicBoolean::new);
            default -> null;
        };
    }

    private static Character only(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException("a char has one character, not " + text.length());
        }
        return text.charAt(0);
    }

    private static <T> Conversion text(Class<T> type, Function<String, T> parse) {
        return Conversion.of(type, String.class, Object::toString, parse);
    }

    private static <T> Conversion text(Conversion stored, Function<String, T> parse) {
        return stored.withColumn(String.class, Object::toString, parse);
    }
}
