package dev.jangada.core.summary;

import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import java.util.List;
import java.util.TreeMap;

/**
 * The totals of a step. In a long loop, one summary covers consecutive iterations of the same step.
 *
 * @param number the number in the step's id, or in the id of its first iteration
 * @param lastNumber the number of its last iteration
 * @param position the number that users see, for its first iteration; a step that runs again has the same position
 * @param entry identifies its node in the job's graph; 0 if the planner has not described it
 * @param call its name; may be empty
 * @param node the planner's description of its last iteration
 * @param iteration the first iteration that it covers, from 1; 0 outside a loop
 * @param iterations the number of iterations that it covers; 1 outside a loop
 * @param endedMillis when it ended; 0 while it runs
 * @param activeMillis the time in which at least one of its attempts ran
 * @param attempts the number of attempts that it started
 * @param counters its counters that are not 0
 * @param branchRecords the records that the map tasks of each source read, in its last iteration
 * @param resultRecords the records that it passed to later steps or wrote to the output, in its last iteration
 * @param resultBytes the size of those records
 */
public record StepSummary(
        int number,
        int lastNumber,
        int position,
        int entry,
        String call,
        Blob node,
        int iteration,
        int iterations,
        Outcome outcome,
        long beganMillis,
        long endedMillis,
        long activeMillis,
        int attempts,
        CounterSet counters,
        List<Long> branchRecords,
        long resultRecords,
        long resultBytes) {
    /** The maximum number of counters in a summary. */
    public static final int MAX_COUNTERS = 48;

    private static final int BYTES = 288;
    private static final int BYTES_PER_NUMBER = 64;

    /** How a step ended. The names are stored in snapshots. */
    public enum Outcome {
        /** It has not ended. The state never holds such a summary. */
        RUNNING,
        /** All of its tasks were committed. */
        FINISHED,
        /** It failed its job. */
        FAILED,
        /** Its job was cancelled or rolled back. */
        STOPPED
    }

    public StepSummary {
        branchRecords = List.copyOf(branchRecords);
    }

    /**
     * Returns whether {@code next} covers the following iterations. The first iteration stays apart, because it reads
     * other steps.
     */
    boolean isContinuedBy(StepSummary next) {
        return entry > 0
                && iteration > 1
                && next.entry == entry
                && next.iteration == iteration + iterations
                && outcome == Outcome.FINISHED
                && next.outcome == Outcome.FINISHED;
    }

    /** Returns one summary for these iterations and the following ones. */
    StepSummary plus(StepSummary next) {
        TreeMap<String, Long> sums = new TreeMap<>(counters.plus(next.counters).values());
        next.counters.values().keySet().forEach(name -> {
            if (sums.size() > MAX_COUNTERS && !counters.values().containsKey(name)) {
                sums.remove(name);
            }
        });
        return new StepSummary(
                number,
                next.lastNumber,
                position,
                entry,
                call,
                next.node,
                iteration,
                iterations + next.iterations,
                outcome,
                beganMillis,
                next.endedMillis,
                activeMillis + next.activeMillis,
                attempts + next.attempts,
                new CounterSet(sums),
                next.branchRecords,
                next.resultRecords,
                next.resultBytes);
    }

    long bytes() {
        long bytes = BYTES + StepSummaries.bytesOf(call) + node.size() + (long) BYTES_PER_NUMBER * branchRecords.size();
        for (String name : counters.values().keySet()) {
            bytes += BYTES_PER_NUMBER + StepSummaries.encodedBytes(name); // Steps share the objects of equal names.
        }
        return bytes;
    }
}
