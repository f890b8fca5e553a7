package dev.jangada.planner.graph;

import java.util.Iterator;

/**
 * Names a call by which a program has said something about its job.
 *
 * @param method what it called, such as {@code keyBy}
 * @param line where, such as {@code Visits.java:17}; empty if that is not known
 */
public record CallSite(String method, String line) {
    private static final String OURS = "dev.jangada.planner.";

    private static final String EXEC = "dev.jangada.api.Exec";

    /** The call that the program is in. */
    public static CallSite current() {
        return StackWalker.getInstance().walk(frames -> {
            String method = "";
            for (Iterator<StackWalker.StackFrame> all = frames.iterator(); all.hasNext(); ) {
                StackWalker.StackFrame frame = all.next();
                if (!frame.getClassName().startsWith(OURS)
                        && !frame.getClassName().startsWith(EXEC)) {
                    String file = frame.getFileName();
                    return new CallSite(method, file == null ? "" : file + ":" + frame.getLineNumber());
                }
                method = frame.getMethodName();
            }
            return new CallSite(method, "");
        });
    }

    @Override
    public String toString() {
        return line.isEmpty() ? method : method + " (" + line + ")";
    }
}
