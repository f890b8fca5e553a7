package dev.jangada.core.plan;

import dev.jangada.core.Blob;
import dev.jangada.core.Limits;
import java.util.List;

/**
 * The place of a step in its job's graph. It is shown to users and affects no decision.
 *
 * @param entry identifies the step's node in the graph, from 1; all iterations of a loop's step have the same entry
 * @param branchMaps the number of map tasks of each source; the tasks of a source have consecutive indexes
 * @param step the planner's description of the step; the core does not interpret it
 * @param upcoming the planner's description of the steps that it expects next
 */
public record PlanOutline(int entry, List<Integer> branchMaps, Blob step, Blob upcoming) {
    /** The outline of a plan that describes nothing. */
    public static final PlanOutline NONE = new PlanOutline(0, List.of(), Blob.EMPTY, Blob.EMPTY);

    public PlanOutline {
        branchMaps = List.copyOf(branchMaps);
    }

    /** Returns a copy without the parts that exceed their limits. */
    public PlanOutline bounded() {
        return new PlanOutline(
                Math.max(0, entry),
                branchMaps.size() <= Limits.BRANCHES_PER_OUTLINE ? branchMaps : List.of(),
                step.size() <= Limits.STEP_NODE_BYTES ? step : Blob.EMPTY,
                upcoming.size() <= Limits.UPCOMING_STEPS_BYTES ? upcoming : Blob.EMPTY);
    }

    /** Returns the size that counts against the memory quota. */
    public long bytes() {
        return (long) step.size() + upcoming.size();
    }
}
