package dev.jangada.planner.physical;

import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.shuffle.Reduction;

/**
 * A result of an earlier step that the reduce tasks join with their own results. See {@link
 * dev.jangada.planner.join.ReduceSideJoin}.
 *
 * @param result the result, which is hash-partitioned like the shuffle
 * @param side the side of the join that it forms
 * @param reduction the function that replaces the reduction of the shuffle
 */
public record StoredSide(SourceKind.StepResult result, JoinSide side, Reduction.ByFunction reduction) {}
