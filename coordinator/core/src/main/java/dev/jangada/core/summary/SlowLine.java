package dev.jangada.core.summary;

import dev.jangada.core.Limits;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of a job's own code, from the top of the profiles of its tasks. It affects no decision.
 *
 * @param line such as {@code Visits.java:17}
 * @param millis the time for which tasks ran it or waited in it
 */
public record SlowLine(String line, long millis) {

    /** The number of lines that a job keeps. */
    public static final int MAX_LINES = 8;

    private static final int MAX_LENGTH = 100;

    /** Returns the lines of an attempt within the limits. A job's code can forge them. */
    public static List<SlowLine> within(List<SlowLine> reported, long runMillis) {
        return reported.stream()
                .limit(MAX_LINES)
                .map(each -> new SlowLine(Limits.truncate(each.line, MAX_LENGTH), Math.min(each.millis, runMillis)))
                .filter(each -> each.millis > 0)
                .toList();
    }

    /** Adds the times of equal lines, and returns the slowest lines, in that order. */
    public static List<SlowLine> sum(List<SlowLine> some, List<SlowLine> others) {
        Map<String, Long> sums = Stream.concat(some.stream(), others.stream())
                .collect(Collectors.toMap(SlowLine::line, SlowLine::millis, Long::sum, TreeMap::new));
        return sums.entrySet().stream()
                .map(each -> new SlowLine(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingLong(each -> -each.millis))
                .limit(MAX_LINES)
                .toList();
    }
}
