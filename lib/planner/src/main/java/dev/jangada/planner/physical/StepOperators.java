package dev.jangada.planner.physical;

import java.util.List;
import java.util.stream.Stream;

/**
 * The operators that the tasks of a step run. An operator is a node or a sink. Nodes have their node numbers, and the
 * sinks follow in their order.
 *
 * @param branches the operators of the map tasks, for each branch
 * @param reduce the operators of the reduce tasks
 * @param shuffles the groupings whose combiner or partitioner the step runs, because it writes their input
 */
public record StepOperators(List<List<Integer>> branches, List<Integer> reduce, List<Integer> shuffles) {

    /** Copies the lists. */
    public StepOperators {
        branches = List.copyOf(branches);
        reduce = List.copyOf(reduce);
        shuffles = List.copyOf(shuffles);
    }

    /** Returns all operators of the step. One may occur several times. */
    public Stream<Integer> all() {
        return Stream.concat(beforeReduce(), reduce.stream());
    }

    private Stream<Integer> beforeReduce() {
        return Stream.concat(branches.stream().flatMap(List::stream), shuffles.stream());
    }
}
