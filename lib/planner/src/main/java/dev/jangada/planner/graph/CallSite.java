package dev.jangada.planner.graph;

import java.util.Iterator;

/**
 * The location in user code of a call to the API. Step labels and error messages refer to it.
 *
 * @param method the API method, such as {@code keyBy}
 * @param line the source location, such as {@code Visits.java:17}, or an empty string if it is unknown
 */
public record CallSite(String method, String line) {
    private static final String OURS = "dev.jangada.planner.";

    private static final String EXEC = "dev.jangada.api.Exec";

    /** Returns the API call that is in progress on this thread. */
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
