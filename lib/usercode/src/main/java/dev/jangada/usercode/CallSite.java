package dev.jangada.usercode;

import dev.jangada.api.annotation.Check;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.Checks;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The location in user code of a call to the API. Step labels and error messages refer to it.
 *
 * @param method the API method, such as {@code keyBy}
 * @param line the source location, such as {@code Visits.java:17}, or an empty string if it is unknown
 * @param instruction the call in the bytecode, if it is known
 * @param code what the definition has stated with {@link #withCode}, or an empty string
 * @param suppressed the checks that the calling methods and their classes suppress
 */
public record CallSite(
        String method, String line, Optional<Instruction> instruction, String code, Set<Check> suppressed) {
    private static final String PLANNER = "dev.jangada.planner.";
    private static final String OURS = "dev.jangada.usercode.";

    private static final String EXEC = "dev.jangada.exec.Exec";
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final ThreadLocal<@Nullable CallSite> FOREIGN = new ThreadLocal<>();
    private static final ThreadLocal<String> CODE = ThreadLocal.withInitial(() -> "");

    /** The checks that each method of a class suppresses, by its name. Those of the class have an empty name. */
    private static final ClassValue<Map<String, List<Check>>> SUPPRESSED = new ClassValue<>() {
        @Override
        protected Map<String, List<Check>> computeValue(Class<?> type) {
            Map<String, List<Check>> checks = new HashMap<>();
            try {
                checks.put("", Checks.suppressedBy(type));
                for (Executable each : Stream.concat(
                                Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
                        .toList()) {
                    checks.computeIfAbsent(
                                    each instanceof Constructor<?> ? "<init>" : each.getName(),
                                    name -> new ArrayList<>())
                            .addAll(Checks.suppressedBy(each));
                }
            } catch (LinkageError e) {
                return checks; // A signature names a class that only the submitter has.
            }
            return checks;
        }
    };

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
            return new CallSite(foreign.method, foreign.line, Optional.empty(), CODE.get(), Set.of());
        }
        CallSite site = CallSiteCache.walk(CallSite.class, () -> WALKER.walk(frames -> of(frames.iterator())));
        return new CallSite(site.method, site.line, site.instruction, CODE.get(), site.suppressed);
    }

    /** Returns the position in the job's {@code define} method, or in the lambda that stands for it. */
    public static Optional<Instruction> inDefinition() {
        Optional<?> found = CallSiteCache.walk(
                Optional.class,
                () -> WALKER.walk(frames ->
                                frames.takeWhile(frame -> !isRunner(frame)).reduce((inner, outer) -> outer))
                        .map(Instruction::of));
        return found.map(Instruction.class::cast);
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
        FOREIGN.set(new CallSite(method, line, Optional.empty(), "", Set.of()));
        try {
            return calls.get();
        } finally {
            FOREIGN.set(enclosing);
        }
    }

    /**
     * States the code of the operators that {@code calls} adds, in place of their bytecode. A resume repeats the work
     * of an operator whose text has changed, so it must describe all that the operator does. The innermost call counts.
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

    /** Finds the first frame outside the planner. The frames of a stream that the planner itself runs do not count. */
    private static CallSite of(Iterator<StackFrame> frames) {
        String method = "";
        StackFrame frame = null;
        while (frames.hasNext()) {
            StackFrame next = frames.next();
            if (isOurs(next) && !(frame != null && isRunner(next))) {
                method = next.getMethodName();
                frame = null;
                continue;
            }
            frame = frame == null ? next : frame;
            if (next.getDeclaringClass().getClassLoader() != null) {
                String file = frame.getFileName();
                String line = file == null ? "" : file + ":" + frame.getLineNumber();
                return new CallSite(method, line, Optional.of(Instruction.of(frame)), "", suppressed(next, frames));
            }
        }
        return new CallSite(method, "", Optional.empty(), "", Set.of());
    }

    /** Collects the annotations of the frames up to {@code define}. A lambda has those of its enclosing method. */
    private static Set<Check> suppressed(StackFrame first, Iterator<StackFrame> callers) {
        Set<Check> checks = EnumSet.noneOf(Check.class);
        for (StackFrame frame = first; callers.hasNext() && !isRunner(frame); frame = callers.next()) {
            if (!isOurs(frame) && !frame.getDeclaringClass().getModule().isNamed()) {
                Map<String, List<Check>> ofClass = SUPPRESSED.get(frame.getDeclaringClass());
                String name = frame.getMethodName();
                checks.addAll(ofClass.getOrDefault("", List.of()));
                checks.addAll(
                        ofClass.getOrDefault(name.startsWith("lambda$") ? name.split("\\$", -1)[1] : name, List.of()));
            }
        }
        return checks;
    }

    /** Returns whether a check applies to the operators of this call. */
    public boolean hasCheck(Check check) {
        return !suppressed.contains(check);
    }

    /** Returns the exception with which a check refuses this call. Only Java code can have an annotation. */
    public JobDefinitionException refusal(Check check, String problem) {
        return instruction.isPresent()
                ? Checks.refusal(check, problem)
                : new JobDefinitionException(problem + " (check " + check + ")");
    }

    private static boolean isRunner(StackFrame frame) {
        return frame.getClassName().equals(PLANNER + "DefinitionRunner");
    }

    private static boolean isOurs(StackFrame frame) {
        String name = frame.getClassName();
        return name.startsWith(PLANNER) || name.startsWith(OURS) || name.startsWith(EXEC);
    }

    @Override
    public String toString() {
        return line.isEmpty() ? method : method + " (" + line + ")";
    }
}
