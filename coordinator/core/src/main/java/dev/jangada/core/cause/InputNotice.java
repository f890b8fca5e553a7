package dev.jangada.core.cause;

/**
 * How the files at a job's input paths differ from its listing, which the answer to a resume reports.
 *
 * @param newerFiles the number of files that are not in the listing, and that the job therefore leaves out
 * @param change a clause such as "the input file logs/a has changed", or empty if no listed file has. A job that starts
 *     over after such a change lists its inputs again
 */
public record InputNotice(int newerFiles, String change) {
    /** The maximum length of a change. */
    public static final int MAX_CHANGE_LENGTH = 500;

    /** No difference is known. */
    public static final InputNotice NONE = new InputNotice(0, "");

    /** Returns what holds for a resumed job. The result has a change only if the job lists its inputs again. */
    public InputNotice afterResume(boolean startsOver) {
        return startsOver && !change.isEmpty() ? new InputNotice(0, change) : new InputNotice(newerFiles, "");
    }
}
