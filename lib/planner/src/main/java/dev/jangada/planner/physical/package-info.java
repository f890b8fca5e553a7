/**
 * The physical plan: the division of a job graph into steps, and the cursor that tracks a job's progress through them.
 *
 * <p>A plan depends only on the graph. A compiled step depends only on the plan and the cursor, so every worker
 * compiles the same step.
 */
@NullMarked
package dev.jangada.planner.physical;

import org.jspecify.annotations.NullMarked;
