package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.SecretMask;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.stream.Stream;

/**
 * Describes exceptions from user code. The exception class is user code too, so any of its methods may throw.
 * Thread-safe.
 */
public final class Throwables {
    /** Bounds the walk along the causes, which may form a cycle. */
    private static final int MAX_DEPTH = 50;

    /** Leaves room for the root cause in a failure message, which is truncated at 2,000 characters. */
    private static final int MAX_WRAPPER_LENGTH = 600;

    private static final String UNMODIFIABLE =
            ": lists and maps in records are unmodifiable after the engine has read or stored them."
                    + " Change a copy, such as new ArrayList<>(list)";

    private Throwables() {}

    /** Returns the text of the exception, followed by its root cause unless the text already includes it. */
    public static String describe(Throwable thrown) {
        Throwable outer = readable(thrown);
        Throwable root = outer;
        for (int depth = 0; depth < MAX_DEPTH && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        String text = SecretMask.current().apply(String.valueOf(outer.toString()));
        String rootText = SecretMask.current().apply(String.valueOf(root.toString()));
        String head = text.length() <= MAX_WRAPPER_LENGTH ? text : text.substring(0, MAX_WRAPPER_LENGTH) + "...";
        boolean isUnmodifiable = root.getClass() == UnsupportedOperationException.class
                && root.getMessage() == null
                && Stream.of(root.getStackTrace())
                        .limit(1)
                        .anyMatch(call -> call.getClassName().startsWith("java.util."));
        return (text.equals(rootText) || head.contains(rootText) ? text : head + "; caused by " + rootText)
                + (isUnmodifiable ? UNMODIFIABLE : "");
    }

    /**
     * Returns the exception if it and its causes can be printed, or else a substitute with its class name and stack
     * trace.
     */
    public static Throwable readable(Throwable thrown) {
        if (thrown instanceof VirtualMachineError) {
            return thrown; // Printing needs the memory or the stack that has just run out.
        }
        try {
            thrown.printStackTrace(new PrintWriter(Writer.nullWriter()));
            Throwable each = thrown;
            for (int depth = 0; depth < MAX_DEPTH && each != null; depth++, each = each.getCause()) {
                String unused = each.getMessage();
            }
            return thrown;
        } catch (OutOfMemoryError e) {
            return thrown;
        } catch (Throwable e) {
            return substitute(thrown, 0);
        }
    }

    private static Throwable substitute(Throwable thrown, int depth) {
        String text;
        try {
            text = thrown.toString();
        } catch (Throwable e) {
            text = thrown.getClass().getName() + " (reading its message throws "
                    + e.getClass().getName() + ")";
        }
        Substitute substitute = new Substitute(String.valueOf(text));
        try {
            substitute.setStackTrace(thrown.getStackTrace());
            Throwable cause = thrown.getCause();
            if (cause != null && depth < MAX_DEPTH) {
                substitute.initCause(substitute(cause, depth + 1));
            }
        } catch (Throwable e) {
            // The substitute keeps the parts that could be read.
        }
        return substitute;
    }

    /** Wraps a failure of user code outside a task. {@code what} is the start of the message. */
    public static JobDefinitionException inDefinition(String what, Throwable thrown) {
        return new JobDefinitionException(what + ": " + describe(thrown), readable(thrown));
    }

    /**
     * Returns the message for a function that has caught an exception of a later function, which thus lost a record.
     */
    public static String caughtFromEmit(Throwable thrown) {
        return "the job's code caught and ignored an exception from emit, which runs the later functions: call emit"
                + " outside the try block. The exception was " + describe(thrown);
    }

    /** Throws an exception of a user's function through a method that cannot declare it, such as {@code emit}. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <T extends Throwable> RuntimeException rethrow(Throwable thrown) throws T {
        throw (T) thrown;
    }

    /** Replaces an unprintable exception and prints as the original would. */
    private static final class Substitute extends RuntimeException {
        Substitute(String text) {
            super(text);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // The text has the original's class name.
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** Lets a checked exception of a later function pass through {@code emit}, which cannot declare it. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <E extends Exception> E unchecked(Exception e) throws E {
        throw (E) e;
    }
}
