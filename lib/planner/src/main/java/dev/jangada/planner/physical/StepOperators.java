package dev.jangada.planner.physical;

import java.util.List;

/**
 * The operators that the tasks of a step run. An operator is a node or a sink. Nodes have their node numbers, and the
 * sinks follow in their order.
 *
 * @param branches the operators of the map tasks, for each branch
 * @param reduce the operators of the reduce tasks
 */
public record StepOperators(List<List<Integer>> branches, List<Integer> reduce) {

    /** Copies the lists. */
    public StepOperators {
        branches = List.copyOf(branches);
        reduce = List.copyOf(reduce);
    }
}
