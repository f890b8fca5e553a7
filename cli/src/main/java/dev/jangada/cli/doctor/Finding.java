package dev.jangada.cli.doctor;

/**
 * One result of a check.
 *
 * @param text one or more sentences
 * @param remedy one or more sentences; empty unless the result is a warning or a failure
 */
public record Finding(Check check, Result result, String text, String remedy) {
    /** What is checked, in the order of the report. */
    public enum Check {
        NAMES,
        PORTS,
        CERTIFICATES,
        CLOCKS,
        DISKS,
        PATHS,
        CLUSTER
    }

    /** How a check ended. */
    public enum Result {
        /** There is evidence that all is well. */
        OK,
        /** The check could not be made. */
        SKIP,
        /** Jobs can run, but something deserves attention. */
        WARN,
        /** Something must be fixed. */
        FAIL
    }

    static Finding ok(Check check, String text) {
        return new Finding(check, Result.OK, text, "");
    }

    static Finding skipped(Check check, String text) {
        return new Finding(check, Result.SKIP, text, "");
    }

    static Finding warning(Check check, String text, String remedy) {
        return new Finding(check, Result.WARN, text, remedy);
    }

    static Finding failure(Check check, String text, String remedy) {
        return new Finding(check, Result.FAIL, text, remedy);
    }
}
