package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Places a later step in its job. To workers it is a job of its own; its id is that of the first step and its number.
 *
 * @param first the job that a client has submitted, which is its own first step
 * @param number of the step; numbers grow, and none is used twice
 * @param from where in the job's definition it begins; empty: at the beginning
 * @param reads the steps whose results it may read from workers, oldest first
 * @param stored the steps whose results it may read from the job's checkpoint, oldest first; all are older than {@code reads}
 * @param writesCheckpoint whether it computes nothing, but copies into a checkpoint what the step after it may read
 */
public record Step(
        JobId first, int number, Blob from, List<JobId> reads, List<JobId> stored, boolean writesCheckpoint) {
    private static final Pattern LATER = Pattern.compile("(job-[0-9]+)-([0-9]{1,9})");

    public Step {
        reads = List.copyOf(reads);
        stored = List.copyOf(stored);
    }

    /** Its id as a job. */
    public JobId id() {
        return id(first, number);
    }

    /** The job that a client has submitted, by the id of any of its steps. */
    public static JobId first(JobId step) {
        Matcher later = LATER.matcher(step.value());
        return later.matches() ? new JobId(later.group(1)) : step;
    }

    /** The number of a step, by its id. */
    public static int number(JobId step) {
        Matcher later = LATER.matcher(step.value());
        return later.matches() ? Integer.parseInt(later.group(2)) : 1;
    }

    public static JobId id(JobId first, int number) {
        return number == 1 ? first : new JobId(first.value() + "-" + number);
    }
}
