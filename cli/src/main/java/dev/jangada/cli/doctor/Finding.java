package dev.jangada.cli.doctor;

/**
 * One result of a check.
 *
 * @param text the observation, in complete sentences
 * @param remedy the suggested fix; empty unless the result is a warning or a failure
 */
public record Finding(Check check, Result result, String text, String remedy) {
    /** The kinds of checks, in the order of the report. */
    public enum Check {
        NAMES,
        PORTS,
        CERTIFICATES,
        CLOCKS,
        DISKS,
        PATHS,
        CLUSTER
    }

    /** The outcome of a check. */
    public enum Result {
        /** The check passed. */
        OK,
        /** The check could not be run. */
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
