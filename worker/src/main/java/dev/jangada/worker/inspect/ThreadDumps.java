package dev.jangada.worker.inspect;

import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.ThreadStack;
import dev.jangada.worker.attempt.Outcomes;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.Comparator;

/** Takes thread dumps of this JVM. */
public final class ThreadDumps {
    private static final int MAX_THREADS = 64;
    private static final int MAX_FRAMES = 128;
    private static final int MAX_LINE_LENGTH = 300;

    /** Keeps the answer small enough not to delay the heartbeats behind it. */
    private static final int MAX_BYTES = 256 << 10;

    private ThreadDumps() {}

    /** Returns the stacks of all threads, with the thread {@code first} at the start. */
    public static InspectionAnswer take(Thread first) {
        ThreadInfo[] threads = ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, MAX_FRAMES);
        long firstId = first.threadId();
        Arrays.sort(
                threads,
                Comparator.comparing((ThreadInfo thread) -> thread.getThreadId() != firstId)
                        .thenComparing(
                                thread -> Arrays.stream(thread.getStackTrace()).noneMatch(ThreadDumps::isUser))
                        .thenComparing(ThreadInfo::getThreadName));
        InspectionAnswer.Builder answer = InspectionAnswer.newBuilder();
        int bytes = 0;
        for (int i = 0; i < threads.length && i < MAX_THREADS && bytes < MAX_BYTES; i++) {
            ThreadStack stack = stack(threads[i]);
            answer.addThreads(stack);
            bytes += stack.getSerializedSize();
        }
        return answer.build();
    }

    private static boolean isUser(StackTraceElement frame) {
        return Frames.isUser(frame.getClassLoaderName(), frame.getClassName());
    }

    private static ThreadStack stack(ThreadInfo thread) {
        String state = thread.getThreadState()
                + (thread.getLockName() == null ? "" : " on " + thread.getLockName())
                + (thread.getLockOwnerName() == null ? "" : ", held by " + thread.getLockOwnerName());
        ThreadStack.Builder stack = ThreadStack.newBuilder()
                .setName(Outcomes.head(thread.getThreadName(), MAX_LINE_LENGTH))
                .setState(Outcomes.head(state, MAX_LINE_LENGTH));
        for (StackTraceElement frame : thread.getStackTrace()) {
            String source = frame.isNativeMethod()
                    ? "native"
                    : frame.getFileName() == null
                            ? "unknown source"
                            : frame.getFileName() + ":" + frame.getLineNumber();
            String text = frame.getClassName() + "." + frame.getMethodName() + "(" + source + ")";
            stack.addFramesBuilder()
                    .setText(Outcomes.head(text, MAX_LINE_LENGTH))
                    .setUser(isUser(frame));
        }
        return stack.build();
    }
}
