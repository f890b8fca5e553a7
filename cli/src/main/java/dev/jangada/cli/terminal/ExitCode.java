package dev.jangada.cli.terminal;

/** The exit codes of the {@code jangada} command. */
public final class ExitCode {
    /** The command succeeded. If it waited for a job, the job succeeded. */
    public static final int SUCCEEDED = 0;
    /** The job failed or was invalid, or the request was refused. */
    public static final int FAILED = 1;
    /** The command line is invalid. */
    public static final int USAGE = 2;
    /** No leader could be reached. The command changed nothing. */
    public static final int NO_LEADER = 3;
    /** The job was cancelled. */
    public static final int CANCELLED = 4;
    /** The wait timed out. The job is still running. */
    public static final int TIMED_OUT = 5;
    /** The job succeeded, but a loop reached its iteration limit and {@code --require-convergence} was given. */
    public static final int NOT_CONVERGED = 6;
    /** The command lost the cluster. Its request may have taken effect, or its job may still be running. */
    public static final int OUTCOME_UNKNOWN = 7;
    /** A chaos run found no violation, but it lost a worker while the machine was overloaded. */
    public static final int INCONCLUSIVE = 8;
    /** The job's data has failed a check of {@code require}, or has too many bad rows. */
    public static final int CHECK_FAILED = 9;
    /** The command was interrupted. Shells use this code for SIGINT. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}
}
