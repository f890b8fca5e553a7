package dev.jangada.worker.executor.child;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call to {@code System.exit} that is waiting for the shutdown hooks, as seen from one of those hooks. A shutdown
 * caused by a signal has no such call.
 *
 * @param thread the calling thread
 * @param caller the calling stack frame
 */
public record ExitCall(Thread thread, String caller) {

    /** Returns all calls in progress. */
    public static List<ExitCall> inProgress() {
        List<ExitCall> calls = new ArrayList<>();
        for (Map.Entry<Thread, StackTraceElement[]> thread :
                Thread.getAllStackTraces().entrySet()) {
            String caller = callerOfExit(thread.getValue());
            if (caller != null) {
                calls.add(new ExitCall(thread.getKey(), caller));
            }
        }
        return calls;
    }

    /** Returns the frame that called {@code System.exit}, or null if the stack has no such call. */
    private static @Nullable String callerOfExit(StackTraceElement[] frames) {
        boolean exits = false;
        for (StackTraceElement frame : frames) {
            boolean isExit = frame.getMethodName().equals("exit")
                    && (frame.getClassName().equals("java.lang.Runtime")
                            || frame.getClassName().equals("java.lang.System"));
            if (exits && !isExit) {
                return frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")";
            }
            exits |= isExit;
        }
        return null;
    }
}
