package dev.jangada.tables.describe;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.TimeText;
import dev.jangada.tables.model.TimeText.Order;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects the dates and times among the texts of a column, both as they are with the day first and with the month
 * first. Owned by one thread.
 */
final class TimeSurvey {
    private static final List<Primitive> KINDS =
            List.of(Primitive.DATE, Primitive.TIME, Primitive.DATE_TIME, Primitive.INSTANT);

    private static final List<String> UTC = List.of("Z", "UTC", "+00:00", "+0000", "+00", "-00:00");

    /** A pattern of the user, and a kind of values that it gives. */
    record Given(TimePattern pattern, Primitive kind) {}

    /** A text and its parts. */
    record Example(String text, TimeText parts) {}

    private final List<Given> given = new ArrayList<>();

    /** The first text of each kind. */
    private final Map<Primitive, String> kinds = new EnumMap<>(Primitive.class);

    /** The first and the last numbers of dates with three numbers of two digits. */
    private final IntSummaryStatistics firsts = new IntSummaryStatistics();

    private final IntSummaryStatistics lasts = new IntSummaryStatistics();
    private Primitive lastKind = Primitive.DATE;
    private long count;
    private long withUnknownEnd;
    private String unknown = "";
    private long onlyDayFirst;
    private long onlyMonthFirst;
    private String dayFirstExample = "";
    private String monthFirstExample = "";
    private @Nullable Example unusual;
    private @Nullable Example unordered;
    private @Nullable Example withoutCentury;
    private boolean dependsOnOrder;
    private boolean hasOffset;
    private boolean hasNanoseconds;

    /** A date of the earlier files with each spelling, and the same for the current file. */
    private final Map<Spelling, Example> spellings = new LinkedHashMap<>();

    private Spelling spelling = Spelling.NONE;
    private @Nullable Example spelled;

    /** Whether a file has dates such as 05/03/2026, dates such as 5/3/2026, and a date with only one order. */
    private record Spelling(boolean hasZeros, boolean lacksZeros, boolean showsOrder) {
        static final Spelling NONE = new Spelling(false, false, false);

        Spelling with(TimeText.Date date, boolean hasOneOrder) {
            return new Spelling(
                    hasZeros || (date.isPadded() && Math.min(date.first(), date.second()) < 10),
                    lacksZeros || !date.isPadded(),
                    showsOrder || hasOneOrder);
        }

        boolean contradicts(Spelling other) {
            return hasZeros != lacksZeros && other.hasZeros() == lacksZeros && other.lacksZeros() == hasZeros;
        }
    }

    TimeSurvey(List<TimePattern> patterns) {
        patterns.forEach(pattern -> KINDS.forEach(kind -> given.add(new Given(pattern, kind))));
    }

    /** Drops the user's patterns that a text does not have. */
    void testPatterns(String text) {
        if (!given.isEmpty()) {
            given.removeIf(each -> {
                try {
                    each.pattern().parse(text, each.kind(), Optional.empty());
                    return false;
                } catch (IllegalArgumentException e) {
                    return true;
                }
            });
        }
    }

    /** Adds a text if it is in ISO 8601. */
    boolean addIso(String text) {
        // A failure of the parser is slow, so it gets only texts that start as they should.
        if (text.length() < "00:00".length()
                || text.charAt(0) > '9'
                || !(text.charAt(2) == ':' || text.charAt(4) == '-' || text.charAt(0) == '+' || text.charAt(0) == '-')
                || text.indexOf('-', 5) + text.indexOf(':') < 0) {
            return false;
        }
        if (!isIso(text, lastKind)) {
            Optional<Primitive> kind =
                    KINDS.stream().filter(each -> isIso(text, each)).findFirst();
            if (kind.isEmpty()) {
                return false;
            }
            lastKind = kind.get();
        }
        count(lastKind, text);
        hasOffset = hasOffset || (lastKind == Primitive.INSTANT && UTC.stream().noneMatch(text::endsWith));
        return true;
    }

    private static boolean isIso(String text, Primitive kind) {
        try {
            kind.parseValue(Utf8.of(text));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void count(Primitive kind, String text) {
        count++;
        kinds.putIfAbsent(kind, text);
        hasNanoseconds |= DetectedValues.hasNanoseconds(text);
    }

    /** Adds a text if it is a date or a time in any notation. */
    boolean add(String text) {
        if (unusual == null && addIso(text)) {
            return true;
        }
        TimeText parts = TimeText.of(text);
        TimeText.Date date = parts == null ? null : parts.date();
        boolean fitsDayFirst = date == null || date.in(Order.DAY_FIRST) != null;
        boolean fitsMonthFirst = date == null || date.in(Order.MONTH_FIRST) != null;
        if (parts == null || !(fitsDayFirst || fitsMonthFirst)) {
            unknown = parts == null && TimeText.startsWithUnsortedDate(text) && withUnknownEnd++ == 0 ? text : unknown;
            return false;
        }
        count(parts.kind(), text);
        Example example = new Example(text, parts);
        unusual = unusual == null ? example : unusual;
        hasOffset |= parts.offset() != null && parts.offset().getTotalSeconds() != 0;
        withoutCentury = withoutCentury == null && date != null && date.lacksCentury() ? example : withoutCentury;
        if (date != null && date.needsOrder()) {
            unordered = unordered == null || !dependsOnOrder ? example : unordered;
            dependsOnOrder |= date.first() != date.second();
            spelling = spelling.with(date, fitsDayFirst != fitsMonthFirst);
            spelled = spelled == null && date.first() != date.second() ? example : spelled;
            dayFirstExample = !fitsMonthFirst && onlyDayFirst++ == 0 ? text : dayFirstExample;
            monthFirstExample = !fitsDayFirst && onlyMonthFirst++ == 0 ? text : monthFirstExample;
            if (date.hasShortYear() && date.isPadded() && fitsDayFirst) {
                firsts.accept(date.first());
                lasts.accept(date.year());
            }
        }
        return true;
    }

    /** Starts the texts of a file. */
    void startFile() {
        if (spelled != null) {
            spellings.putIfAbsent(spelling, spelled);
        }
        spelling = Spelling.NONE;
        spelled = null;
    }

    /** Returns a date of a file that does not show its order, if all files that do differ from it in leading zeros. */
    Optional<Example> spelledOtherwise() {
        Map<Spelling, Example> all = new LinkedHashMap<>(spellings);
        if (spelled != null) {
            all.putIfAbsent(spelling, spelled);
        }
        List<Spelling> showing =
                all.keySet().stream().filter(Spelling::showsOrder).toList();
        return all.entrySet().stream()
                .filter(each ->
                        shownOrder() != Order.UNKNOWN && showing.stream().allMatch(each.getKey()::contradicts))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Adds the texts in ISO 8601 of another survey. */
    void addAll(TimeSurvey other) {
        count += other.count;
        other.kinds.forEach(kinds::putIfAbsent);
        hasOffset |= other.hasOffset;
        hasNanoseconds |= other.hasNanoseconds;
    }

    long count() {
        return count;
    }

    /** Returns how many texts start with a date that does not sort as text, and go on in an unknown way. */
    long withUnknownEnd() {
        return withUnknownEnd;
    }

    /** Returns the first of those texts. */
    String unknown() {
        return unknown;
    }

    /** Returns the first text of each kind. */
    Map<Primitive, String> kinds() {
        return kinds;
    }

    /** Returns the user's patterns that all texts have. */
    List<Given> given() {
        return given;
    }

    /** Returns the order that more dates allow than the other. */
    Order shownOrder() {
        return onlyDayFirst == onlyMonthFirst
                ? Order.UNKNOWN
                : onlyDayFirst > onlyMonthFirst ? Order.DAY_FIRST : Order.MONTH_FIRST;
    }

    /** Returns a date that has only one order, or an empty string. */
    String onlyIn(Order order) {
        return order == Order.DAY_FIRST ? dayFirstExample : monthFirstExample;
    }

    /** Returns the first text that is not in ISO 8601. */
    Optional<Example> unusual() {
        return Optional.ofNullable(unusual);
    }

    /** Returns a date that needs an order. If any date has two values, this one has. */
    Optional<Example> unordered() {
        return Optional.ofNullable(unordered);
    }

    Optional<Example> withoutCentury() {
        return Optional.ofNullable(withoutCentury);
    }

    /** Returns whether any date has another value with the month first than with the day first. */
    boolean dependsOnOrder() {
        return dependsOnOrder;
    }

    /** Returns whether dates such as 26-01-31 lie closer together if their year is first. */
    boolean mayHaveYearFirst() {
        return firsts.getCount() == count
                && lasts.getMin() >= 1
                && lasts.getMax() <= 31
                && firsts.getMax() - firsts.getMin() < lasts.getMax() - lasts.getMin();
    }

    /** Returns whether a time has another offset than that of UTC. */
    boolean hasOffset() {
        return hasOffset;
    }

    boolean hasNanoseconds() {
        return hasNanoseconds;
    }
}
