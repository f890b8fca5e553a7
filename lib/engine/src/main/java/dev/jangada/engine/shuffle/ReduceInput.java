package dev.jangada.engine.shuffle;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.physical.ProbeSide;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The input of a reduce task: a range of partitions. If several tasks share the range, each reads its share of the run
 * files on the probe side of the join, and all run files on the build side. The shares are consecutive, so the values
 * of a key keep their order across the tasks.
 *
 * @param firstPartition the start of the range
 * @param partitions the length of the range
 * @param piece the position of the task among those that share the range
 * @param pieces the number of tasks that share the range
 */
public record ReduceInput(int firstPartition, int partitions, int piece, int pieces) {

    /**
     * The run files of consecutive tasks.
     *
     * @param step the earlier step that wrote them, or empty for the map outputs of the current step
     * @param from the index of the first task
     * @param count the number of tasks
     */
    public record Outputs(Optional<String> step, int from, int count) {}

    /** Returns the input that consists of one whole partition. */
    public static ReduceInput of(int partition) {
        return new ReduceInput(partition, 1, 0, 1);
    }

    /** Returns the number of run files that the tasks of a range can divide, or 0 if the step cannot split a range. */
    public static int probeOutputs(PhysicalStep plan, List<Split> splits, StepResultParts results) {
        Predicate<Split> isProbe = split -> split.source() < plan.probeSide().branches();
        int maps = (int) splits.stream().filter(isProbe).count();
        if (!splits.subList(0, maps).stream().allMatch(isProbe)) {
            throw new IllegalStateException("the splits are not in the order of their branches");
        }
        return maps + probeParts(plan, results);
    }

    private static int probeParts(PhysicalStep plan, StepResultParts results) {
        return plan.mergedSteps().stream()
                .limit(plan.probeSide().steps())
                .mapToInt(results::count)
                .sum();
    }

    /**
     * Returns the run files to read, in merge order.
     *
     * @param maps the number of map tasks of the step
     * @param probeOutputs the result of {@link #probeOutputs}
     */
    public List<Outputs> outputs(PhysicalStep plan, int maps, int probeOutputs, StepResultParts results) {
        int probeMaps = pieces == 1 ? 0 : probeOutputs - probeParts(plan, results);
        if (pieces > 1 && plan.probeSide().equals(ProbeSide.NONE)) {
            throw new IllegalStateException("the step was planned as a join whose keys can be split, but is none");
        }
        List<Outputs> outputs = new ArrayList<>();
        outputs.add(share(new Outputs(Optional.empty(), 0, probeMaps), 0, probeOutputs));
        outputs.add(new Outputs(Optional.empty(), probeMaps, maps - probeMaps));
        int before = probeMaps;
        for (int i = 0; i < plan.mergedSteps().size(); i++) {
            String step = plan.mergedSteps().get(i);
            Outputs all = new Outputs(Optional.of(step), 0, results.count(step));
            outputs.add(pieces > 1 && i < plan.probeSide().steps() ? share(all, before, probeOutputs) : all);
            before += all.count();
        }
        outputs.removeIf(some -> some.count() <= 0);
        return outputs;
    }

    /** Returns this task's share of run files that follow {@code before} others on the probe side. */
    private Outputs share(Outputs all, int before, int probeOutputs) {
        int from = (int) Math.max(0, (long) piece * probeOutputs / pieces - before);
        int to = (int) Math.min(all.count(), (piece + 1L) * probeOutputs / pieces - before);
        return new Outputs(all.step(), from, to - from);
    }

    /** Returns the parameters of an attempt with this input, given the number of partitions in the run files. */
    public ReduceTask task(int index, int attempt, int segments, int allPartitions) {
        return new ReduceTask(index, attempt, segments, allPartitions / partitions, partitions);
    }
}
