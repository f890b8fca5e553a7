package dev.jangada.master.leader;

import dev.jangada.api.internal.JobId;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.protocol.v1.ErrorDetail;
import java.util.Set;
import java.util.function.Consumer;

/** Receives the jobs that have changed, from the leader's loop. Must be quick and must not block. */
public interface JobObserver {
    /** Observes nothing. */
    JobObserver NONE = (jobs, isUrgent) -> {};

    /** The term is over, because of {@code why}: this master does not hear of changes in time any more. */
    default void termOver(ErrorDetail why) {}

    /**
     * {@code jobs} changed.
     *
     * @param isUrgent whether a job reached another state, rather than some of its tasks
     */
    void changed(Set<JobId> jobs, boolean isUrgent);

    /** A batch of this leader is part of the state, which may have gone on since. */
    default void applied(AppliedBatch batch) {}

    /** This observer, and then {@code other}. */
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
