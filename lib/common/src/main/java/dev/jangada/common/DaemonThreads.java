package dev.jangada.common;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates named daemon threads, which do not keep the process alive. */
public final class DaemonThreads {

    private DaemonThreads() {}

    /** Returns a factory that appends a number to the name of each thread. */
    public static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> daemon(new Thread(task, name + "-" + count.incrementAndGet()));
    }

    /**
     * Returns a factory for a pool that outlives jobs. Its threads inherit neither thread-local values nor the context
     * class loader, which would keep a job's classes in memory.
     */
    public static ThreadFactory shared(String name, ClassLoader contextLoader) {
        return task -> {
            Thread thread = new Thread(null, task, name, 0, false);
            thread.setContextClassLoader(contextLoader);
            return daemon(thread);
        };
    }

    /** Starts a thread and returns it. */
    public static Thread start(String name, Runnable task) {
        Thread thread = daemon(new Thread(task, name));
        thread.start();
        return thread;
    }

    /** Returns an executor with one thread, for delayed and periodic work. */
    public static ScheduledExecutorService scheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(named(name));
    }

    private static Thread daemon(Thread thread) {
        thread.setDaemon(true);
        return thread;
    }
}
