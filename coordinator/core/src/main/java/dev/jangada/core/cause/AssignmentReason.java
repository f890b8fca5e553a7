package dev.jangada.core.cause;

import dev.jangada.core.AttemptId;
import dev.jangada.core.WorkerRef;
import java.util.Optional;

/** Why the scheduler gave an attempt to its worker. */
public sealed interface AssignmentReason {

    /** The most common reason. */
    AssignmentReason MAX_FREE_SLOTS = new Placed(Rule.MAX_FREE_SLOTS);

    /** The attempt took a free slot. */
    record Placed(Rule rule) implements AssignmentReason {}

    /** The attempt took the slot of {@code victim}. */
    record Preempting(AttemptId victim) implements AssignmentReason {}

    /**
     * The attempt is speculative, and runs beside a straggler.
     *
     * @param worker the worker of the straggler
     * @param observedMillis how long the straggler was idle if it is SILENT; otherwise how long it was watched
     * @param percent its progress, from 0 to 100
     * @param remainingMillis the estimated time until it ends; empty if it makes no progress
     * @param typicalMillis the median duration of the tasks of its stage
     */
    record Speculating(
            Symptom symptom,
            AttemptId straggler,
            WorkerRef worker,
            long observedMillis,
            int percent,
            Optional<Long> remainingMillis,
            long typicalMillis)
            implements AssignmentReason {}

    /** The rule of placement that chose a worker. */
    enum Rule {
        /** The worker had the most free slots. */
        MAX_FREE_SLOTS,
        /** It had the most free slots among the workers on which the task had not failed or lagged. */
        MAX_FREE_SLOTS_OF_SUITABLE,
        /** It has or caches the input. */
        NEAR_DATA,
        /** The job was planned there, so its cleanup must run there. */
        WHERE_PLANNED,
        /** No better worker had a free slot. */
        LAST_RESORT,
        /** The task is suspected of killing workers, and the worker was empty. */
        ISOLATED
    }

    /** What marked an attempt as a straggler. */
    enum Symptom {
        /** It has shown no activity. */
        SILENT,
        /** It progresses much more slowly than the other tasks. */
        SLOW,
        /** It is a slow reduce attempt that is still fetching, so the cause may be at either end. */
        SLOW_FETCH,
        /** It has taken longer than the other tasks, and its stage is nearly finished. */
        STAGE_NEAR_END
    }
}
