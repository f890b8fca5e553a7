package dev.jangada.engine.split;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.PartSizes;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StepSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives one task several consecutive parts of an earlier result, so that the number of tasks follows the data. An empty
 * part gets no task of its own, and a union of small parts gets about as many tasks as its widest input.
 *
 * <p>Every part is still read, in its order, so a wrong size could cost only time. The slots play no role, so a failure
 * does not change the parts of an output. A branch keeps a task for each part if a later join may rely on its
 * partitions, or if it writes them as the parts of the job's output.
 */
final class JoinedParts {
    /** Measuring so few parts would cost a short step more than their tasks do. */
    private static final int FEW_PARTS = 16;

    /** Small parts of a union are spread over at least this many tasks. */
    private static final int MIN_UNION_TASKS = FEW_PARTS / 2;

    /** A task fetches all of its parts before it reads the first. */
    private static final int MAX_PARTS_PER_TASK = 256;

    /** The number of parts that tell whether it pays to measure all. Each costs a request. */
    private static final int SAMPLED_PARTS = 16;

    private final PhysicalStep plan;
    private final TaskEnvironment environment;

    /** The step that each suitable branch reads, by the index of the branch. */
    private final SortedMap<Integer, String> steps = new TreeMap<>();

    JoinedParts(PhysicalStep plan, TaskEnvironment environment) {
        this.plan = plan;
        this.environment = environment;
        boolean shuffles = !plan.isMapOnly() || plan.sink() instanceof StepSink.ShuffleOutput;
        boolean isIntermediate = plan.sink() instanceof StepSink.Materialized;
        if (plan.hasUnits() || plan.staged().isPresent() || plan.window().isPresent()) {
            return;
        }
        for (int number = 0; number < plan.branches().size(); number++) {
            MapBranch branch = plan.branches().get(number);
            if (branch.source() instanceof SourceKind.StepResult result
                    && !result.isSorted()
                    && (shuffles || branch.isUnited() || (isIntermediate && !result.isPartitioned()))) {
                steps.put(number, result.step());
            }
        }
    }

    /** Estimates how many tasks the unions save, without knowing any size. */
    int savedTasks() {
        long parts = parts(united());
        return parts <= FEW_PARTS ? 0 : (int) (parts - unionTasks());
    }

    /** Returns the splits of a step, given those with one part each. */
    List<Split> join(List<Split> single) throws IOException, TaskException {
        if (parts(steps.values()) <= FEW_PARTS) {
            return single;
        }
        Map<String, long[]> sizes = measure();
        long unionBytes = united().stream()
                .filter(sizes::containsKey)
                .flatMapToLong(step -> Arrays.stream(sizes.get(step)))
                .sum();
        long unionTaskBytes = Math.min(SplitSizing.SORTED_TASK_BYTES, unionBytes / unionTasks() + 1);
        List<Split> splits = new ArrayList<>();
        for (Split split : single) {
            long[] bytes = sizes.get(steps.get(split.source()));
            if (bytes == null) {
                splits.add(split);
            } else if (split.number() == 0) {
                boolean isUnited = plan.branches().get(split.source()).isUnited();
                splits.addAll(splits(split.source(), bytes, isUnited ? unionTaskBytes : 1));
            }
        }
        return splits;
    }

    /** Returns the size of each part of those results that have parts to join. */
    private Map<String, long[]> measure() throws IOException, TaskException {
        PartSizes parts = new PartSizes(environment);
        Map<String, long[]> sizes = new HashMap<>();
        for (String step : steps.values().stream().distinct().toList()) {
            long[] sample = parts.of(step, 1, SAMPLED_PARTS);
            long smallBytes = united().contains(step) ? SplitSizing.SORTED_TASK_BYTES / 2 : 0;
            if (Arrays.stream(sample).anyMatch(bytes -> bytes <= smallBytes)) {
                int count = environment.steps().count(step);
                sizes.put(step, sample.length == count ? sample : parts.of(step, 1, count));
            }
        }
        return sizes;
    }

    /**
     * Starts a split at each part with records that begins in a new multiple of {@code taskBytes}, or that is so large
     * itself. A joined split thus has less than twice that size, also if a loop joins its output again.
     */
    private static List<Split> splits(int source, long[] bytes, long taskBytes) {
        List<Split> splits = new ArrayList<>();
        int first = 0;
        long firstOffset = 0;
        long offset = 0;
        for (int part = 0; part < bytes.length; part++) {
            boolean isFull = bytes[part] > 0
                    && offset > firstOffset
                    && (bytes[part] >= taskBytes || offset / taskBytes > firstOffset / taskBytes);
            if (isFull || part - first == MAX_PARTS_PER_TASK) {
                splits.add(Split.ofParts(first, part - first, source));
                first = part;
                firstOffset = offset;
            }
            offset += bytes[part];
        }
        splits.add(Split.ofParts(first, bytes.length - first, source));
        return splits;
    }

    private List<String> united() {
        return steps.entrySet().stream()
                .filter(branch -> plan.branches().get(branch.getKey()).isUnited())
                .map(Map.Entry::getValue)
                .toList();
    }

    private long parts(Collection<String> results) {
        return results.stream().mapToLong(environment.steps()::count).sum();
    }

    private int unionTasks() {
        return united().stream().mapToInt(environment.steps()::count).reduce(MIN_UNION_TASKS, Math::max);
    }
}
