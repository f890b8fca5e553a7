package dev.jangada.console.view;

/**
 * Something that has cost a job time, or that needs attention now.
 *
 * @param costMillis an estimate of the time by which it has delayed the job. It only ranks the findings
 * @param text one or two sentences
 */
public record Finding(long costMillis, String text) {

    /** Returns a finding that ranks above all delays, because it holds the job up now or affects its result. */
    public static Finding urgent(String text) {
        return new Finding(Long.MAX_VALUE, text);
    }
}
