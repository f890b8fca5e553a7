package dev.jangada.worker.executor.child;

import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinPool.ForkJoinWorkerThreadFactory;
import java.util.concurrent.ForkJoinWorkerThread;

/**
 * Makes the threads of the pool that parallel streams use. The JDK's own have the class loader of the process, by which user
 * code would not find its services. The JDK makes the object, by the name of the class.
 */
public final class CommonPoolThreadFactory implements ForkJoinWorkerThreadFactory {
    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
        ForkJoinWorkerThread thread = new ForkJoinWorkerThread(pool) {};
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        return thread;
    }
}
