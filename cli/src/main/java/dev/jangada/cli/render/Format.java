package dev.jangada.cli.render;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Formats and parses numbers, sizes and times for the command line. */
public final class Format {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)?");
    private static final String[] UNITS = {"bytes", "kB", "MB", "GB", "TB", "PB"};

    private Format() {}

    /** Returns the versions of Jangada and Java. The former comes from the jar's manifest. */
    public static String version() {
        String version = Format.class.getPackage().getImplementationVersion();
        return "jangada " + (version == null ? "(not packaged)" : version) + " on Java " + Runtime.version();
    }

    public static String count(long number, String singular) {
        return String.format(Locale.ROOT, "%,d %s%s", number, singular, number == 1 ? "" : "s");
    }

    /** Formats a size in decimal units, such as {@code 12.3 MB}. */
    static String bytes(long number) {
        if (number < 1000) {
            return count(number, "byte");
        }
        double value = number;
        int unit = 0;
        while (value >= 999.5 && unit < UNITS.length - 1) {
            value /= 1000;
            unit++;
        }
        return String.format(Locale.ROOT, value < 9.95 ? "%.1f %s" : "%.0f %s", value, UNITS[unit]);
    }

    /** Formats a duration, such as {@code 1.3 s} or {@code 4 min 12 s}. */
    public static String duration(Duration duration) {
        long millis = Math.max(0, duration.toMillis());
        if (millis < 60_000) {
            return String.format(Locale.ROOT, millis < 10_000 ? "%.1f s" : "%.0f s", millis / 1000.0);
        }
        long seconds = Math.round(millis / 1000.0);
        return seconds < 3600
                ? seconds / 60 + " min " + seconds % 60 + " s"
                : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }

    /** Formats an instant as a local date and time with milliseconds. */
    public static String time(Instant instant) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS xxx", Locale.ROOT)
                .withZone(ZoneId.systemDefault())
                .format(instant);
    }

    /** Formats an instant as a local date and time with seconds. */
    public static String dateTime(Instant instant) {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT)
                .withZone(ZoneId.systemDefault())
                .format(instant);
    }

    public static String percent(double fraction) {
        return Math.round(Math.floor(fraction * 100)) + "%";
    }

    /** Parses {@code 500ms}, {@code 30s}, {@code 5m}, {@code 2h}, {@code 1d} or a plain number of seconds. */
    public static Duration parseDuration(String text) {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            throw new TypeConversionException("'" + text + "' is not a duration: write 500ms, 30s, 5m or 2h");
        }
        try {
            return duration(Long.parseLong(matcher.group(1)), matcher.group(2) == null ? "s" : matcher.group(2));
        } catch (NumberFormatException | ArithmeticException e) {
            throw new TypeConversionException("'" + text + "' is too long a duration: use a smaller value");
        }
    }

    private static Duration duration(long number, String unit) {
        return switch (unit) {
            case "ms" -> Duration.ofMillis(number);
            case "m" -> Duration.ofMinutes(number);
            case "d" -> Duration.ofDays(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofSeconds(number);
        };
    }
}
