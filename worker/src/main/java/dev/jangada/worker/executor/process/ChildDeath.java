package dev.jangada.worker.executor.process;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorExitReason;
import dev.jangada.protocol.v1.ExecutorExitReason.Cause;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.executor.child.ExecutorMain;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a child JVM exited, and explains the exit to the user.
 *
 * @param exitCode the exit code; 128 + n for signal n
 * @param exitReport the child's own report of the cause; null if it sent none
 * @param strayOutput the start of any invalid output, for which the worker killed the child; null if there was none
 * @param heapBytes the child's maximum heap
 * @param slots the number of slots that shared the heap
 */
record ChildDeath(
        int exitCode,
        @Nullable ExecutorExitReason exitReport,
        @Nullable String strayOutput,
        long heapBytes,
        int slots) {

    private static final int SIGNALLED = 128;
    private static final int SIGTERM = 15;
    private static final Map<Integer, String> SIGNALS =
            Map.of(4, "SIGILL", 6, "SIGABRT", 7, "SIGBUS", 8, "SIGFPE", 9, "SIGKILL", 11, "SIGSEGV", 15, "SIGTERM");

    /** Returns whether another process has asked the child to end, as a batch scheduler does at a time limit. */
    boolean wasTerminated() {
        return exitCode == SIGNALLED + SIGTERM && strayOutput == null && namedAttempt() == null;
    }

    /** Returns the attempt that the child named as the cause of its exit, or null. */
    @Nullable
    AttemptRef namedAttempt() {
        return exitReport != null && exitReport.hasAttempt() ? exitReport.getAttempt() : null;
    }

    /**
     * Returns the message for one of the attempts that died with the child. {@code hasRunCode} says whether the child
     * had run any of the job's code.
     */
    String message(AttemptRef attempt, boolean hasRunCode) {
        if (exitReport != null
                && exitReport.hasAttempt()
                && !exitReport.getAttempt().equals(attempt)) {
            return "the executor exited while this attempt was running: "
                    + cause("attempt " + AttemptNames.text(exitReport.getAttempt()), hasRunCode);
        }
        return cause(exitReport != null && exitReport.hasAttempt() ? "the attempt" : "one of its attempts", hasRunCode);
    }

    private String cause(String who, boolean hasRunCode) {
        Cause cause = exitReport == null ? Cause.CAUSE_UNSPECIFIED : exitReport.getCause();
        String where = exitReport == null ? "" : exitReport.getWhere();
        return switch (cause) {
            case EXIT_CALLED ->
                "user code of " + who + " called System.exit(" + exitCode + ") in " + where
                        + ", which ended the executor: throw an exception instead";
            case OUT_OF_MEMORY -> outOfMemory(who, where);
            case CAUSE_UNSPECIFIED, UNRECOGNIZED -> unexplained(hasRunCode);
        };
    }

    private String outOfMemory(String who, String where) {
        return who + " ran out of memory (" + where + "): the executor's heap is " + (heapBytes >> 20) + " MiB for "
                + slots + " slots; give the worker more memory or fewer slots";
    }

    private String unexplained(boolean hasRunCode) {
        if (exitCode == ExecutorMain.OUT_OF_MEMORY) {
            return outOfMemory("one of its attempts", "Java heap space");
        }
        if (strayOutput != null) {
            return "the worker ended the executor, which wrote something to its standard output that is not a"
                    + " message: \""
                    + strayOutput + "\" (check for native code or JVM options that print)";
        }
        if (exitCode > SIGNALLED) {
            int signal = exitCode - SIGNALLED;
            String name = SIGNALS.getOrDefault(signal, "signal " + signal);
            String hint = signal == 9
                    ? "it was killed, perhaps by the kernel because the host ran out of memory"
                    : "see the executor's log on the worker";
            return "the executor was ended by " + name + ": " + hint;
        }
        return "the executor ended with exit code " + exitCode
                + (hasRunCode
                        ? " and without notice: user code called Runtime.halt, or the JVM crashed"
                        : " before it ran any of the job's code, and its log says why; if this worker's"
                                + " program was moved,"
                                + " replaced or removed since it started, restart the worker");
    }
}
