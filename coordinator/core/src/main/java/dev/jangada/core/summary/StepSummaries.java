package dev.jangada.core.summary;

import dev.jangada.core.Blob;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The summaries of the steps of one job that have ended.
 *
 * <p>They fit a size limit by losing detail in this order. Three quarters of the limit are for details, and those of
 * the shortest steps are dropped first. One quarter is for totals: consecutive iterations of a loop are merged, and if
 * there are none, the shortest step is dropped.
 *
 * @param steps the totals, in the order in which the steps began
 * @param details the details, in the same order
 * @param upcoming the planner's description of the steps after the latest planned one
 * @param dropped the number of steps whose totals were dropped
 */
public record StepSummaries(List<StepSummary> steps, List<StepDetails> details, Blob upcoming, int dropped) {
    /** The summaries of a job in which no step has ended. */
    public static final StepSummaries NONE = new StepSummaries(List.of(), List.of(), Blob.EMPTY, 0);

    private static final int STRING_BYTES = 48;

    public StepSummaries {
        steps = List.copyOf(steps);
        details = List.copyOf(details);
    }

    /** Returns a copy with one more step. It may exceed the limit; see {@link #within}. */
    public StepSummaries plus(StepSummary step, StepDetails stepDetails, Blob nowUpcoming) {
        List<StepSummary> moreSteps = new ArrayList<>(steps);
        moreSteps.add(step);
        List<StepDetails> moreDetails = new ArrayList<>(details);
        moreDetails.add(stepDetails);
        return new StepSummaries(moreSteps, moreDetails, nowUpcoming, dropped);
    }

    /**
     * Returns the numbers of the steps that had to run again.
     *
     * @param position that of the step that is running, or {@link Integer#MAX_VALUE}
     */
    public Set<Integer> undone(int position) {
        Set<Integer> undone = new TreeSet<>();
        int earliestLater = position;
        for (StepSummary step : steps.reversed()) {
            if (step.position() >= earliestLater) {
                undone.add(step.number());
            }
            earliestLater = Math.min(earliestLater, step.position());
        }
        return undone;
    }

    /** Returns a copy without the step of this number and the later ones. */
    public StepSummaries before(int number) {
        return new StepSummaries(
                steps.stream().filter(step -> step.number() < number).toList(),
                details.stream().filter(step -> step.number() < number).toList(),
                upcoming,
                dropped);
    }

    /** Returns a copy whose {@link #bytes} are at most {@code maxBytes}. */
    public StepSummaries within(long maxBytes) {
        Blob next = upcoming.size() <= maxBytes / 8 ? upcoming : Blob.EMPTY;
        long maxTotals = maxBytes / 4 - next.size();
        List<StepSummary> totals = new ArrayList<>(steps);
        int lost = dropped;
        for (long bytes = sum(totals, StepSummary::bytes); bytes > maxTotals; ) {
            long saved = mergeIterations(totals);
            if (saved == 0) {
                StepSummary shortest = removeShortest(totals, StepSummary::activeMillis);
                lost += shortest.iterations();
                saved = shortest.bytes();
            }
            bytes -= saved;
        }
        List<StepDetails> kept = new ArrayList<>(details);
        for (long bytes = sum(kept, StepDetails::bytes); bytes > maxBytes - maxBytes / 4; ) {
            bytes -= removeShortest(kept, StepDetails::activeMillis).bytes();
        }
        return new StepSummaries(totals, kept, next, lost);
    }

    /**
     * Merges the two consecutive summaries of one step that cover the fewest iterations, so that the resolution stays
     * even. Returns the bytes saved, or 0 if there is no such pair.
     */
    private static long mergeIterations(List<StepSummary> totals) {
        Map<Integer, Integer> latestOfEntry = new TreeMap<>();
        int first = -1;
        int second = -1;
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < totals.size(); i++) {
            StepSummary step = totals.get(i);
            Integer before = latestOfEntry.put(step.entry(), i);
            if (before != null && totals.get(before).isContinuedBy(step)) {
                long iterations = (long) totals.get(before).iterations() + step.iterations();
                if (iterations < fewest) {
                    fewest = iterations;
                    first = before;
                    second = i;
                }
            }
        }
        if (first < 0) {
            return 0;
        }
        StepSummary earlier = totals.get(first);
        StepSummary later = totals.remove(second);
        totals.set(first, earlier.plus(later));
        return earlier.bytes() + later.bytes() - totals.get(first).bytes();
    }

    private static <T> T removeShortest(List<T> items, ToLongFunction<T> millis) {
        int shortest = 0;
        for (int i = 1; i < items.size(); i++) {
            if (millis.applyAsLong(items.get(i)) < millis.applyAsLong(items.get(shortest))) {
                shortest = i;
            }
        }
        return items.remove(shortest);
    }

    private static <T> long sum(List<T> items, ToLongFunction<T> bytes) {
        long sum = 0;
        for (T item : items) {
            sum += bytes.applyAsLong(item);
        }
        return sum;
    }

    /** Returns the estimated heap size. It is the same on all masters, and at least the size in a snapshot. */
    public long bytes() {
        return sum(steps, StepSummary::bytes) + sum(details, StepDetails::bytes) + upcoming.size();
    }

    static long bytesOf(String text) {
        return STRING_BYTES + encodedBytes(text);
    }

    /** Returns an upper bound of the size of a text in both UTF-8 and a JVM's heap. */
    static long encodedBytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                return 3L * text.length();
            }
        }
        return text.length();
    }
}
