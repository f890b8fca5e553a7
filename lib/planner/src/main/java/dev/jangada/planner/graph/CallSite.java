package dev.jangada.planner.graph;

import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The location in user code of a call to the API. Step labels and error messages refer to it.
 *
 * @param method the API method, such as {@code keyBy}
 * @param line the source location, such as {@code Visits.java:17}, or an empty string if it is unknown
 * @param instruction the call in the bytecode, if it is known
 * @param code what the definition has stated with {@link #withCode}, or an empty string
 */
public record CallSite(String method, String line, Optional<Instruction> instruction, String code) {
    private static final String OURS = "dev.jangada.planner.";

    private static final String EXEC = "dev.jangada.exec.Exec";
    private static final ThreadLocal<@Nullable CallSite> FOREIGN = new ThreadLocal<>();
    private static final ThreadLocal<String> CODE = ThreadLocal.withInitial(() -> "");

    /**
     * A position in the bytecode of a class.
     *
     * @param method the name of a method, followed by its descriptor
     * @param offset the index into the code of that method
     */
    public record Instruction(Class<?> type, String method, int offset) {
        private static Instruction of(StackFrame frame) {
            return new Instruction(
                    frame.getDeclaringClass(), frame.getMethodName() + frame.getDescriptor(), frame.getByteCodeIndex());
        }
    }

    /** Returns the API call that is in progress on this thread. */
    public static CallSite current() {
        CallSite foreign = FOREIGN.get();
        if (foreign != null) {
            return new CallSite(foreign.method, foreign.line, Optional.empty(), CODE.get());
        }
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> of(frames.iterator()));
    }

    /** Returns the position in the job's {@code define} method, or in the lambda that stands for it. */
    static Optional<Instruction> inDefinition() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.takeWhile(frame -> !frame.getClassName().equals(OURS + "DefinitionRunner"))
                        .reduce((inner, outer) -> outer))
                .map(Instruction::of);
    }

    /** Returns the source location from which the calling method was called, for a library that adds operators. */
    public static String lineOfCaller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.skip(2).findFirst())
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }

    /** Attributes the API calls that {@code calls} makes to a place outside Java code, such as a line of a script. */
    public static <T> T as(String method, String line, Supplier<T> calls) {
        CallSite enclosing = FOREIGN.get();
        FOREIGN.set(new CallSite(method, line, Optional.empty(), ""));
        try {
            return calls.get();
        } finally {
            FOREIGN.set(enclosing);
        }
    }

    /**
     * States the code of the operators that {@code calls} adds, in place of their bytecode. A resume repeats the work of an
     * operator whose text has changed, so it must describe all that the operator does. The innermost call counts.
     */
    public static <T> T withCode(String code, Supplier<T> calls) {
        String enclosing = CODE.get();
        CODE.set(code);
        try {
            return calls.get();
        } finally {
            CODE.set(enclosing);
        }
    }

    private static CallSite of(Iterator<StackFrame> frames) {
        String method = "";
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            if (!isOurs(frame)) {
                String file = frame.getFileName();
                String line = file == null ? "" : file + ":" + frame.getLineNumber();
                return new CallSite(method, line, Optional.of(Instruction.of(frame)), CODE.get());
            }
            method = frame.getMethodName();
        }
        return new CallSite(method, "", Optional.empty(), CODE.get());
    }

    private static boolean isOurs(StackFrame frame) {
        return frame.getClassName().startsWith(OURS) || frame.getClassName().startsWith(EXEC);
    }

    @Override
    public String toString() {
        return line.isEmpty() ? method : method + " (" + line + ")";
    }
}
