package dev.jangada.core.collection;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.retry.FetchFailure;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The recent fetch failures of a job, oldest first. An entry is removed when its reader later fetches successfully, or
 * when either worker is fenced. Mutable and owned by its job.
 */
public final class FetchFailures {
    private final Set<FetchFailure> failures = new LinkedHashSet<>();

    public void add(FetchFailure failure) {
        if (failures.add(failure) && failures.size() > Limits.FETCH_FAILURES_PER_JOB) {
            failures.remove(failures.iterator().next());
        }
    }

    /** Removes the entries of a reader that has just fetched all map outputs. */
    public void reachedAll(WorkerRef reader) {
        failures.removeIf(failure -> failure.reader().equals(reader));
    }

    /** Removes the entries that involve a fenced worker. */
    public void forget(WorkerRef worker) {
        failures.removeIf(
                failure -> failure.reader().equals(worker) || failure.holder().equals(worker));
    }

    public void clear() {
        failures.clear();
    }

    public Collection<FetchFailure> all() {
        return Collections.unmodifiableSet(failures);
    }
}
