package dev.jangada.tables.describe;

import dev.jangada.tables.model.NumberText;
import dev.jangada.tables.model.TimeText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the words of a column that people take for numbers or dates, although no type holds them, such as {@code 12
 * kg} and {@code Jan 2026}. As text, they would sort in another order. Owned by one thread.
 */
final class NearValues {
    /** After this many more misses than hits, a column is not worth the time. */
    private static final int MAX_MISSES = 20;

    private static final int MAX_LENGTH = 32;

    /** Other words after a number, as in {@code 3 rooms} and {@code 36 months}, usually name a class. */
    private static final Pattern MEASURE =
            Pattern.compile("(.*?[0-9])\\h?([kmc]?[gm]|[mcd]l|[Ll]|lbs?|oz|mi|ft|km/h|mph"
                    + "|m[2\u00b2]|sq ?ft|m?s|sec|min|h|[kM]?Wh?|[kKMGT]i?B|\u00b0[CF]?|[kKMB]|bn|mn|[mMbB]illion"
                    + "|[CD][Rr]|(?<=[.,][0-9]{2} )[HS])");

    /** Some programs quote with apostrophes. */
    private static final Pattern QUOTED = Pattern.compile("'([^']++)'");

    private static final Pattern NAMED_MONTH = Pattern.compile("(\\p{L}{3,10}+)([-/., ]{1,2}+)([12][0-9]{3}|[0-9]{2})");
    private static final Pattern NUMBERED_MONTH = Pattern.compile("(?:0?[1-9]|1[0-2])([-/])(?:19|20)[0-9]{2}");
    private static final Pattern WITHOUT_YEAR = Pattern.compile("[0-9]{1,2}[-. ]{1,2}+(\\p{L}{3,10}+)");
    private static final Pattern QUARTER = Pattern.compile("Q[1-4][-/ ](?:19|20)[0-9]{2}");

    private long count;
    private long misses;
    private Optional<Example> first = Optional.empty();

    /**
     * A word, and what it is.
     *
     * @param sort a clause such as "is a month"
     * @param pattern the pattern that reads it as a date, or an empty string
     */
    record Example(String text, String sort, String pattern) {}

    void add(String word) {
        if (misses < count + MAX_MISSES) {
            Optional<Example> found = word.length() <= MAX_LENGTH ? classify(word) : Optional.empty();
            first = first.or(() -> found);
            count += found.isPresent() ? 1 : 0;
            misses += found.isPresent() ? 0 : 1;
        }
    }

    private static Optional<Example> classify(String word) {
        Matcher measure = MEASURE.matcher(word);
        Matcher quoted = QUOTED.matcher(word);
        Matcher named = NAMED_MONTH.matcher(word);
        Matcher numbered = NUMBERED_MONTH.matcher(word);
        Matcher day = WITHOUT_YEAR.matcher(word);
        if (measure.matches() && NumberText.of(measure.group(1)) != null) {
            return Optional.of(new Example(word, "is a number with a unit", ""));
        } else if (quoted.matches() && NumberText.of(quoted.group(1)) != null) {
            return Optional.of(new Example(word, "is a number in apostrophes", ""));
        } else if (named.matches() && TimeText.month(named.group(1)) > 0) {
            String month = named.group(1).length() > 3 ? "MMMM" : "MMM";
            String year = "y".repeat(named.group(3).length());
            return Optional.of(new Example(word, "is a part of a date", month + named.group(2) + year));
        } else if (day.matches() && TimeText.month(day.group(1)) > 0) {
            return Optional.of(new Example(word, "is a date without a year", ""));
        } else if (numbered.matches()) {
            return Optional.of(new Example(word, "is a part of a date", "M" + numbered.group(1) + "yyyy"));
        }
        return Optional.of(new Example(word, "is a quarter", ""))
                .filter(any -> QUARTER.matcher(word).matches());
    }

    long count() {
        return count;
    }

    Optional<Example> first() {
        return first;
    }
}
