package dev.jangada.core;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a step of a job. Its text is the job's id followed by the number, such as {@code job-7-2}. The text of the
 * first step is the job's id alone, because most jobs have only that step.
 *
 * @param number starts at 1; numbers increase and are not reused after a rollback
 */
public record StepId(JobId job, int number) {
    private static final Pattern WITH_NUMBER = Pattern.compile("(job-[0-9]+)-([2-9]|[1-9][0-9]{1,8})");

    public StepId {
        if (number < 1) {
            throw new IllegalArgumentException("a step number must be at least 1, but is " + number);
        }
    }

    /** Returns the id of the first step of {@code job}. */
    public static StepId first(JobId job) {
        return new StepId(job, 1);
    }

    /**
     * Parses the text of an id.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static StepId parse(String text) {
        if (text.indexOf('-') != text.lastIndexOf('-')) { // Most ids need no regular expression.
            Matcher parts = WITH_NUMBER.matcher(text);
            if (parts.matches()) {
                return new StepId(new JobId(parts.group(1)), Integer.parseInt(parts.group(2)));
            }
        }
        return first(new JobId(text));
    }

    public boolean isFirst() {
        return number == 1;
    }

    /** Returns the text of the id. */
    public String value() {
        return isFirst() ? job.value() : job.value() + "-" + number;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StepId step && number == step.number && job.equals(step.job);
    }

    @Override
    public int hashCode() {
        return 31 * job.hashCode() + number;
    }

    @Override
    public String toString() {
        return value();
    }
}
