package dev.jangada.worker.executor.process;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The jobs whose children have nothing to do, the longest idle first. Each child may take a whole heap, so only a few are
 * kept. Thread-safe.
 */
final class IdleChildren {

    private final int maxIdle;
    private final Set<JobExecutor> jobs = new LinkedHashSet<>();

    IdleChildren(int maxIdle) {
        this.maxIdle = maxIdle;
    }

    /** A child became idle. Returns the job whose child has to go for it, if there are too many now. */
    synchronized Optional<JobExecutor> add(JobExecutor job) {
        jobs.remove(job);
        jobs.add(job);
        if (jobs.size() <= maxIdle) {
            return Optional.empty();
        }
        Iterator<JobExecutor> eldest = jobs.iterator();
        Optional<JobExecutor> goes = Optional.of(eldest.next());
        eldest.remove();
        return goes;
    }

    /** A child is busy again, or gone. */
    synchronized void remove(JobExecutor job) {
        jobs.remove(job);
    }
}
