package dev.jangada.master.leader;

import dev.jangada.core.JobId;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.protocol.v1.ErrorDetail;
import java.util.Set;
import java.util.function.Consumer;

/** Receives notifications of job changes on the leader loop. Implementations must be fast and must not block. */
public interface JobObserver {
    /** Ignores all notifications. */
    JobObserver NONE = (jobs, isUrgent) -> {};

    /** Called when the term ends. No further changes are reported for it. */
    default void termOver(ErrorDetail why) {}

    /**
     * Called when {@code jobs} have changed.
     *
     * @param isUrgent true if the jobs changed state, false if only their tasks did
     */
    void changed(Set<JobId> jobs, boolean isUrgent);

    /** Called after a batch of this leader was applied. The state may have advanced since. */
    default void applied(AppliedBatch batch) {}

    /** Returns an observer that calls this one and then also passes applied batches to {@code other}. */
    default JobObserver andThen(Consumer<AppliedBatch> other) {
        JobObserver first = this;
        return new JobObserver() {
            @Override
            public void termOver(ErrorDetail why) {
                first.termOver(why);
            }

            @Override
            public void changed(Set<JobId> jobs, boolean isUrgent) {
                first.changed(jobs, isUrgent);
            }

            @Override
            public void applied(AppliedBatch batch) {
                first.applied(batch);
                other.accept(batch);
            }
        };
    }
}
