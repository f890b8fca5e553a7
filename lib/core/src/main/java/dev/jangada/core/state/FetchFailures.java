package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.value.FetchFailure;
import dev.jangada.core.value.StableHash;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Records the workers that could not reach a holder of a job's map outputs, oldest first; evidence that passes: what a
 * reader reached since, and what is about another epoch, is dropped. Mutable, owned by its {@link Job}.
 */
final class FetchFailures {
    private final Set<FetchFailure> failures = new LinkedHashSet<>();

    void add(FetchFailure failure) {
        if (failures.add(failure) && failures.size() > Limits.FETCH_FAILURES_PER_JOB) {
            failures.remove(failures.iterator().next());
        }
    }

    /** The reader has read every map output that there is. */
    void reachedAll(WorkerRef reader) {
        failures.removeIf(failure -> failure.reader().equals(reader));
    }

    /** The worker's epoch is over. */
    void forget(WorkerRef worker) {
        failures.removeIf(
                failure -> failure.reader().equals(worker) || failure.holder().equals(worker));
    }

    void clear() {
        failures.clear();
    }

    Collection<FetchFailure> all() {
        return Collections.unmodifiableSet(failures);
    }

    /** Adds nothing when there is nothing, so that states from before it was kept have the same hash. */
    void addTo(StableHash hash) {
        for (FetchFailure failure : failures) {
            hash.add(failure.reader().toString()).add(failure.holder().toString());
        }
    }
}
