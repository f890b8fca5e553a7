package dev.jangada.hadoop.executor;

import dev.jangada.engine.runtime.RuntimeAttempt;
import dev.jangada.engine.runtime.TaskRuntime;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.hadoop.launch.HadoopJvm;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The task JVMs of one job in one executor. A JVM runs one attempt at a time. It is reused after an attempt that
 * succeeded, because a new JVM needs seconds to load and compile Hadoop. There are never more JVMs than the executor
 * has had attempts at once. This object's monitor guards its state.
 */
final class TaskJvmPool {
    private final TaskRuntime.JobFiles files;
    private final Set<TaskJvm> all = new HashSet<>();
    private final Deque<TaskJvm> idle = new ArrayDeque<>();
    private @Nullable HadoopJvm installation;
    private boolean reuses = true;

    TaskJvmPool(TaskRuntime.JobFiles files) {
        this.files = files;
    }

    /** Runs a request, and returns the answer {@code DONE} or {@code FAILED}. */
    Message run(TaskJvm.Settings settings, Message request, RuntimeAttempt attempt) throws IOException, TaskException {
        TaskJvm jvm = takeIdle();
        if (jvm != null && (!jvm.canRun(settings) || attempt.number() > 0)) {
            discard(jvm); // A retry gets a new JVM, in case an earlier task has left something that made it fail.
            jvm = null;
        }
        boolean isReused = jvm != null;
        if (jvm == null) {
            jvm = start(settings);
        }
        boolean isKept = false;
        try {
            Message answer = jvm.run(request, attempt);
            boolean isSuspect = isReused
                    && answer.kind() == Message.Kind.FAILED
                    && answer.find(Field.LOST_MAP).isEmpty();
            isKept = giveBack(jvm, answer.is(Field.REUSABLE), isSuspect);
            return answer;
        } finally {
            if (!isKept) {
                discard(jvm);
            }
        }
    }

    private synchronized @Nullable TaskJvm takeIdle() {
        return idle.poll();
    }

    private synchronized boolean giveBack(TaskJvm jvm, boolean isReusable, boolean isSuspect) {
        reuses &= !isSuspect;
        if (reuses && isReusable) {
            idle.push(jvm);
        }
        return reuses && isReusable;
    }

    private TaskJvm start(TaskJvm.Settings settings) throws IOException, JobContractException {
        TaskJvm jvm = TaskJvm.start(installation(), files, settings);
        synchronized (this) {
            all.add(jvm);
        }
        return jvm;
    }

    private HadoopJvm installation() throws JobContractException {
        HadoopJvm found;
        synchronized (this) {
            found = installation;
        }
        try {
            found = found == null ? HadoopJvm.find(System.getenv()) : found;
        } catch (IOException e) {
            throw new JobContractException("Hadoop jobs cannot run on " + files.host() + ", because " + e.getMessage());
        }
        synchronized (this) {
            installation = found;
        }
        return found;
    }

    private void discard(TaskJvm jvm) {
        synchronized (this) {
            all.remove(jvm);
        }
        jvm.kill();
    }

    /** Kills all JVMs. */
    void close() {
        Set<TaskJvm> left;
        synchronized (this) {
            reuses = false;
            left = Set.copyOf(all);
            idle.clear();
        }
        left.forEach(this::discard);
    }
}
