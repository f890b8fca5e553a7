package dev.jangada.cli.render;

import dev.jangada.common.ByteSizes;
import dev.jangada.common.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import picocli.CommandLine.TypeConversionException;

/** Formats and parses numbers, sizes and times for the command line. */
public final class Format {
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
    public static String bytes(long number) {
        return ByteSizes.format(number);
    }

    /** Formats a duration, such as {@code 1.3 s} or {@code 4 min 12 s}. */
    public static String duration(Duration duration) {
        long millis = Math.max(0, duration.toMillis());
        if (millis < 59_500) {
            return String.format(Locale.ROOT, millis < 9_950 ? "%.1f s" : "%.0f s", millis / 1000.0);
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
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
