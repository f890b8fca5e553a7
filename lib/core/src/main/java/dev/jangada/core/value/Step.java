package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a later step of a job. Workers treat it as a separate job, whose id is the first step's id followed by the
 * step number.
 *
 * @param first the submitted job, which is also its own first step
 * @param number the step number; numbers increase and are never reused
 * @param from the position in the job definition at which the step starts; empty for the beginning
 * @param reads the steps whose results it may read from workers, oldest first
 * @param stored the steps whose results it may read from the checkpoint, oldest first; all are older than {@code reads}
 */
public record Step(JobId first, int number, Blob from, List<JobId> reads, List<JobId> stored) {
    private static final Pattern LATER = Pattern.compile("(job-[0-9]+)-([0-9]{1,9})");

    public Step {
        reads = List.copyOf(reads);
        stored = List.copyOf(stored);
    }

    /** Returns the job id of this step. */
    public JobId id() {
        return id(first, number);
    }

    /** Returns the id of the submitted job, given the id of any of its steps. */
    public static JobId first(JobId step) {
        Matcher later = LATER.matcher(step.value());
        return later.matches() ? new JobId(later.group(1)) : step;
    }

    /** Returns the step number in a job id. */
    public static int number(JobId step) {
        Matcher later = LATER.matcher(step.value());
        return later.matches() ? Integer.parseInt(later.group(2)) : 1;
    }

    public static JobId id(JobId first, int number) {
        return number == 1 ? first : new JobId(first.value() + "-" + number);
    }
}
