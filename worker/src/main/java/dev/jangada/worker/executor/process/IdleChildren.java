package dev.jangada.worker.executor.process;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The open jobs whose children are idle, longest idle first. Each child may hold a full heap, so only a few are kept.
 * Thread-safe.
 */
final class IdleChildren {

    private final int maxIdle;
    private final Set<JobExecutor> jobs = new LinkedHashSet<>();

    IdleChildren(int maxIdle) {
        this.maxIdle = maxIdle;
    }

    /** Records that a job's child is idle. If there are now too many, returns the job whose child must exit. */
    synchronized Optional<JobExecutor> add(JobExecutor job) {
        jobs.remove(job);
        jobs.add(job);
        if (jobs.size() <= maxIdle) {
            return Optional.empty();
        }
        Iterator<JobExecutor> eldest = jobs.iterator();
        Optional<JobExecutor> evicted = Optional.of(eldest.next());
        eldest.remove();
        return evicted;
    }

    /** Records that a job's child is busy again or has exited. */
    synchronized void remove(JobExecutor job) {
        jobs.remove(job);
    }
}
