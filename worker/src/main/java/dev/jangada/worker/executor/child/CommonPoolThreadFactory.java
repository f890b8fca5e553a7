package dev.jangada.worker.executor.child;

import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinPool.ForkJoinWorkerThreadFactory;
import java.util.concurrent.ForkJoinWorkerThread;

/**
 * Creates the threads of the common fork-join pool, which parallel streams use. The JDK's own threads have the system
 * class loader, through which user code cannot find its services. The JDK instantiates this class by name.
 */
public final class CommonPoolThreadFactory implements ForkJoinWorkerThreadFactory {
    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
        ForkJoinWorkerThread thread = new ForkJoinWorkerThread(pool) {};
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        return thread;
    }
}
