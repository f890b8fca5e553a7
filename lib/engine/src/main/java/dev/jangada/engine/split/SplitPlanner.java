package dev.jangada.engine.split;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.source.RecordSource;
import dev.jangada.engine.source.SourceInput;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.IoFailures;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.StepResults;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Cuts the input of a job into splits, and its keys into ranges when a total order is wanted. */
public final class SplitPlanner {

    private SplitPlanner() {}

    /**
     * Plans a step of a job in the calling thread. The result depends on the plan, the request and the input only.
     *
     * @throws TaskException when the input is missing or cannot be read, user code fails on a sample of it, or the caller
     *     cancels
     */
    public static SplitPlan plan(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws TaskException {
        if (!plan.isMapOnly() && request.reducers() < 1) {
            throw new IllegalArgumentException("a job with reduce tasks has at least one, not " + request.reducers());
        }
        try {
            environment.cancellation().check();
            return planFiles(plan, request, environment);
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    /**
     * Finds what a job computes next, and leaves out steps that only prepare what tasks of a join could hold, if it is too large for
     * that.
     *
     * @param from where the step before has left off
     * @param counted what was counted there
     * @param results what earlier steps have left
     */
    public static PlanCursor resolve(
            JobGraph graph,
            PlanCursor from,
            Map<String, Long> counted,
            StepResults results,
            SplitRequest request,
            TaskEnvironment environment)
            throws TaskException {
        PlanCursor cursor = graph.resolve(from, counted, results);
        try {
            while (graph.preparesBroadcastJoin(cursor)
                    && bytes(inputs(graph.step(cursor, ""), request, environment))
                            > JobGraph.MAX_BROADCAST_JOIN_BYTES) {
                cursor = graph.resolve(graph.skip(cursor), Map.of(), results);
            }
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
        return cursor;
    }

    private static List<SourceInput> inputs(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = new ArrayList<>();
        for (int number = 0; number < plan.branches().size(); number++) {
            MapBranch branch = plan.branches().get(number);
            inputs.addAll(RecordSource.of(branch.source()).find(number, branch, request, environment));
        }
        return inputs;
    }

    private static long bytes(List<SourceInput> inputs) {
        return inputs.stream().mapToLong(SourceInput::bytes).sum();
    }

    /**
     * Foretells a step that is not to run: how many tasks {@link #plan} would cut, and what they would send, by a sample on which
     * functions of the job run.
     *
     * @throws TaskException when the input is missing or cannot be read, or user code fails on a sample of it
     */
    public static StepEstimate estimate(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws TaskException {
        try {
            List<SourceInput> inputs = inputs(plan, request, environment);
            long bytes = bytes(inputs);
            long splitBytes = SplitSizing.choose(plan, request, bytes);
            int maps = 0;
            for (SourceInput input : inputs) {
                maps += input.cut(splitBytes).size();
            }
            return new StepEstimate(
                    maps == 0 && plan.isMapOnly() ? 1 : maps, bytes, ShuffleSampler.sample(plan, inputs, environment));
        } catch (IOException e) {
            throw IoFailures.of(e);
        }
    }

    private static SplitPlan planFiles(PhysicalStep plan, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = inputs(plan, request, environment);
        long bytes = bytes(inputs);
        int files = inputs.stream().mapToInt(SourceInput::files).sum();
        long splitBytes = SplitSizing.choose(plan, request, bytes);
        List<Split> splits = new ArrayList<>();
        for (SourceInput input : inputs) {
            splits.addAll(input.splits(splitBytes));
        }
        if (splits.isEmpty() && plan.isMapOnly()) {
            splits.add(new Split(0, List.of())); // Its empty part is what the next program looks for.
        }
        KeyRanges ranges = KeyRanges.NONE;
        Optional<ShuffleSpec> stage = plan.shuffleSpec();
        if (stage.isPresent() && stage.get().partitioning() instanceof Partitioning.ByRange && request.reducers() > 1) {
            List<Split> probes = new ArrayList<>();
            for (SourceInput input : inputs) {
                probes.addAll(input.probes());
            }
            ranges = KeySampler.sample(plan, probes, request.reducers(), environment);
        }
        return new SplitPlan(splits, ranges, bytes, files);
    }
}
