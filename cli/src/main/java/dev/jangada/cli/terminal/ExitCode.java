package dev.jangada.cli.terminal;

/** Defines the exit codes of the command. */
public final class ExitCode {
    /** It was done; a job that was waited for has succeeded. */
    public static final int SUCCEEDED = 0;
    /** The job failed, or could not be run as described, or the request was refused. */
    public static final int FAILED = 1;
    /** The command line alone shows that it is wrong. */
    public static final int USAGE = 2;
    /** No leader could be reached. */
    public static final int NO_LEADER = 3;
    /** The job was cancelled. */
    public static final int CANCELLED = 4;
    /** The wait is over before the job; the job goes on. */
    public static final int TIMED_OUT = 5;
    /** The job has succeeded, but a loop in it ended with its last round, and {@code --settled} was asked for. */
    public static final int NOT_CONVERGED = 6;
    /** What shells expect of a process that ended by Ctrl-C. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}
}
