package dev.jangada.planner.graph;

import java.util.Iterator;
import java.util.Optional;

/**
 * The location in user code of a call to the API. Step labels and error messages refer to it.
 *
 * @param method the API method, such as {@code keyBy}
 * @param line the source location, such as {@code Visits.java:17}, or an empty string if it is unknown
 * @param instruction the call in the bytecode, if it is known
 */
public record CallSite(String method, String line, Optional<Instruction> instruction) {
    private static final String OURS = "dev.jangada.planner.";

    private static final String EXEC = "dev.jangada.api.Exec";

    /**
     * A position in the bytecode of a class.
     *
     * @param method the name of a method, followed by its descriptor
     * @param offset the index into the code of that method
     */
    public record Instruction(Class<?> type, String method, int offset) {}

    /** Returns the API call that is in progress on this thread. */
    public static CallSite current() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> {
                    String method = "";
                    for (Iterator<StackWalker.StackFrame> all = frames.iterator(); all.hasNext(); ) {
                        StackWalker.StackFrame frame = all.next();
                        if (!frame.getClassName().startsWith(OURS)
                                && !frame.getClassName().startsWith(EXEC)) {
                            String file = frame.getFileName();
                            Instruction call = new Instruction(
                                    frame.getDeclaringClass(),
                                    frame.getMethodName() + frame.getDescriptor(),
                                    frame.getByteCodeIndex());
                            return new CallSite(
                                    method, file == null ? "" : file + ":" + frame.getLineNumber(), Optional.of(call));
                        }
                        method = frame.getMethodName();
                    }
                    return new CallSite(method, "", Optional.empty());
                });
    }

    @Override
    public String toString() {
        return line.isEmpty() ? method : method + " (" + line + ")";
    }
}
