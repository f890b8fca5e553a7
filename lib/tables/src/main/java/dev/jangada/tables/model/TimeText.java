package dev.jangada.tables.model;

import dev.jangada.api.type.Schema.Primitive;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A date, a time or both as people write them, such as {@code 31/01/2026}, {@code Jan 5th, 2026 9:30 PM} or {@code
 * 05-JAN-26}. It does not say whether the day or the month is first.
 *
 * @param date the date, if there is one
 * @param time the time of day, if there is one
 * @param offset the offset from UTC, if there is one
 * @param timePattern a pattern of {@link DateTimeFormatter} for all that follows the date
 */
public record TimeText(
        @Nullable Date date,
        @Nullable LocalTime time,
        @Nullable ZoneOffset offset,
        String timePattern) {
    private static final int MAX_LENGTH = 64;

    /** Years of two digits from here up to {@link #FIRST_OLD_YEAR} could well be in either century. */
    private static final int FIRST_UNCLEAR_YEAR = 40;

    private static final int FIRST_OLD_YEAR = 70;

    private static final String WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]{0,6}[.,]*+ ++)?";
    private static final String FIELD = "([0-9]{1,4}+|\\p{L}{3,10}+)(?:st|nd|rd|th|er)?";
    private static final String BETWEEN = "( de | of |[-/., \u5e74\u6708]{0,3}+)";

    private static final Pattern DATE = Pattern.compile(
            WEEKDAY + FIELD + BETWEEN + FIELD + BETWEEN + "([0-9]{1,4}+)[.\u65e5]?", Pattern.CASE_INSENSITIVE);

    private static final Pattern TIME = Pattern.compile(
            "(^|T|,? at |,? ++|[:_])([0-9]{1,2}):([0-9]{2})(?::([0-9]{2})(?:([.,])([0-9]{1,9}))?)?(\\h?[ap]\\.?m\\.?)?"
                    + "( ?(?:Z|UTC|GMT|(?:UTC|GMT)?([-+][0-9]{2}(?::?[0-9]{2})?)))?",
            Pattern.CASE_INSENSITIVE);

    /** The form of C's {@code ctime} and of Java's {@code Date}, whose year follows the time. */
    private static final Pattern YEAR_LAST = Pattern.compile("(\\w{3} \\w{3} +[0-9]{1,2}) ([0-9]{2}:.+) ([0-9]{4})");

    /** The months in English, German, French, Spanish, Portuguese, Italian and Dutch, without accents. */
    private static final Map<String, Integer> MONTHS = byPrefixes(List.of(
            "january januar janner janvier enero janeiro gennaio januari",
            "february februar fevrier febrero fevereiro febbraio februari",
            "march marz maerz mrz mars marzo marco maart mrt",
            "april avril abril aprile",
            "may mai mayo maio maggio mei",
            "june juni juin junio junho giugno",
            "july juli juillet julio julho luglio",
            "august aout agosto augustus",
            "september septembre septiembre setembro settembre",
            "october oktober octobre octubre outubro ottobre",
            "november novembre noviembre novembro",
            "december dezember decembre diciembre dezembro dicembre"));

    /** Which of the first two numbers of a date such as 1/2/2026 is the day. */
    public enum Order {
        /** Only dates that show their order can be read. */
        UNKNOWN,
        DAY_FIRST,
        MONTH_FIRST
    }

    /**
     * The numbers of a date.
     *
     * @param first the day, unless the date {@code needsOrder}
     * @param second the month, unless the date {@code needsOrder}
     * @param year the year as it is written
     * @param isPadded whether the first two numbers have two digits each
     * @param layout a pattern in which {@code 1} and {@code 2} stand for the first two numbers if it needs an order
     */
    public record Date(
            int first,
            int second,
            int year,
            boolean hasShortYear,
            boolean needsOrder,
            boolean isPadded,
            String layout) {
        /** Returns whether the century is anyone's guess. */
        public boolean lacksCentury() {
            return hasShortYear && year >= FIRST_UNCLEAR_YEAR && year < FIRST_OLD_YEAR;
        }

        /** Returns the date, or null if it does not exist in an order. */
        public @Nullable LocalDate in(Order order) {
            boolean isSwapped = needsOrder && order == Order.MONTH_FIRST;
            int day = isSwapped ? second : first;
            int month = isSwapped ? first : second;
            int fullYear = !hasShortYear ? year : year + (year < FIRST_OLD_YEAR ? 2000 : 1900);
            boolean exists =
                    month >= 1 && month <= 12 && YearMonth.of(fullYear, month).isValidDay(day);
            return exists && (!needsOrder || order != Order.UNKNOWN) ? LocalDate.of(fullYear, month, day) : null;
        }
    }

    /** Maps each name, and each start of it with at least three letters that no other month has, to its month. */
    private static Map<String, Integer> byPrefixes(List<String> months) {
        Map<String, Integer> numbers = new HashMap<>();
        for (int month = 1; month <= months.size(); month++) {
            for (String name : months.get(month - 1).split(" ", -1)) {
                for (int length = 3; length <= name.length(); length++) {
                    numbers.merge(name.substring(0, length), month, (one, other) -> one.equals(other) ? one : 0);
                }
            }
        }
        return Map.copyOf(numbers);
    }

    /** Returns the parts of a text without padding, or null if it is no date or time. Its date may not exist. */
    public static @Nullable TimeText of(String given) {
        if (given.length() > MAX_LENGTH) {
            return null;
        }
        boolean hasTime = given.indexOf(':') > 0;
        String text = hasTime && Character.isLetter(given.charAt(0))
                ? YEAR_LAST.matcher(given).replaceFirst("$1 $3 $2")
                : given;
        Matcher day = DATE.matcher(text);
        boolean hasDate = day.lookingAt();
        Date date = hasDate ? date(day) : null;
        String rest = text.substring(hasDate ? day.end() : 0);
        if (rest.isEmpty() || (hasDate && date == null)) {
            return date == null ? null : new TimeText(date, null, null, "");
        }
        Matcher time = TIME.matcher(rest);
        try {
            return hasTime && time.matches() && hasDate != time.group(1).isEmpty() ? withTime(date, time) : null;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Returns whether a text starts with a date whose year is last, and goes on with a time in some notation. */
    public static boolean startsWithUnsortedDate(String text) {
        Matcher day = DATE.matcher(text);
        Date date = text.length() <= MAX_LENGTH && day.lookingAt() ? date(day) : null;
        return date != null
                && !date.layout().startsWith("y")
                && text.substring(day.end()).matches("[-, T]+[0-9]{1,2}[.:h].*")
                && (date.in(Order.DAY_FIRST) != null || date.in(Order.MONTH_FIRST) != null);
    }

    private static @Nullable Date date(Matcher parts) {
        String one = parts.group(1);
        String two = parts.group(3);
        String three = parts.group(5);
        String gap = parts.group(2);
        String layout = "1" + gap + "2" + parts.group(4) + "3";
        boolean startsWithName = !Markers.isDigit(one.charAt(0));
        boolean hasName = startsWithName || !Markers.isDigit(two.charAt(0));
        boolean isYearFirst = !startsWithName && one.length() == 4;
        String dayText = isYearFirst ? three : startsWithName ? two : one;
        String monthText = startsWithName ? one : two;
        String yearText = isYearFirst ? one : three;
        boolean hasShortYear = yearText.length() == 2;
        boolean isCommon = hasName
                || gap.equals("\u5e74")
                || (gap.equals(parts.group(4)) && List.of("/", "-", ".", ". ").contains(gap));
        if (!isCommon
                || dayText.length() > 2
                || (!hasName && monthText.length() > 2)
                || !Markers.isDigit(dayText.charAt(0))
                || !(hasShortYear || isYear(yearText))) {
            return null;
        }
        boolean needsOrder = !hasName && !isYearFirst;
        String month = hasName ? (monthText.length() > 3 ? "MMMM" : "MMM") : needsOrder ? "2" : "M";
        return new Date(
                Integer.parseInt(dayText),
                hasName ? month(monthText) : Integer.parseInt(monthText),
                Integer.parseInt(yearText),
                hasShortYear,
                needsOrder,
                one.length() + two.length() == 4,
                layout.replace("1", isYearFirst ? "yyyy" : startsWithName ? month : needsOrder ? "1" : "d")
                        .replace("2", startsWithName ? "d" : month)
                        .replace("3", isYearFirst ? "d" : hasShortYear ? "yy" : "yyyy"));
    }

    /** Databases write the years 1 and 9999 for an open end. Any other far year belongs to a code. */
    private static boolean isYear(String digits) {
        return digits.length() == 4
                && (digits.charAt(0) == '1'
                        || digits.charAt(0) == '2'
                        || List.of("0001", "9999").contains(digits));
    }

    /** Returns the number of the month with a name, or 0. */
    public static int month(String name) {
        String word = name.toLowerCase(Locale.ROOT);
        Integer month = MONTHS.get(word);
        return month != null
                ? month
                : MONTHS.getOrDefault(
                        Normalizer.normalize(word, Normalizer.Form.NFD).replaceAll("\\p{M}", ""), 0);
    }

    private static @Nullable TimeText withTime(@Nullable Date date, Matcher parts) {
        int hour = Integer.parseInt(parts.group(2));
        String half = parts.group(7);
        String fraction = parts.group(6);
        String zone = parts.group(8);
        if ((half != null && (hour < 1 || hour > 12)) || (zone != null && date == null)) {
            return null;
        }
        LocalTime time = LocalTime.of(
                half == null ? hour : hour % 12 + (half.toLowerCase(Locale.ROOT).contains("p") ? 12 : 0),
                Integer.parseInt(parts.group(3)),
                parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4)),
                fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9)));
        String pattern = parts.group(1).replace("T", "'T'").replace("at", "'at'")
                + (half == null ? "H:mm" : "h:mm")
                + (parts.group(4) == null ? "" : ":ss")
                + (fraction == null ? "" : parts.group(5) + "S".repeat(fraction.length()))
                + (half == null ? "" : Character.isLetter(half.charAt(0)) ? "a" : " a")
                + (zone == null ? "" : (zone.startsWith(" ") ? " " : "") + "[" + "X".repeat(3) + "][X][z]");
        ZoneOffset offset =
                zone == null ? null : parts.group(9) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(9));
        return new TimeText(date, time, offset, pattern);
    }

    /** Returns the kind of value that holds all parts. */
    public Primitive kind() {
        if (date == null || time == null) {
            return date == null ? Primitive.TIME : Primitive.DATE;
        }
        return offset == null ? Primitive.DATE_TIME : Primitive.INSTANT;
    }

    /** Returns a pattern of {@link DateTimeFormatter} for this text. */
    public String pattern(Order order) {
        boolean isDayFirst = order != Order.MONTH_FIRST;
        String layout = date == null ? "" : date.layout();
        return layout.replace("1", isDayFirst ? "d" : "M").replace("2", isDayFirst ? "M" : "d") + timePattern;
    }

    /**
     * Returns this text in ISO 8601, or null if it has no date in an order. Midnight is added or dropped for a kind
     * that needs that.
     */
    public @Nullable String iso(Order order, Primitive wanted) {
        LocalDate day = date == null || date.lacksCentury() ? null : date.in(order);
        String clock = DateTimeFormatter.ISO_LOCAL_TIME.format(time == null ? LocalTime.MIDNIGHT : time);
        if (day == null) {
            return date == null ? clock : null;
        }
        boolean isMidnight = offset == null && (time == null || time.equals(LocalTime.MIDNIGHT));
        return wanted == Primitive.DATE && isMidnight
                ? day.toString()
                : day + "T" + clock + (offset == null ? "" : offset);
    }
}
