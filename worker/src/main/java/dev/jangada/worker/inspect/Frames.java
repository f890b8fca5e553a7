package dev.jangada.worker.inspect;

import dev.jangada.protocol.CallTree;
import dev.jangada.protocol.v1.TaskStage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names stack frames, and decides which of them belong to the job's own code. */
final class Frames {
    /** The name of the class loader of a job's jars. */
    private static final String JOB_LOADER = "job";

    private static final String BUILT_IN_JOBS = "dev.jangada.examples.";
    private static final String ATTEMPT_RUNNER = "dev.jangada.worker.task.AttemptRunner.";

    /** The JVM appends an address to the name of a hidden class. */
    private static final Pattern HIDDEN_SUFFIX = Pattern.compile("[/+.]0x[0-9a-f]+.*|\\.[0-9]+$");

    /** The time in a call of the API counts for its caller. */
    private static final Pattern ENGINE = Pattern.compile("dev\\.jangada\\.(?!api\\.)");

    private Frames() {}

    static boolean isUser(@Nullable String loader, String className) {
        return JOB_LOADER.equals(loader) || className.startsWith(BUILT_IN_JOBS);
    }

    /**
     * Returns the line of the job's code that a thread is running or waiting in, or empty if the engine is at work. The
     * job's jars also hold its libraries, so it is the innermost line of the organization whose function was called.
     *
     * @param stack the innermost frame first
     */
    static Optional<String> ownLine(List<StackTraceElement> stack) {
        List<StackTraceElement> called = stack.stream()
                .takeWhile(frame ->
                        isUser(frame) || !ENGINE.matcher(frame.getClassName()).lookingAt())
                .filter(frame -> isUser(frame) && frame.getFileName() != null && frame.getLineNumber() > 0)
                .toList();
        return called.stream()
                .filter(frame -> organization(frame).equals(organization(called.getLast())))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
    }

    private static boolean isUser(StackTraceElement frame) {
        return isUser(frame.getClassLoaderName(), frame.getClassName());
    }

    /** Returns the first two names of a frame's package. */
    private static List<String> organization(StackTraceElement frame) {
        List<String> names = List.of(frame.getClassName().split("\\.", -1));
        return names.subList(0, Math.min(2, names.size() - 1));
    }

    /** Appends a frame to a stack, unless the JVM has generated its class. */
    static void add(List<CallTree.Frame> stack, @Nullable String loader, String className, String method, int line) {
        if (className.contains("$$Lambda") || className.startsWith("java.lang.invoke.")) {
            return;
        }
        boolean isUser = isUser(loader, className);
        String type =
                className.contains("0x") ? HIDDEN_SUFFIX.matcher(className).replaceFirst("") : className;
        stack.add(new CallTree.Frame(type + "." + method + (isUser && line > 0 ? ":" + line : ""), isUser));
    }

    /**
     * Returns the frames of a task's work, the outermost first, under a root that names the kind of task.
     *
     * @param stack the whole stack, the innermost frame first
     */
    static List<CallTree.Frame> ofTask(TaskStage stage, List<CallTree.Frame> stack) {
        List<CallTree.Frame> frames = new ArrayList<>();
        for (CallTree.Frame frame : stack) {
            if (frame.name().startsWith(ATTEMPT_RUNNER)) {
                break;
            }
            frames.add(frame);
        }
        frames.add(new CallTree.Frame(stage.name().toLowerCase(Locale.ROOT) + " tasks", false));
        Collections.reverse(frames);
        return frames;
    }
}
